package replica

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// Waits of joining.
const (
	JoinTimeout = 15 * time.Second // one round over an invite's addresses
	joinAgain   = 500 * time.Millisecond
	joinUnknown = 2 * time.Minute  // for an invite to reach the members that do not know it
	joinSlowest = 15 * time.Second // between rounds, after doubling
	joinWaiting = 4 * time.Second  // between rounds, while an administrator is asked; nobody is served much more often
	joinStall   = 30 * time.Second // without progress, after which joining looks for another way
	joinLeft    = 3 * time.Second  // likewise, where nothing but the admission is missing
)

// Unjoined is a room that this device asks to be admitted to by an invite.
func Unjoined(l invite.Link, mode ordering.Mode) storage.Room {
	return storage.Room{ID: l.Room, Name: naming.OfRoom(l.Name, l.Room), State: string(chat.Joining), Invite: l.String(), Mode: mode}
}

// joining brings the history of a room here, once a member admits this device.
type joining struct {
	*shared
	lines     *lines
	pending   *pendingChanges
	outbox    *outbox
	transfers *transfers
	orphans   *orphans
	sharing   *sharing
	views     *views
	StallAt   time.Time                      // when joining is taken to be stuck
	spare     invite.Link                    // handed in last while this device took itself for a member
	Looks     Looks                          // after a refusal (refused.go)
	asker     atomic.Pointer[people.Profile] // who asks to be let in, if they said so; the room's goroutine sets it
}

// AskBy has a room that is here ask by an invite, unless a member admitted this device
// meanwhile.
func (j *joining) askBy(l invite.Link) error {
	asking := j.asking()
	if !asking && j.meta.State == string(chat.Joining) {
		return nil
	}
	j.meta = Unjoined(l, j.meta.Mode)
	j.core.Health(time.Now(), j.Host.DiskOK(), j.Host.Draining.Load()) // after leaving it was about to go
	err := j.saveMeta()
	j.views.show()
	if err == nil && !asking {
		j.Host.Go(j.AskToJoin)
	}
	return err
}

// asking reports whether this device still waits to be admitted. The room's
// goroutine alone calls it.
func (r *shared) asking() bool {
	return r.meta.State == string(chat.Joining) && r.meta.Via == (ordering.DeviceKey{})
}

// AskToJoin asks the members that the invite names until one admits this device
// or refuses, or the room is left.
func (j *joining) AskToJoin(ctx context.Context) {
	pause, unknown := joinAgain, time.Time{}
	for {
		m := j.View().Meta
		if m.State != string(chat.Joining) || m.Via != (ordering.DeviceKey{}) {
			return
		}
		l, expired := invite.Parse(m.Invite, time.Now()) // it is used once more: this device may be admitted already
		news := j.Host.Net.News()
		reply, via, err := j.askOnce(ctx, l, false)
		if err == nil || errors.Is(err, p2p.ErrNewer) || errors.Is(err, p2p.ErrOlder) {
			news = nil // members that answer are asked at their pace
		}
		switch {
		case ctx.Err() != nil:
			return
		case expired != nil && (err != nil || reply.Refused != ""):
			j.GiveUp(ctx, chat.WaitExpired, expired)
			return
		case errors.Is(err, p2p.ErrNewer):
			j.wait(ctx, chat.WaitNewer)
		case errors.Is(err, p2p.ErrOlder):
			j.wait(ctx, chat.WaitOlder)
		case err != nil:
			j.Log.Debug("nobody to ask", "err", err)
			if j.View().Removed {
				j.wait(ctx, chat.WaitCreator)
			} else {
				j.wait(ctx, chat.WaitInviters)
			}
		case reply.Refused == wire.RefusedNeedsCreator && j.View().Removed:
			j.wait(ctx, chat.WaitCreator)
		case reply.Refused == wire.RefusedNeedsCreator:
			j.waitForYes(ctx, reply)
			pause = min(pause, joinWaiting)
		case reply.Kept:
			j.wait(ctx, chat.WaitMailbox)
		case reply.Refused == wire.RefusedNotMember && reply.Away: // a mailbox that cannot keep the request
			j.wait(ctx, chat.WaitInviters)
		case reply.Refused == wire.RefusedNotMember:
			j.noMember(ctx)
		case reply.Refused == wire.RefusedUnknownInvite: // it may not have reached them yet
			if unknown.IsZero() {
				unknown = time.Now().Add(joinUnknown)
			} else if time.Now().After(unknown) {
				j.GiveUp(ctx, chat.WaitUnknown, nil)
				return
			}
			j.wait(ctx, chat.WaitInvite)
		case reply.Refused != "":
			j.GiveUp(ctx, chat.WaitReason(reply.Refused), nil) // the two have the same words
			return
		default:
			if why, err := j.admitted(ctx, reply, via); why != "" && ctx.Err() == nil {
				j.GiveUp(ctx, why, err)
			}
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		case <-news:
		}
		pause = min(2*pause, joinSlowest)
	}
}

