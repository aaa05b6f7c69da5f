package replica

import (
	"tertulia/chat"
	"tertulia/node/internal/people"
	"tertulia/ordering"
)

// A device that was restored from a backup may have left the room after that backup. This file follows such an old Leave
// entry, which a member pushes or the device fetches (docs/protocol/members.md#introductions).

// shownLeave is an old Leave entry of this device that members have pushed.
type shownLeave struct {
	entry *ordering.Entry
	by    map[ordering.DeviceKey]uint64 // the session in which each member pushed it
}

// learnDeparture remembers e, which the peer from has pushed, if it is a Leave entry that this device wrote after its backup.
// It reports whether the room is left as a result.
func (r *Room) learnDeparture(from ordering.DeviceKey, e *ordering.Entry) bool {
	isOwnLeave := e.Kind == ordering.KindLeave && e.Room == r.ID && e.Origin.Device == r.Host.Device
	if !isOwnLeave || r.meta.State != string(chat.Joined) {
		return false
	}
	g := r.core.Graph()
	ended := r.joining.endedMembership(r.ctx)
	wasAdmittedAgain := g.NewestAdmission(r.device).Hash != ended.admit
	returnedToNewCopy := e.Hash() == ended.leave && wasAdmittedAgain
	returnedToOldCopy := g.HoldsRef(e.Ref()) && g.IsMember(r.device)
	if returnedToNewCopy || returnedToOldCopy {
		r.strangers.showReturn(from)
		return false
	}
	shown := &r.strangers.shownLeave
	if shown.entry == nil {
		*shown = shownLeave{entry: e, by: make(map[ordering.DeviceKey]uint64)}
	}
	shown.by[from] = r.Host.Connections.SessionOf(from)
	return r.checkShownLeave()
}

// showReturn introduces this device to a member that has pushed a Leave entry after which the device has returned. That
// member shares the room only because the device has a seat, and may have a reason to reject the return.
func (s *strangers) showReturn(to ordering.DeviceKey) {
	session := s.Host.Connections.SessionOf(to)
	if s.shownReturn[to] != session {
		s.shownReturn[to] = session
		s.pushAdmissions(to)
	}
}

// checkShownLeave marks the room as left once every member that shares the room has pushed the old Leave entry, and reports
// whether it did. Those members share the room only because the old instance has a seat. Any other member may know that the
// device has returned since, and serves the missing entries.
func (r *Room) checkShownLeave() bool {
	shown := r.strangers.shownLeave
	if shown.entry == nil {
		return false
	}
	if r.meta.State != string(chat.Joined) || r.core.Graph().HoldsRef(shown.entry.Ref()) {
		r.strangers.shownLeave = shownLeave{}
		return false
	}
	for d, session := range r.peers {
		if shown.by[d] != session {
			return false
		}
	}
	r.strangers.shownLeave = shownLeave{}
	r.followOldLeave(shown.entry)
	return true
}

// checkFetchedLeave marks the room as left if a restored device has fetched a Leave entry of its old instance. While a
// member shares the room, a later admission may still arrive.
func (r *Room) checkFetchedLeave() {
	leave, hasLeft := r.core.Graph().Departure(r.device)
	if !hasLeft || leave.Origin == r.self || len(r.peers) > 0 {
		return
	}
	if r.meta.State != string(chat.Joined) || r.keepsRoom() || r.isRemoved() {
		return
	}
	e, _, err := r.Host.Store.Entry(r.ctx, r.ID, leave.EntryID)
	if err != nil {
		return // the next flush tries again
	}
	hasAskedToReturn := r.core.Graph().AdmittedInVain()[r.device] > e.TS
	if !hasAskedToReturn {
		r.followOldLeave(e)
	}
}

// followOldLeave marks the room as left by an entry that this device wrote after its backup. If the person has joined
// again since then, the reason makes this device ask a linked one for an invite. Otherwise a room with new messages of this
// device stays listed as failed, so that the user learns that they were not delivered.
func (r *Room) followOldLeave(leave *ordering.Entry) {
	reason := ""
	choice := r.People.Linked.Book()[people.ChoiceOf(people.ChoiceRoom, r.ID)]
	if choice.Value == people.Chosen && choice.At > leave.WallMS {
		reason = string(chat.WaitInvite)
	}
	r.markLeft(reason)
	if reason == "" && r.hasWrittenMessage() {
		r.meta.State = string(chat.Failed)
		r.meta.Reason = string(chat.WaitLeft)
		defer r.joining.emitState()
	}
	if err := r.saveMeta(); err != nil { // the device finds the entry again after the next start
		r.Log.Warn("could not store that this device has left", "err", err)
	}
	r.Log.Info("this device left the room after its backup was made")
	r.views.publish()
	r.Siblings.MembersChanged()
}

// hasWrittenMessage reports whether the current chain of this device has a message. An entry that cannot be read counts as one.
func (r *Room) hasWrittenMessage() bool {
	for seq := r.core.Graph().Have()[r.self]; seq > 0; seq-- {
		e, _, err := r.Host.Store.Entry(r.ctx, r.ID, ordering.EntryID{Origin: r.self, Seq: seq})
		if err != nil || e.Kind.Said() {
			return true
		}
	}
	return false
}
