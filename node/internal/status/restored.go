package status

import (
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

// restoreWarnings returns a warning if the room is blocked because a voter or designated voter (M13) was restored
// from a backup or moved. An idle room gets the warning about a waiting voter only if tracked is set, meaning
// that Stalls will report when the wait ends.
func restoreWarnings(v *roomview.View, tracked bool) []chat.Warning {
	var w chat.Warning
	var who []ordering.Origin
	switch old := replacedSettlers(v); {
	case v.SettlesAfterRestore():
		w.Kind, who = chat.WarnRestored, v.Witnesses()
	case v.Kept && lacksVote(v):
		w.Kind = chat.WarnMailboxWaits
	case !v.Inside() || v.Kept:
		return nil
	case v.Room.Waiting.Restored:
		return []chat.Warning{{
			Kind:    chat.WarnOldVoter,
			Room:    v.Room.Name,
			RoomID:  v.Room.ID,
			Members: v.Room.Waiting.Members,
			Creator: v.RequireCreator("") == nil,
		}}
	case len(old) > 0:
		w.Kind, who = chat.WarnMailboxRestored, old
		w.Admin, w.Member = v.Private() || v.Room.Admin, v.Member[old[0].Device]
	case settlerWaits(v) && (tracked || v.Order.Tentative > 0):
		w.Kind, who = chat.WarnMailboxWaits, v.Order.Voters
	default:
		return nil
	}
	w.RoomID, w.Members = v.Room.ID, v.TitlesOf(who)
	if !v.Kept || !v.Private() {
		w.Room = v.Room.Name
	}
	return []chat.Warning{w}
}

// replacedSettlers returns the designated voters whose devices have returned as new instances, if there is no quorum
// without them.
func replacedSettlers(v *roomview.View) []ordering.Origin {
	renewed := func(d ordering.DeviceKey) bool {
		return slices.ContainsFunc(v.Order.Replicas, func(r core.Replica) bool {
			if r.Origin.Device != d {
				return false
			}
			return !slices.Contains(v.Order.Voters, r.Origin) && !slices.Contains(v.Order.Outgoing, r.Origin)
		})
	}
	away, _ := v.VotersAway(slices.DeleteFunc(slices.Clone(v.Online), renewed))
	return slices.DeleteFunc(away, func(o ordering.Origin) bool {
		return !renewed(o.Device) || !settlersAre(v, []ordering.Origin{o})
	})
}

// lacksVote reports whether this node is a designated voter without a vote, while the room has tentative
// entries and no leader.
func lacksVote(v *roomview.View) bool {
	o := &v.Order
	needsLeader := o.Tentative > 0 && o.Leader == ordering.Origin{}
	return needsLeader && slices.Contains(v.Settlers, v.Origin.Device) && !slices.Contains(o.Voters, v.Origin)
}

// settlerWaits reports whether the room has no leader although its only voter is a designated voter and is
// connected.
func settlerWaits(v *roomview.View) bool {
	o := &v.Order
	hasLeader := o.Leader != ordering.Origin{}
	hasSoleVoter := len(o.Voters) == 1 && len(o.Outgoing) == 0
	if hasLeader || !hasSoleVoter {
		return false
	}
	voter := o.Voters[0]
	return slices.Contains(v.Settlers, voter.Device) &&
		slices.Contains(v.Connected, voter.Device) &&
		slices.ContainsFunc(o.Replicas, func(r core.Replica) bool { return r.Origin == voter })
}
