package replica

import (
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// A device that has left a room goes on looking for the members until one of them has its last messages, their files and
// its Leave entry (docs/protocol/members.md#leaving). Until then, the room's reason is roomview.ReasonUntold. A member confirms
// the Leave entry by pushing it back.

// confirmation says that a member knows that this device has gone from the room.
type confirmation struct {
	by    ordering.DeviceKey
	leave ordering.Ref // this device's last Leave entry at that time
}

// isUntold reports whether this device has left the room, and the members may not know that yet.
func (r *shared) isUntold() bool { return r.meta.Reason == roomview.ReasonUntold }

// isWitness reports whether d will pass on the news of this device's departure. Linked devices leave too, so they
// count only in a room without other people.
func (r *Room) isWitness(d ordering.DeviceKey) bool {
	v := r.View()
	isOthers := func(m dag.Member) bool { return !m.Former && !r.IsOwnDevice(m.Device) }
	return v.Keeps(d) && (!r.IsOwnDevice(d) || !slices.ContainsFunc(v.Members, isOthers))
}

// noteConfirmation records a confirmation if the verified run v, which a member has pushed, is this device's last
// Leave entry, or a removal that has made that entry pointless.
func (r *Room) noteConfirmation(from ordering.DeviceKey, v ordering.Verified) {
	e := v.Run().First()
	isRemoval := r.strangers.removes(from, v)
	if e.Kind != ordering.KindLeave && !isRemoval {
		return
	}
	g := r.core.Graph()
	leave, hasLeft := g.Departure(r.device)
	isNewRemoval := isRemoval && !g.HoldsRef(e.Ref())
	if hasLeft && (e.Ref() == leave || isNewRemoval) && r.isWitness(from) {
		r.leaving.confirmed = confirmation{by: from, leave: leave}
	}
	// Members do not tell a former member what they hold. But one that has the Leave entry also has the messages before it.
	holdsLeave := hasLeft && e.Ref() == leave
	isOtherPerson := g.IsMember(from) && !r.IsOwnDevice(from)
	if holdsLeave && isOtherPerson {
		r.holders.raise(from, leave.EntryID)
		r.addDelivered(ordering.Vector{leave.Origin: leave.Seq})
	}
}

// isLeaveConfirmed reports whether a member has confirmed this device's last Leave entry.
func (r *Room) isLeaveConfirmed() bool {
	leave, hasLeft := r.core.Graph().Departure(r.device)
	return hasLeft && r.leaving.confirmed.leave == leave
}

// isVoteIndispensable reports whether this device is a voter, and the voters that remain in the room are no majority.
func (r *Room) isVoteIndispensable() bool {
	order := r.core.Order()
	for _, voters := range [][]ordering.Origin{order.Voters, order.Outgoing} {
		remaining := 0
		for _, voter := range voters {
			if r.core.Graph().Keeps(voter.Device) {
				remaining++
			}
		}
		if slices.Contains(voters, r.self) && 2*remaining <= len(voters) {
			return true
		}
	}
	return false
}

// seatDelay is how long after connecting a device that has left ignores the offer of a seat.
const seatDelay = 8 * time.Second

// avoidsSeatFrom reports whether this device has left, and must not take a seat from d yet. d may be the only voter, and
// have left too. Neither could then hand over without the other. Within seatDelay, one of them gets the other's Leave entry.
func (r *Room) avoidsSeatFrom(d ordering.DeviceKey) bool {
	return r.isUntold() && time.Since(r.Host.Connections.Sharing(r.ID)[d].Since) < seatDelay
}

// isFarewellOver reports whether the members no longer need this device, which has left.
func (r *Room) isFarewellOver() bool {
	g := r.core.Graph()
	if g.MemberCount() == 0 {
		return true
	}
	if !r.isLeaveConfirmed() && !r.isRemoved() {
		return false
	}
	if !r.isRemoved() && r.OwesFiles != nil && r.OwesFiles(r) {
		return false
	}
	// A member shares the room with a former member only as long as that one has a seat.
	_, hasNoSeatThere := r.Host.Connections.Unaware(r.ID)[r.leaving.confirmed.by]
	return hasNoSeatThere || !r.isVoteIndispensable()
}

// checkFarewell ends the search for members once they no longer need this device.
func (r *Room) checkFarewell() {
	if !r.isUntold() || !r.isFarewellOver() {
		return
	}
	r.meta.Reason = ""
	if err := r.saveMeta(); err != nil { // a member confirms the entry again after the next start
		r.Log.Warn("could not store that the members know of the departure", "err", err)
	}
	r.views.publish()
	r.Siblings.MembersChanged()
}

// takesPart reports whether this device exchanges entries with the members: it has joined the room, or must still tell
// them that it has left.
func (r *shared) takesPart() bool { return r.meta.State == string(chat.Joined) || r.isUntold() }
