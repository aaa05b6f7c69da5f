package replica

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/p2p/wire"
)

// spareInvite is an invite that arrived while this device still regarded itself as a member. The device joins again with
// this invite if its membership turns out to have ended. That is so if the device or its admitter was removed, or if the
// user left on another device.
type spareInvite struct {
	link     invite.Link
	isByUser bool                          // the user entered the invite, so it is stored
	askedIn  map[ordering.DeviceKey]uint64 // the session in which each inviter was asked about this device
	isNeeded bool                          // an inviter has answered that this device is no member
}

// KeepInvite keeps l in memory as the spare invite. An invite that the user has entered takes precedence over l.
// KeepInvite never blocks.
func (r *Room) KeepInvite(l invite.Link) {
	r.calls.tryPost(func() {
		if !r.joining.spare.isByUser {
			r.joining.setSpare(spareInvite{link: l})
		}
	})
}

// SaveInvite stores a spare invite that the user has entered.
func (r *Room) SaveInvite(ctx context.Context, l invite.Link) error {
	return r.calls.do(ctx, func() error {
		r.joining.setSpare(usersSpare(l))
		stored := fmt.Appendf(nil, "%d %s", r.Host.Now().UnixMilli(), l.String())
		return r.Host.Store.Put(ctx, r.joining.spareSetting(), stored)
	})
}

// EnteredInvite returns the spare invite that the user has entered, or nil once that invite is used or turns out not to be needed.
func (r *Room) EnteredInvite() *invite.Link { return r.joining.entered.Load() }

func (j *joining) setSpare(spare spareInvite) {
	j.spare = spare
	var entered *invite.Link
	if spare.isByUser {
		entered = &spare.link
	}
	if j.entered.Swap(entered) != entered {
		j.Host.Notify(chat.Changes{Node: true})
	}
}

func usersSpare(l invite.Link) spareInvite {
	return spareInvite{link: l, isByUser: true, askedIn: map[ordering.DeviceKey]uint64{}}
}

func (j *joining) spareSetting() string { return host.SettingSpareInvite + j.ID.String() }

// storedSpare returns the invite that SaveInvite has stored, or "", and when the user entered it.
func (j *joining) storedSpare(ctx context.Context) (link string, enteredMS int64, err error) {
	stored, err := j.Host.Store.Get(ctx, j.spareSetting())
	digits, link, _ := strings.Cut(string(stored), " ")
	enteredMS, _ = strconv.ParseInt(digits, 10, 64) // 0 if nothing is stored
	return link, enteredMS, err
}

// InviteEnteredAfter returns the spare invite that the user has entered after a time in Unix milliseconds, or "".
func (r *Room) InviteEnteredAfter(ctx context.Context, atMS int64) (string, error) {
	link, enteredMS, err := r.joining.storedSpare(ctx)
	if enteredMS <= atMS {
		return "", err
	}
	return link, err
}

func (j *joining) loadSpare(ctx context.Context) error {
	link, _, err := j.storedSpare(ctx)
	if link != "" {
		l, _ := invite.Parse(link, time.Time{}) // the link was checked before it was stored
		j.setSpare(usersSpare(l))
	}
	return err
}

// rejoinWithSpare uses the spare invite once this device turns out to be no member. It ignores an invite that is in the graph,
// because that invite predates any removal.
func (j *joining) rejoinWithSpare() {
	l, self := j.spare.link, j.state.self.Device
	if l.Name == "" || j.state.meta.State != string(chat.Joined) {
		return
	}
	isRejected := j.strangers.removedAdmitter() != ordering.DeviceKey{} || j.View().Unaccepted()
	isOut := isRejected || j.state.isRemoved() || j.spare.isNeeded
	if !isOut && !j.spare.isByUser {
		return
	}
	hasExpired := !l.Expires.IsZero() && j.Host.Now().After(l.Expires)
	switch {
	case hasExpired, j.state.core.Graph().CheckInvite(l.PublicKey(), self, self, 0) != dag.UnknownInvite:
		j.setSpare(spareInvite{})
	case isOut:
		if err := j.joinWith(l); err != nil {
			j.Log.Warn("could not ask to come back", "err", err)
		}
		j.setSpare(spareInvite{})
	default:
		j.askUnknownInviters()
	}
}

// askUnknownInviters asks the connected devices that the spare invite names, and the graph lacks, whether this device is a
// member. Such a device cannot push the removal, because this device does not share the room with it.
func (j *joining) askUnknownInviters() {
	for _, inviter := range j.spare.link.Peers {
		session := j.Host.Connections.SessionOf(inviter.Device)
		isNewSession := session != 0 && session != j.spare.askedIn[inviter.Device]
		if !isNewSession || j.state.core.Graph().Keeps(inviter.Device) {
			continue
		}
		j.spare.askedIn[inviter.Device] = session
		l := j.spare.link
		l.Peers = []invite.Peer{inviter}
		j.Host.Go(func(ctx context.Context) {
			reply, _, err := j.askOnce(ctx, l, true)
			if err == nil && reply.Refused == wire.RefusedDeclined {
				j.calls.post(ctx, func() { j.spare.isNeeded = true }) //nolint:errcheck // stopping
			}
		})
	}
}
