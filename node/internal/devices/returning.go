package devices

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/devicebook"
	"tertulia/node/internal/invites"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/p2p/wire"
)

// When a person returns to a group, their other devices have left it, and may share no room in which a letter could reach
// them. The returning device therefore admits them in advance, and each member shows them that Admit entry
// (docs/protocol/members.md#devices).

// readmitAbsent admits the linked devices that are off to the groups that they have left, and to which the person has returned
// on this device. tried has the Leave and Admit entries for which that was attempted.
func (ds *Devices) readmitAbsent(ctx context.Context, tried map[ordering.Ref]bool) (errs error) {
	for _, r := range ds.groups() {
		v := r.View()
		if !ds.mayAdmitLinked(v) {
			continue
		}
		for _, linked := range ds.Book().Linked() {
			switch {
			case !ds.host.Connections.Silent(linked.Key):
			case v.HasLeft(linked.Key):
				errs = errors.Join(errs, ds.readmit(ctx, r, linked, tried))
			case v.Member[linked.Key] && !v.Bars(linked.Key):
				errs = errors.Join(errs, ds.renewAdmission(ctx, r, linked, tried))
			}
		}
	}
	return errs
}

func (ds *Devices) readmit(ctx context.Context, r *replica.Room, d devicebook.Device, tried map[ordering.Ref]bool) error {
	leave, err := replica.Inspect(ctx, r, func(c *core.Core) ordering.Ref {
		leave, _ := c.Graph().Departure(d.Key)
		hasReturned := c.Graph().EverWent(ds.host.Device) || c.Graph().AdmittedSinceLeave(ds.host.Device, leave.EntryID)
		if !hasReturned {
			return ordering.Ref{}
		}
		return leave
	})
	if leave == (ordering.Ref{}) || tried[leave] {
		return err
	}
	if leftAgain, err := ds.leaveLineIn(ctx, r); leftAgain != nil || err != nil {
		return err
	}
	tried[leave] = true
	_, err = invites.Of(r).InviteLinkedDevice(ctx, d.Key, naming.Shown(d.Name, "?"))
	return err
}

// renewAdmission admits a linked device again that has been a member since before this device left and returned. It may
// have followed that Leave, and its own Leave entry ends only the older admission.
func (ds *Devices) renewAdmission(ctx context.Context, r *replica.Room, d devicebook.Device, tried map[ordering.Ref]bool) error {
	admit, err := replica.Inspect(ctx, r, func(c *core.Core) ordering.Ref {
		g := c.Graph()
		if !g.PredatesReturnOf(d.Key, ds.host.Device) {
			return ordering.Ref{}
		}
		return g.NewestAdmission(d.Key)
	})
	if admit == (ordering.Ref{}) || tried[admit] {
		return err
	}
	if leftAgain, err := ds.leaveLineIn(ctx, r); leftAgain != nil || err != nil {
		return err
	}
	tried[admit] = true
	return invites.Of(r).AdmitLinkedDeviceAgain(ctx, d.Key, naming.Shown(d.Name, "?"))
}

// HasReturnedElsewhere reports whether the person's latest choice is to be in a room, and a linked device has returned to it.
func (ds *Devices) HasReturnedElsewhere(ctx context.Context, r *replica.Room) bool {
	choice := ds.Book()[people.ChoiceOf(people.ChoiceRoom, r.ID)]
	if choice.Value != people.Chosen {
		return false
	}
	hasReturned, _ := replica.Inspect(ctx, r, func(c *core.Core) bool { // false while the node is stopping
		g := c.Graph()
		return slices.ContainsFunc(ds.Book().Linked(), func(d devicebook.Device) bool {
			return d.Key != ds.host.Device && g.EverWent(d.Key) && g.IsMember(d.Key)
		})
	})
	return hasReturned
}

