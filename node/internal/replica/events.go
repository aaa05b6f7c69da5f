package replica

import (
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

// handleEvents handles the core's events: it reports leader changes, new epochs and forks, and starts recovery from a
// rollback.
func (r *Room) handleEvents(events []core.Event) {
	self := r.self
	rolledBack := false
	for _, e := range events {
		v := r.View()
		at := chat.Event{Room: r.meta.Name, RoomID: r.ID.String(), Term: e.Term, Epoch: e.Epoch}
		switch e.Kind {
		case core.LeaderChanged:
			at.Type = chat.EventLeader
			if e.Leader == (ordering.Origin{}) {
				r.recordLeaderChange(at, "")
				continue // emit no event, as a new leader follows soon
			}
			at.Leader, at.Order = v.NameOf(e.Leader), entrytext.OrderOf(v.Mode())
		case core.EpochOpened:
			at.Type, at.Order = chat.EventEpoch, entrytext.OrderOf(e.Mode)
			at.View = v.NamesOf(e.View)
		case core.Diverged:
			r.Log.Error("replicas differ in the final order", "index", e.Index)
			continue
		case core.Forked:
			if rolledBack && e.Origin == self {
				// This fork is only the evidence of our own rollback. No member received the other branch
				// from this node.
				continue
			}
			r.Log.Warn("a member signed two entries for one place of its chain, or two votes in one term; it takes no part in the order",
				"member", v.NameOf(e.Origin), "origin", e.Origin.Tag())
			r.Host.Emit(chat.Event{
				Type:   chat.EventPeer,
				Room:   at.Room,
				RoomID: at.RoomID,
				NodeID: v.NameOf(e.Origin),
				Title:  v.TitleOf(e.Origin.Device),
				State:  string(chat.PeerForked),
			})
			continue
		case core.RolledBack:
			rolledBack = true
			r.handleRollback(e)
			continue
		}
		r.Log.Debug("order", "event", string(at.Type), "term", at.Term, "leader", at.Leader, "epoch", at.Epoch)
		if r.isNews(at) {
			r.Host.Emit(at)
		}
		r.recordLeaderChange(at, e.Reason)
	}
}

// isNews reports whether a leader or epoch change should be shown to users. It filters out past epochs, which
// a newcomer replays all at once, and the return of a briefly unreachable leader in the same term.
func (r *Room) isNews(e chat.Event) bool {
	if e.Type == chat.EventEpoch {
		return e.Epoch == r.core.Order().Epoch
	}
	for _, t := range slices.Backward(r.leaderChanges) {
		if t.Leader != "" {
			return t.Leader != e.Leader || t.Term != e.Term
		}
	}
	return true
}

// recordLeaderChange records a leader or epoch change, keeping the last chat.MaxTurns.
func (r *Room) recordLeaderChange(e chat.Event, reason string) {
	if v := r.View(); e.Order == "" && v != nil {
		e.Order = entrytext.OrderOf(v.Mode())
	}
	r.leaderChanges = append(r.leaderChanges, chat.LeaderChange{
		Time:   r.Host.Now(),
		Type:   e.Type,
		Term:   e.Term,
		Leader: e.Leader,
		Epoch:  e.Epoch,
		Order:  e.Order,
		View:   e.View,
		Reason: reason,
	})
	r.leaderChanges = slices.Clone(r.leaderChanges[max(0, len(r.leaderChanges)-chat.MaxTurns):])
}
