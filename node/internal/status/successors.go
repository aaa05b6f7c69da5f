package status

import (
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// successorWarnings returns the warnings about a room that continues another.
func (rp *Reporter) successorWarnings(v *roomview.View) []chat.Warning {
	if v.Private() || v.IsContinued() {
		return nil
	}
	w := chat.Warning{Room: v.Meta.Name, RoomID: v.Room.ID}
	if old := rp.rooms.Predecessor(v.Meta.ID); old != nil {
		w.Kind, w.Members = chat.WarnMissedRemoval, rp.missedRemovals(old.View(), v)
		if len(w.Members) == 0 {
			return nil
		}
		return []chat.Warning{w}
	}
	isFollowedElsewhere := rp.people.Linked.Book()[people.ChoiceOf(people.ChoiceFollowed, v.Meta.ID)].Value != ""
	if !isFollowedElsewhere || rp.host.Since(time.UnixMilli(v.MemberSinceMS)) >= conflictTTL {
		return nil
	}
	w.Kind = chat.WarnEarlierElsewhere
	return []chat.Warning{w}
}

// missedRemovals names the members of a successor that a recent offer has included, although they had been removed from the old
// room. A removal by a device that was left behind is never repeated automatically, because its date may be false.
func (rp *Reporter) missedRemovals(old, successor *roomview.View) []string {
	offer := old.OfferOf(successor.Meta.ID, successor.Creator())
	if offer == nil {
		return nil
	}
	missed := make(map[ordering.DeviceKey]int64)
	for _, d := range offer.Kept {
		isInvitedAgain := slices.Contains(successor.RemovalIDs, dag.RemovalID{Device: d})
		if successor.Member[d] && d != offer.By && !isInvitedAgain && old.WasRemovedBefore(d, offer) {
			missed[d] = offer.WallMS
		}
	}
	return rp.recent(successor, missed)
}
