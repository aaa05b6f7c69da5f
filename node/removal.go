package node

import (
	"cmp"
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// RemoveMember ends the membership of a device and of those linked to it, tells the room, and hands the others a new
// room key. Only an administrator can. Which member is meant, chat.MembersCalled says.
func (n *Node) RemoveMember(ctx context.Context, ref, member string) error {
	r, err := n.findOpen(ctx, ref)
	if err != nil {
		return err
	}
	m, devices, err := n.memberCalled(ctx, r, member, "remove others")
	if err != nil {
		return err
	}
	if m.Self {
		return chat.Errorf(chat.CodeInvalid, "This is your own device.").WithHint("To go, use `tertulia rooms leave`.")
	}
	v := r.view.Load()
	for _, d := range slices.Backward(devices) {
		if err := n.expel(ctx, r, d, v.titleOf(d)); err != nil {
			return err
		}
	}
	return nil
}

func (n *Node) expel(ctx context.Context, r *room, device ordering.DeviceKey, title string) error {
	removal, err := n.decides(ctx, r, ordering.Decision{Deed: ordering.Expel, Device: device, Name: title}, ordering.KindRemove, ordering.Remove{Device: device}.Encode())
	if err != nil {
		return err
	}
	answer := make(chan error, 1)
	removal.reply = func(_ ordering.Ref, _ bool, err error) { answer <- err }
	err = r.post(ctx, func() {
		r.outbox.say(removal)
		if removal.Kind == ordering.KindRemove { // a Decision is a line itself
			r.outbox.tellRemoval(device)
		}
	})
	if err != nil {
		return err
	}
	failed, err := await(ctx, r.shared, answer)
	return cmp.Or(err, failed)
}

// tellRemoval has the room's history say that a device is removed, in the commit in
// which it is.
func (o *outbox) tellRemoval(d ordering.DeviceKey) {
	line := ordering.Removed{Device: d, Name: o.view.Load().titleOf(d)}
	o.say(act(ordering.LineRemoved, line.Encode(), nil))
}

// A member that is removed is told while it is connected. One that was away is
// a stranger when it returns, and is served nothing: so whoever it connects to shows it
// the signed entry, which says enough. The entry cannot go into the graph, as
// its past is not there and never will be; it is kept beside it, and counts until the
// graph holds it.

// showRemovals shows to those who take this device for a member of their room that they
// were removed, once for each of their connections.
func (s *strangers) showRemovals() {
	if s.meta.State != string(chat.Joined) {
		return
	}
	g := s.core.Graph()
	for d, p := range s.n.sharing(s.id) {
		if g.IsMember(d) || s.expelled[d] == p.session {
			continue
		}
		if at, removed := g.Removal(d); removed {
			s.expelled[d] = p.session
			s.showEntry(at, d)
		}
	}
}

// showEntry sends a run that has one entry to devices. Where it cannot be read it is
// shown again at the next connection.
func (s *strangers) showEntry(at ordering.Ref, to ...ordering.DeviceKey) {
	for run, err := range s.n.store.Runs(s.ctx, s.id, []ordering.Want{{Origin: at.Origin, After: at.Seq - 1}}, 1) {
		if err != nil || run.First().Ref() != at {
			return
		}
		for _, d := range to {
			s.n.net.Send(d, s.id, &ordering.Push{Run: run})
		}
	}
}

// removes reports whether a run says that this device is removed from the room, by an
// administrator that is known here or a device of the same person. Its signature was checked.
func (s *strangers) removes(v ordering.Verified) bool {
	e := v.Run().First()
	gone, removes := e.Removes()
	return removes && gone == s.n.id.origin.Device && e.Room == s.id && (s.core.Graph().IsAdmin(e.Origin.Device) || s.core.Graph().IsMember(e.Origin.Device) && e.Consented())
}

// learnRemoval takes the removal of this device whose past is not here. While it asks to
// be admitted again, that is no news.
func (s *strangers) learnRemoval(v ordering.Verified) bool {
	if s.meta.State != string(chat.Joined) || s.core.Graph().HoldsRef(v.Run().First().Ref()) {
		return false
	}
	if err := s.n.store.Commit(context.WithoutCancel(s.ctx), &storage.Write{Room: s.id, Put: map[string][]byte{settingRemoval + s.id.String(): v.Run().Bytes()}}); err != nil {
		s.log.Warn("could not store that this device was removed", "err", err)
		return false
	}
	s.removal = v.Run().First().Ref()
	s.core.ShowRemoval(time.Now(), s.removal)
	return true
}

// comeBack asks by an invite that was handed in before this device knew of its removal,
// if it may have been made since: invites from before are known here.
func (j *joining) comeBack() {
	l := j.spare
	if l.Name == "" || j.meta.State != string(chat.Joined) || !j.isRemoved() {
		return
	}
	j.spare = invite.Link{}
	if j.core.Graph().CheckInvite(l.PublicKey(), j.self.Device, j.self.Device, 0) != dag.UnknownInvite {
		return
	}
	if err := j.askBy(l); err != nil {
		j.log.Warn("could not ask to come back", "err", err)
	}
}

// tellRemoved tells people that this device was removed, when they saw another view
// before.
func (vs *views) tellRemoved(old *roomView) {
	v := vs.view.Load()
	if old == nil || old.removed || !v.removed || v.meta.State != string(chat.Joined) {
		return
	}
	vs.n.emit(chat.Event{Type: chat.EventRoom, Room: v.meta.Name, RoomID: vs.id.String(), State: chat.StateRemoved, Waiting: v.because(chat.WaitRemoved)})
}

// loadRemoval reads what learnRemoval stored.
func (s *strangers) loadRemoval(ctx context.Context) error {
	b, err := s.n.store.Get(ctx, settingRemoval+s.id.String())
	if err != nil || b == nil {
		return err
	}
	run, err := ordering.DecodeRun(b)
	if err != nil {
		return err
	}
	s.removal = run.First().Ref()
	return nil
}

// isMember reports whether this device may write, by all that is known here.
func (r *shared) isMember() bool {
	g := r.core.Graph()
	return g.IsMember(r.n.id.origin.Device) && (r.removal == ordering.Ref{} || g.HoldsRef(r.removal))
}

// isRemoved reports whether this device was removed, and only an administrator lets it in
// again.
func (r *shared) isRemoved() bool { return r.removedBy() != ordering.DeviceKey{} }

// removedBy returns the administrator that removed this device; zero if it was not removed.
func (r *shared) removedBy() (by ordering.DeviceKey) {
	g := r.core.Graph()
	if at, removed := g.Removal(r.n.id.origin.Device); removed {
		return at.Origin.Device
	}
	if r.removal != (ordering.Ref{}) && !g.HoldsRef(r.removal) {
		return r.removal.Origin.Device
	}
	return by
}
