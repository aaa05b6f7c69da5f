package replica

import (
	"cmp"
	"context"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// Expel removes a device, and returns when that is durable.
func (r *Room) Expel(ctx context.Context, device ordering.DeviceKey, title string) error {
	removal, err := r.Decides(ctx, ordering.Decision{Deed: ordering.Expel, Device: device, Name: title}, ordering.KindRemove, ordering.Remove{Device: device}.Encode())
	if err != nil {
		return err
	}
	answer := make(chan error, 1)
	removal.Reply = func(_ ordering.Ref, _ bool, err error) { answer <- err }
	err = r.post(ctx, func() {
		r.outbox.Say(removal)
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
	line := ordering.Removed{Device: d, Name: o.View().TitleOf(d)}
	o.Say(Act(ordering.LineRemoved, line.Encode(), nil))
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
	for d, p := range s.Host.Connections.Sharing(s.ID) {
		if g.Keeps(d) || s.expelled[d] == p.Session {
			continue
		}
		if at, removed := g.Removal(d); removed {
			s.expelled[d] = p.Session
			s.showEntry(at, d)
		}
	}
}

// showEntry sends a run that has one entry to devices. Where it cannot be read it is
// shown again at the next connection.
func (s *strangers) showEntry(at ordering.Ref, to ...ordering.DeviceKey) {
	for run, err := range s.Host.Store.Runs(s.ctx, s.ID, []ordering.Want{{Origin: at.Origin, After: at.Seq - 1}}, 1) {
		if err != nil || run.First().Ref() != at {
			return
		}
		for _, d := range to {
			s.Host.Net.Send(d, s.ID, &ordering.Push{Run: run})
		}
	}
}

// removes reports whether a run says that this device is removed from the room, by an
// administrator that is known here or a device of the same person. Its signature was checked.
func (s *strangers) removes(v ordering.Verified) bool {
	e := v.Run().First()
	gone, removes := e.Excludes()
	return removes && gone == s.Host.Device && e.Room == s.ID && (s.core.Graph().IsAdmin(e.Origin.Device) || s.core.Graph().IsMember(e.Origin.Device) && (e.Consented() || s.Host.Mailbox && s.pair != ordering.Pair{}))
}

// learnRemoval takes the removal of this device whose past is not here. While it asks to
// be admitted again, that is no news.
func (s *strangers) learnRemoval(v ordering.Verified) bool {
	if s.meta.State != string(chat.Joined) || s.core.Graph().HoldsRef(v.Run().First().Ref()) {
		return false
	}
	if err := s.Host.Store.Commit(context.WithoutCancel(s.ctx), &storage.Write{Room: s.ID, Put: map[string][]byte{host.SettingRemoval + s.ID.String(): v.Run().Bytes()}}); err != nil {
		s.Log.Warn("could not store that this device was removed", "err", err)
		return false
	}
	s.removal, s.unlinked = v.Run().First().Ref(), v.Run().First().Consented()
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
		j.Log.Warn("could not ask to come back", "err", err)
	}
}

// tellRemoved tells people that this device was removed, when they saw another view
// before.
func (vs *views) tellRemoved(old *roomview.View) {
	v := vs.View()
	if old == nil || old.Removed || !v.Removed || v.Meta.State != string(chat.Joined) {
		return
	}
	vs.Host.Emit(chat.Event{Type: chat.EventRoom, Room: v.Meta.Name, RoomID: vs.ID.String(), State: chat.StateRemoved, Waiting: v.Because(chat.WaitRemoved)})
}

// loadRemoval reads what learnRemoval stored.
func (s *strangers) loadRemoval(ctx context.Context) error {
	b, err := s.Host.Store.Get(ctx, host.SettingRemoval+s.ID.String())
	if err != nil || b == nil {
		return err
	}
	run, err := ordering.DecodeRun(b)
	if err != nil {
		return err
	}
	s.removal, s.unlinked = run.First().Ref(), run.First().Consented()
	return nil
}

// IsMember reports whether this device may write, by all that is known here.
func (r *shared) isMember() bool { return r.keepsRoom() && r.core.Graph().IsMember(r.Host.Device) }

// keepsRoom reports whether this device is a member or a mailbox, by all that is known here.
func (r *shared) keepsRoom() bool {
	g := r.core.Graph()
	return g.Keeps(r.Host.Device) && (r.removal == ordering.Ref{} || g.HoldsRef(r.removal))
}

// isRemoved reports whether this device was removed, and only an administrator lets it in
// again.
func (r *shared) isRemoved() bool { return r.removedBy() != ordering.DeviceKey{} }

// removedBy returns the administrator that removed this device; zero if it was not removed.
func (r *shared) removedBy() (by ordering.DeviceKey) {
	g := r.core.Graph()
	if at, removed := g.Removal(r.Host.Device); removed {
		return at.Origin.Device
	}
	if r.removal != (ordering.Ref{}) && !g.HoldsRef(r.removal) {
		return r.removal.Origin.Device
	}
	return by
}
