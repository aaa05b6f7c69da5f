package replica

import (
	"context"
	"maps"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// Expel removes a device from the room and waits until the removal is durable and View shows it. Even the creator
// writes a Decision, because a Remove entry would void messages that other members have already shown (H6).
func (r *Room) Expel(ctx context.Context, device ordering.DeviceKey, title string) error {
	return r.expel(ctx, clientid.None, device, title)
}

// RepeatRemoval is like Expel, for a device that was removed from the room that this one continues.
func (r *Room) RepeatRemoval(ctx context.Context, device ordering.DeviceKey, title string) error {
	return r.expel(ctx, clientid.Repeated, device, title)
}

func (r *Room) expel(ctx context.Context, purpose clientid.Purpose, device ordering.DeviceKey, title string) error {
	decision := ordering.Decision{Deed: ordering.Expel, Device: device, Name: title}
	removal, err := r.AdminEntryFor(ctx, purpose, decision)
	if err != nil {
		return err
	}
	err = r.WriteAndWait(ctx, removal)
	r.awaitView(ctx)
	return err
}

// A connected member receives its own removal like any other entry. A member that was offline can no longer
// fetch anything, so each member that it connects to pushes it the signed removal entry as proof. The removed
// device cannot add this entry to its graph, because it lacks the causal past. It stores the entry separately
// and honours it for as long as the graph does not contain it. The author may have become an administrator
// in the meantime, so the appointments that led to its right are pushed first.

// pushRemovals sends each removed device that still tries to share the room its removal entry, once per
// connection. A device that has left gets its Leave entry, as a confirmation, and because a restored backup may lack it.
// If this device was removed, the guests that it has admitted since get that removal.
func (s *strangers) pushRemovals() {
	if s.state.meta.State != string(chat.Joined) {
		return
	}
	g := s.state.core.Graph()
	for d, p := range s.Host.Connections.Sharing(s.ID) {
		if s.isStrandedGuest(d) {
			if s.expelled[d] != p.Session {
				s.expelled[d] = p.Session
				s.pushRun(s.removalRun, d)
			}
			continue
		}
		if g.Keeps(d) {
			delete(s.expelled, d) // the device may leave again during this connection
			continue
		}
		if s.expelled[d] == p.Session {
			continue
		}
		at, removed := g.Removal(d)
		if removed && at.Origin.Device == s.state.device && s.state.isRemoved() {
			continue // this device's own removal may have overruled that one
		}
		leave, hasLeft := g.Departure(d)
		switch {
		case removed && s.pushRemoval(at, d):
			s.expelled[d] = p.Session
			if s.state.keepsRoom() {
				s.onRemovedPeer(d, at)
			}
		case !removed && hasLeft && s.pushEntry(leave, d):
			s.expelled[d] = p.Session
		}
	}
}

// pushRemoval pushes a removal to a device, after the appointments that gave its author the right to it. Its result is that of pushEntry.
func (s *strangers) pushRemoval(removal ordering.Ref, to ordering.DeviceKey) bool {
	for _, appointment := range s.state.core.Graph().Appointments(removal, maxIntroduction) {
		s.pushEntry(appointment, to)
	}
	return s.pushEntry(removal, to)
}

// pushEntry pushes the single-entry run identified by at to the given devices. It returns false if the run is not on
// disk. An entry that has just arrived is in the graph before it is on disk, so the caller must try again at the next reconcile.
func (s *strangers) pushEntry(at ordering.Ref, to ...ordering.DeviceKey) bool {
	run, found := s.readEntry(at)
	if found {
		s.pushRun(run, to...)
	}
	return found
}

func (s *strangers) pushRun(run ordering.Run, to ...ordering.DeviceKey) {
	for _, d := range to {
		s.Host.Net.Send(d, s.ID, &ordering.Push{Run: run})
	}
}

// readEntry reads the run that starts with the entry at from disk.
func (s *strangers) readEntry(at ordering.Ref) (_ ordering.Run, found bool) {
	wants := []ordering.Want{{Origin: at.Origin, After: at.Seq - 1}}
	for run, err := range s.Host.Store.Runs(s.state.ctx, s.ID, wants, 1) {
		return run, err == nil && run.First().Ref() == at
	}
	return ordering.Run{}, false
}

// noteAppointment remembers the verified run v if it is an administrator's appointment that the graph lacks.
func (s *strangers) noteAppointment(v ordering.Verified) {
	e := v.Run().First()
	decision, _ := entrytext.DecisionIn(e)
	if decision.Deed != ordering.Appoint || e.Room != s.ID || !s.isAdmin(e.Origin.Device) {
		return
	}
	g := s.state.core.Graph()
	maps.DeleteFunc(s.appointed, func(_ ordering.DeviceKey, a voucher) bool { return g.HoldsRef(a.at) })
	if len(s.appointed) < maxVouched && !s.isAdmin(decision.Device) {
		s.appointed[decision.Device] = voucher{by: e.Origin.Device, at: e.Ref()}
	}
}

// isAdmin reports whether d is an administrator in the graph, or a chain of noted appointments leads from one to d.
// Once the graph holds an appointment, only the graph judges it. A creator that has left counts too: it
// may have rejoined in entries that this device lacks, and is then an administrator again.
func (s *strangers) isAdmin(d ordering.DeviceKey) bool {
	g := s.state.core.Graph()
	creator := g.Creator().Device
	_, wasRemoved := g.Removal(creator)
	isKnownAdmin := func(d ordering.DeviceKey) bool { return g.IsAdmin(d) || d == creator && !wasRemoved }
	for range maxIntroduction {
		appointment, noted := s.appointed[d]
		if isKnownAdmin(d) || !noted || g.HoldsRef(appointment.at) {
			break
		}
		d = appointment.by
	}
	return isKnownAdmin(d)
}

// removes reports whether the verified run v removes this device from the room, and was written by a known
// administrator or by another device of the same person. If that device or the creator has been removed too, the removal
// counts only from a member, which has accepted it.
func (s *strangers) removes(sender ordering.DeviceKey, v ordering.Verified) bool {
	e := v.Run().First()
	gone, removes := e.Excludes()
	if !removes || gone != s.Host.Device {
		return false
	}
	g := s.state.core.Graph()
	outlastsItsAuthor := e.Consented() || e.Origin.Device == g.Creator().Device
	isAcceptedByMember := e.Room == s.ID && outlastsItsAuthor && g.IsMember(sender)
	return isAcceptedByMember || s.mayRemove(e)
}

// mayRemove reports whether the author of the removal e has the right to it, as far as this device can tell without
// the entry's causal past.
func (s *strangers) mayRemove(e *ordering.Entry) bool {
	author := e.Origin.Device
	switch {
	case e.Room != s.ID:
		return false
	case s.isAdmin(author):
		return true
	}
	isMailboxOfPair := s.Host.Mailbox && s.state.pair != ordering.Pair{}
	return s.state.core.Graph().IsMember(author) && (e.Consented() || isMailboxOfPair)
}

// learnRemoval persists a removal of this device whose causal past is missing, and reports whether it did. It
// ignores the removal while the device is rejoining.
func (s *strangers) learnRemoval(v ordering.Verified) bool {
	if s.state.meta.State != string(chat.Joined) || s.state.core.Graph().HoldsRef(v.Run().First().Ref()) {
		return false
	}
	put := map[string][]byte{host.SettingRemoval + s.ID.String(): v.Run().Bytes()}
	w := &storage.Write{Room: s.ID, Put: put}
	if err := s.Host.Store.Commit(context.WithoutCancel(s.state.ctx), w); err != nil {
		s.Log.Warn("could not store that this device was removed", "err", err)
		return false
	}
	s.setRemoval(v.Run())
	s.state.core.ShowRemoval(s.Host.Now(), s.state.removal)
	return true
}

// forgetRemovalIfReadmitted forgets a removal that is not in the graph, if an administrator has just readmitted this device
// after another removal. The device would otherwise wait for an entry that may never reach that administrator. If the entry
// does arrive, it removes the device again.
func (s *strangers) forgetRemovalIfReadmitted() {
	g, self := s.state.core.Graph(), s.state.self
	if s.state.keepsRoom() || !g.IsMember(self.Device) {
		return
	}
	admit := g.NewestAdmission(self.Device)
	isReadmission := g.EverWent(self.Device) && g.IsAdmin(admit.Origin.Device)
	hasWrittenSince := g.UnawareOf(admit)[self] < g.Have()[self]
	if !isReadmission || hasWrittenSince {
		return
	}
	w := &storage.Write{Room: s.ID, Put: map[string][]byte{host.SettingRemoval + s.ID.String(): nil}}
	if err := s.Host.Store.Commit(context.WithoutCancel(s.state.ctx), w); err != nil {
		s.Log.Warn("could not store that this device was readmitted", "err", err)
		return
	}
	s.state.removal = ordering.Ref{}
	s.unlinked = false
	s.removerName = ""
	s.state.core.ShowRemoval(s.Host.Now(), s.state.removal)
}

// setRemoval records run as the removal of this device that is not in the graph.
func (s *strangers) setRemoval(run ordering.Run) {
	e := run.First()
	s.removalRun = run
	decision, _ := entrytext.DecisionIn(e)
	s.state.removal = e.Ref()
	s.removedAtMS = e.WallMS
	s.unlinked = e.Consented()
	s.removerName = naming.Shown(decision.By, "")
}

// emitRemoved emits an event if this device has been removed since the view old.
func (vs *views) emitRemoved(old *roomview.View) {
	v := vs.view.Load()
	newlyRemoved := old != nil && !old.Removed && v.Removed
	if !newlyRemoved || v.Meta.State != string(chat.Joined) {
		return
	}
	vs.Host.Emit(chat.Event{
		Type:    chat.EventRoom,
		Room:    v.Meta.Name,
		RoomID:  vs.ID.String(),
		State:   chat.StateRemoved,
		Waiting: v.WaitingWith(chat.WaitRemoved),
	})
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
	s.setRemoval(run)
	return nil
}

// isMember reports whether this device is a member, and so may write. It honours a removal that is not in the
// graph.
func (r *shared) isMember() bool { return r.keepsRoom() && r.core.Graph().IsMember(r.device) }

// keepsRoom reports whether this device is a member or a mailbox. It honours a removal that is not in the
// graph.
func (r *shared) keepsRoom() bool {
	g := r.core.Graph()
	return g.Keeps(r.device) && (r.removal == ordering.Ref{} || g.HoldsRef(r.removal))
}

// CheckReturn returns an error if this device was removed, and can tell that l is older than the removal. Only an
// administrator could say so otherwise, and none may be online for days.
func (r *Room) CheckReturn(ctx context.Context, l invite.Link) error {
	return r.calls.do(ctx, func() error {
		g := r.core.Graph()
		removal, isRemoved := r.knownRemoval()
		problem := g.CheckInvite(l.PublicKey(), r.device, r.device, 0)
		isOutdated := problem == dag.Removed || !g.HoldsRef(removal) && problem != dag.UnknownInvite
		if !isRemoved || !isOutdated {
			return nil
		}
		return chat.Errorf(chat.CodeForbidden, "This invite was made before you were removed from %s.", r.meta.Name).
			WithHint("Ask an administrator for a new invite.")
	})
}

// isUnawareOfRemoval reports whether this device knows of its removal, and the member d lacks that entry. This device then
// takes no entries from d. A member that has the entry serves this device only if the removal does not count.
func (r *shared) isUnawareOfRemoval(d ordering.DeviceKey) bool {
	removal, isRemoved := r.knownRemoval()
	return isRemoved && r.meta.State == string(chat.Joined) && !r.core.Holds(d, removal.EntryID)
}

// isRemoved reports whether this device was removed, in which case only an administrator can readmit it.
func (r *shared) isRemoved() bool { return r.removedBy() != ordering.DeviceKey{} }

// removedBy returns the administrator that removed this device; zero if it was not removed.
func (r *shared) removedBy() ordering.DeviceKey {
	removal, _ := r.knownRemoval()
	return removal.Origin.Device
}

// knownRemoval returns the entry that removed this device, which is in the graph or was only shown to the device.
func (r *shared) knownRemoval() (_ ordering.Ref, isRemoved bool) {
	g := r.core.Graph()
	if at, removed := g.Removal(r.device); removed {
		return at, true
	}
	if r.removal != (ordering.Ref{}) && !g.HoldsRef(r.removal) {
		return r.removal, true
	}
	return ordering.Ref{}, false
}