// NoteAdmission starts joining a room that this device has left or lacks, if a member has pushed a run by which a linked device
// has admitted this device. It never blocks.
func (ds *Devices) NoteAdmission(from ordering.DeviceKey, run ordering.Run) {
	e := run.First()
	if e.Kind != ordering.KindAdmit || !ds.IsReturn(e) && !ds.isLastAdmission(from, e) {
		return
	}
	if admitted, _ := e.Includes(); admitted != ds.host.Device {
		return
	}
	if ds.host.Connections.CountShown(from) > replica.MaxShown {
		return
	}
	if _, err := ordering.VerifyRun(run); err != nil {
		return
	}
	ds.host.Go(func(ctx context.Context) {
		if err := ds.followAdmission(ctx, from, e); err != nil && ctx.Err() == nil {
			ds.host.Log.Warn("could not return to a room with a linked device", "err", err)
		}
	})
}

// isLastAdmission reports whether a device that the person has since unlinked wrote an Admit entry before that, in a room that this
// device lacks. A finder could backdate the entry, so it must come from another member of one of the person's groups.
func (ds *Devices) isLastAdmission(from ordering.DeviceKey, admit *ordering.Entry) bool {
	b := ds.Book()
	isLaterRemoval := func(d devicebook.Device) bool {
		return d.Key == admit.Origin.Device && admit.WallMS < d.Since.UnixMilli()
	}
	isMissing := ds.rooms.Room(admit.Room) == nil && !ds.HasLeft(admit.Room)
	hasSender := func(r *replica.Room) bool { return r.View().Member[from] && !r.View().Bars(from) }
	isFromMember := !b.WasRemoved(from) && slices.ContainsFunc(ds.groups(), hasSender)
	return isMissing && isFromMember && slices.ContainsFunc(b.Removed(), isLaterRemoval)
}

func (ds *Devices) followAdmission(ctx context.Context, member ordering.DeviceKey, admit *ordering.Entry) error {
	err := ds.Edit(ctx, func(b devicebook.Book, now time.Time) {
		key := people.ChoiceOf(people.ChoiceRoom, admit.Room)
		isBookCurrent := b.NameOf(member) != "" || ds.wasJustLinked(b) // a linked device sends its book too
		if b[key].Value == people.Chosen && isBookCurrent {
			return // the book's date says since when messages can be unread
		}
		b.Merge([]wire.Fact{{Key: key, Value: people.Chosen, At: admit.WallMS}}, now)
	})
	if err != nil {
		return err
	}
	l := invite.Link{Room: admit.Room, Name: naming.OfRoom("", admit.Room), Peers: []invite.Peer{{Device: member}}}
	if r := ds.rooms.Room(admit.Room); r != nil {
		l.Name = r.View().Meta.Name
	}
	rand.Read(l.Secret[:]) // a member is accepted with any secret
	return ds.join(ctx, ds.Book(), []string{l.String()})
}

// wasJustLinked reports whether this device was linked within the last minute, so that its device book b is still current.
func (ds *Devices) wasJustLinked(b devicebook.Book) bool {
	return slices.ContainsFunc(b.Linked(), func(d devicebook.Device) bool {
		return d.Key == ds.host.Device && ds.host.Since(d.Since).Abs() < time.Minute
	})
}

// hasRefused reports whether this device has left a direct conversation without ever accepting it.
func hasRefused(v *roomview.View) bool {
	isLeftRequest := v.Pair.Kind == chat.Direct && !v.Pair.Began && v.Meta.State == roomview.StateLeft
	return isLeftRequest && !v.Merged() && !v.Authors.IsOwnDevice(v.Origin.Device, v.Pair.Own)
}

// followAcceptance asks the requester for a direct conversation that this device has refused, and a linked one has accepted.
func (ds *Devices) followAcceptance(ctx context.Context, r *replica.Room) error {
	v := r.View()
	l := invite.Link{Room: r.ID, Name: v.Meta.Name}
	for d := range ds.rooms.LastDevicesOf(v.Pair.Other) {
		l.Peers = append(l.Peers, invite.Peer{Device: d})
	}
	if len(l.Peers) == 0 {
		return nil
	}
	rand.Read(l.Secret[:]) // the requester admits the person's devices with any secret
	return r.JoinWith(ctx, l)
}
