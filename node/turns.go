package node

import (
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

// tell tells people what happened to the order.
func (r *room) tell(events []core.Event) {
	self, setBack := r.self, false
	for _, e := range events {
		v := r.view.Load()
		at := chat.Event{Room: r.meta.Name, RoomID: r.id.String(), Term: e.Term, Epoch: e.Epoch}
		switch e.Kind {
		case core.LeaderChanged:
			at.Type = chat.EventLeader
			if e.Leader == (ordering.Origin{}) {
				r.turn(at, "")
				continue // soon there is another
			}
			at.Leader, at.Order = v.nameOf(e.Leader), orderOf(v.mode())
		case core.EpochOpened:
			at.Type, at.Order = chat.EventEpoch, orderOf(e.Mode)
			at.View = v.namesOf(e.View)
		case core.Diverged:
			r.log.Error("replicas differ in the final order", "index", e.Index)
			continue
		case core.Forked:
			if setBack && e.Origin == self {
				continue // the entry that proves the set-back; no member has the other branch from here
			}
			r.log.Warn("a member signed two entries for one place of its chain, or two votes in one term; it takes no part in the order", "member", v.nameOf(e.Origin), "origin", e.Origin.Tag())
			r.n.emit(chat.Event{Type: chat.EventPeer, Room: r.id.String(), NodeID: v.nameOf(e.Origin), Title: v.titleOf(e.Origin.Device), State: string(chat.PeerForked)})
			continue
		case core.SetBack:
			setBack = true
			r.goOnAnew()
			continue
		}
		r.log.Debug("order", "event", string(at.Type), "term", at.Term, "leader", at.Leader, "epoch", at.Epoch)
		if r.isNews(at) {
			r.n.emit(at)
		}
		r.turn(at, e.Reason)
	}
}

// isNews reports whether people should hear of a turn. A newcomer goes through all past epochs
// at once, and a leader that was not heard for a moment is still the one that they know.
func (r *room) isNews(e chat.Event) bool {
	if e.Type == chat.EventEpoch {
		return e.Epoch == r.core.Order().Epoch
	}
	for _, t := range slices.Backward(r.turns) {
		if t.Leader != "" {
			return t.Leader != e.Leader || t.Term != e.Term
		}
	}
	return true
}

// turn notes a change in who leads or in what moves the room's order.
func (r *room) turn(e chat.Event, reason string) {
	if v := r.view.Load(); e.Order == "" && v != nil {
		e.Order = orderOf(v.mode())
	}
	r.turns = append(r.turns, chat.Turn{
		Time: time.Now(), Type: e.Type, Term: e.Term, Leader: e.Leader, Epoch: e.Epoch, Order: e.Order, View: e.View, Reason: reason,
	})
	r.turns = slices.Clone(r.turns[max(0, len(r.turns)-chat.MaxTurns):])
}