// askOnce goes once over the addresses of an invite, and of those who share the
// room with this device already. With look it only asks whether it is a member by now.
func (j *joining) askOnce(ctx context.Context, l invite.Link, look bool) (wire.JoinReply, ordering.DeviceKey, error) {
	ctx, cancel := context.WithTimeout(ctx, JoinTimeout)
	defer cancel()
	var addrs []string
	var known []ordering.DeviceKey // from other rooms
	v := j.View()
	for _, p := range l.Peers {
		if len(p.Addrs) == 0 {
			known = append(known, p.Device)
		}
		for _, a := range p.Addrs {
			if !v.Removed || v.IsAdmin(p.Device) {
				addrs = append(addrs, a+"/p2p/"+p2p.PeerIDOf(p.Device))
			}
		}
	}
	if v.Removed { // nobody else can let it in
		for _, m := range v.Members {
			if m.Admin > 0 {
				addrs = append(addrs, j.Host.Net.AddrsOf(m.Device)...)
			}
		}
	} else {
		for d := range j.Host.Connections.Sharing(j.ID) { // for them this device is a member
			addrs = append(addrs, j.Host.Net.AddrsOf(d)...)
		}
	}
	return j.Host.Net.Join(ctx, addrs, known, func(admitter ordering.DeviceKey) wire.JoinRequest {
		req := wire.JoinRequest{Room: l.Room, Invite: l.PublicKey(), Origin: j.Host.Origin(), Name: j.Host.NodeID, TimeMS: time.Now().UnixMilli(), Person: j.askerName(), Look: look}
		copy(req.Proof[:], ed25519.Sign(l.Key(), JoinProof(req, admitter)))
		return req
	})
}

// wait notes what joining waits for.
func (j *joining) wait(ctx context.Context, why chat.WaitReason) {
	j.post(ctx, func() { //nolint:errcheck // stopping
		if !j.asking() {
			return
		}
		news := (why == chat.WaitApproval || why == chat.WaitMailbox) && j.meta.Reason != string(why)
		if j.meta.Reason = string(why); news { // people can hurry an administrator
			j.tellState()
		}
	})
}

// noMember is for an answer of devices that are no members.
func (j *joining) noMember(ctx context.Context) {
	if !j.Directs.DropIfReplaced(ctx, j.whole) {
		j.wait(ctx, chat.WaitMember)
	}
}

// waitForYes notes that an administrator is asked, and who they are.
func (j *joining) waitForYes(ctx context.Context, reply wire.JoinReply) {
	w := chat.Waiting{Reason: chat.WaitApproval, Away: reply.Away}
	for _, name := range reply.Admins {
		if name = naming.Shown(name, ""); name != "" {
			w.Members = append(w.Members, name)
		}
	}
	j.post(ctx, func() { j.approval = w }) //nolint:errcheck // stopping
	j.wait(ctx, chat.WaitApproval)
}

// GiveUp ends joining with a reason; err is its cause, for the log, or nil.
func (j *joining) GiveUp(ctx context.Context, why chat.WaitReason, err error) {
	j.Log.Info("could not join", "reason", string(why), "err", err)
	j.post(ctx, func() { //nolint:errcheck // stopping
		if !j.asking() {
			return
		}
		j.meta.State, j.meta.Reason = string(chat.Failed), string(why)
		save := j.saveMeta
		if j.declined() {
			save = func() error { return j.saveRefusal(time.Now()) }
		}
		if err := save(); err != nil {
			j.Log.Warn("could not store that joining failed", "err", err)
		}
		j.tellState()
	})
}

// tellState tells how far this node is with the room.
func (r *shared) tellState() {
	m := &r.meta
	r.Host.Emit(chat.Event{Type: chat.EventRoom, Room: m.Name, RoomID: r.ID.String(), State: m.State, Waiting: chat.Waiting{Reason: chat.WaitReason(m.Reason)}})
}

// admitted begins to fetch the room: its genesis, its keys, then from the newest
// page for the eye to everything. It returns why that cannot be, "" if it can.
func (j *joining) admitted(ctx context.Context, reply wire.JoinReply, via ordering.DeviceKey) (chat.WaitReason, error) {
	genesis, err := ordering.VerifyRun(reply.Genesis)
	if err != nil || ordering.RoomID(genesis.Run().First().Hash()) != j.ID {
		return chat.WaitWrong, err
	}
	g, err := ordering.DecodeGenesis(genesis.Run().First().Body)
	if err != nil {
		return chat.WaitNewer, err
	}
	if g.Pair != (ordering.Pair{}) && !j.mayBePrivate() {
		return chat.WaitWrong, errors.New("node: the invite is to a room that poses as a private one")
	}
	err = j.do(ctx, func() error {
		if !j.asking() && !j.declined() {
			return nil
		}
		m := j.meta
		m.State = string(chat.Joining)
		m.Name, m.Mode, m.Via, m.Target, m.Reason = cmp.Or(j.pending.name(j.core.Graph()), naming.OfRoom(g.Name, j.ID)), g.Mode, via, reply.Heads, ""
		if err := j.Host.Store.Commit(ctx, &storage.Write{Room: j.ID, Meta: &m, Keys: reply.Keys}); err != nil {
			return err
		}
		j.meta, j.pair = m, g.Pair
		for _, k := range reply.Keys {
			j.lines.AddKey(k)
		}
		if !j.core.Graph().Holds(genesis.Run().First().ID()) {
			j.refused(j.core.Receive(time.Now(), via, genesis))
		}
		j.views.show()
		j.Siblings.MembersChanged()
		j.sharing.reconcile()
		return nil
	})
	if err != nil {
		return chat.WaitDisk, err
	}
	j.preview(ctx, via)
	return "", nil
}

// Pursue ends joining when everything up to the heads shown at admission
// is here, and looks for another way when nothing comes any more: heads can be
// invented, and who admitted can be gone.
func (j *joining) Pursue(now time.Time) {
	if j.meta.State != string(chat.Joining) || j.asking() {
		j.StallAt = time.Time{}
		return
	}
	g := j.core.Graph()
	member := j.isMember()
	if member && g.Have().Covers(j.meta.Target) {
		j.arrive()
		return
	}
	stall := joinStall
	if g.Have().Covers(j.meta.Target) { // whoever was asked did not know yet that this device had left
		stall = joinLeft
	}
	if until := now.Add(stall); j.StallAt.IsZero() || until.Before(j.StallAt) {
		j.StallAt = until
		return
	}
	if now.Before(j.StallAt) {
		return
	}
	j.StallAt = time.Time{}
	if member && len(j.peers) > 0 {
		j.Log.Warn("joined without some entries that the admitting member named: nobody has them", "via", j.Siblings.NameOf(j.meta.Via))
		j.arrive()
		return
	}
	j.meta.Via = ordering.DeviceKey{}
	j.views.show() // AskToJoin reads it
	j.Siblings.MembersChanged()
	j.Host.Go(j.AskToJoin)
}

// arrive ends joining: everything up to the heads shown at admission is here.
func (j *joining) arrive() {
	j.meta.State, j.meta.Target, j.meta.Reason = string(chat.Joined), nil, ""
	if err := j.saveMeta(); err != nil {
		j.Log.Warn("could not store that the room is joined", "err", err)
	}
	if err := j.Host.Store.ClearPreview(j.ctx, j.ID); err != nil {
		j.Log.Warn("could not clear the preview", "err", err)
	}
	j.lines.changedFrom = chat.BeforeAll
	j.tellState()
	j.orphans.salvage()
	j.outbox.PresentAgain()
	j.Host.Go(func(ctx context.Context) { j.post(ctx, j.present) }) //nolint:errcheck // stopping
}

// preview fetches the newest page, to be read while the rest comes. The graph parks its runs until
// their past is here, so they need not come twice.
func (j *joining) preview(ctx context.Context, via ordering.DeviceKey) {
	var runs []ordering.Verified
	entries := 0
	_, err := j.Host.Net.Fetch(ctx, via, wire.FetchRequest{Room: j.ID, Newest: PreviewSize}, func(run ordering.Run) error {
		v, err := j.transfers.verify(run)
		if err != nil || entries > PreviewSize+ordering.MaxRunEntries {
			return fmt.Errorf("node: preview: %w", err)
		}
		runs, entries = append(runs, v), entries+len(run.Entries)
		return nil
	})
	if err != nil {
		j.Log.Debug("no preview", "err", err)
		return
	}
	j.post(ctx, func() { //nolint:errcheck // stopping
		if j.broken {
			return
		}
		j.showEarly(runs...)
		for _, v := range runs {
			j.refused(j.core.Pulled(time.Now(), via, v))
		}
	})
}

// showEarly shows the lines of runs whose past is not here yet, while this device joins.
func (j *joining) showEarly(runs ...ordering.Verified) {
	if j.meta.State != string(chat.Joining) {
		return
	}
	var entries []storage.Entry
	for _, v := range runs {
		for i, e := range v.Run().Entries {
			if e.Kind.IsLine() && !e.Erased && e.Room == j.ID {
				entries = append(entries, storage.Entry{Entry: e, Line: entrytext.LineOf(e, v.Plain[i])})
			}
		}
	}
	if len(entries) == 0 {
		return
	}
	if err := j.Host.Store.Preview(j.ctx, j.ID, entries); err != nil {
		j.Log.Warn("could not keep the preview", "err", err)
	}
	j.lines.changedFrom = chat.BeforeAll
}

// KeepInvite keeps an invite in case this device turns out to be removed. It does not wait.
func (r *Room) KeepInvite(l invite.Link) { r.hint(func() { r.joining.spare = l }) }

// AskBy has the room ask to be admitted by an invite, unless a member has admitted this device meanwhile.
func (r *Room) AskBy(ctx context.Context, l invite.Link) error {
	return r.do(ctx, func() error { return r.joining.askBy(l) })
}
