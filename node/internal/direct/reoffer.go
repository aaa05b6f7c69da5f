package direct

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
)

// A device that is restored from a backup lacks the conversations that began later, and nobody can invite it to them.
// So the other person's node sends it the genesis entry again. It does the same for a device that was off when the
// conversation began, because a person's devices may not meet for weeks.

// How long a connected device must lack a room before it is offered the room.
const (
	lostRoomDelay      = 10 * time.Second // a member's list of rooms may just be late
	missedRequestDelay = 2 * time.Second  // a letter in a shared group may say that the person has left
)

// reoffers returns the deliveries to connected devices of the other person that lack the room r, or are not its members.
func (ds *Conversations) reoffers(r *replica.Room) (due []delivery) {
	v := r.View()
	if v.Pair.Kind != chat.Direct || !v.Inside() || v.Pair.Blocked || v.Pair.SaidLeft == roomview.DepartureLeft {
		return nil
	}
	for d, p := range ds.host.Connections.Where(func(p host.Peer) bool { return p.Rooms != nil }) {
		// The peer is a member without the room: it was restored from an older backup, or admitted while it was off.
		hasLostRoom := !p.Rooms[r.ID] && slices.Contains(v.MembersOf(v.Pair.Other), d)
		// The peer is no member here: it has missed the request, or the device that admitted it was removed.
		isOutside := !v.Member[d] && v.Authors.Joined(v.Pair.Other) && ds.Expects(r, d)
		switch {
		case hasLostRoom:
			due = append(due, delivery{room: r, device: d, session: p.Session, shared: len(p.Rooms), delay: lostRoomDelay})
		case isOutside:
			due = append(due, delivery{room: r, device: d, session: p.Session, shared: len(p.Rooms), delay: missedRequestDelay})
		}
	}
	return due
}

// introductionTime is how long a new connection gets for the introductions, after which a peer shares a room or never will.
const introductionTime = 5 * time.Second

// takeAgain handles the offer of a room that this device has already, and reports whether the offer needs no repeating. If the
// offering device, which l names, does not accept this one, this device asks it for a new admission. The old one may be by a device
// that was removed, and nobody can invite to a direct conversation.
func (ds *Conversations) takeAgain(ctx context.Context, r *replica.Room, l invite.Link) bool {
	v, offerer := r.View(), l.Peers[0].Device
	_, isUnaware := ds.host.Connections.Unaware(r.ID)[offerer]
	switch {
	case !isUnaware || !v.Inside() || v.Pair.Blocked || ds.UsesMailbox(offerer):
		return true
	case !v.Unaccepted() && ds.host.Connections.Age(offerer) < introductionTime:
		return false
	}
	return r.JoinWith(ctx, l) == nil
}

// offerInstead handles a request for a new direct room between two people who have one already. It sends the requester
// the genesis entry of the existing room, to which the requester then moves its messages. It reports whether the request
// must be refused: the requester has taken the existing room or has not answered, or the existing room is itself a
// request that awaits the user's answer.
func (ds *Conversations) offerInstead(
	ctx context.Context,
	requester ordering.DeviceKey,
	pair ordering.Pair,
	requested ordering.RoomID,
) bool {
	current := ds.Between(pair.To, pair.From)
	if current == nil || ds.rooms.Room(requested) != nil {
		return false
	}
	v := current.View()
	mayJoin := v.Member[requester] || ds.Expects(current, requester)
	isUnanswered := v.Inside() && !v.Pair.Began && !v.Authors.Joined(v.Pair.Own)
	if isUnanswered && !mayJoin { // the requester is offered the room once the user has accepted
		return true
	}
	if !v.Inside() || !ds.delivered(v) || !mayJoin {
		return false
	}
	taken, err := ds.offer(ctx, current, requester)
	return taken || err != nil // after an error, the requester asks again
}

// takeBack starts joining a room that this device or a linked one created, if it comes from the person who was asked.
func (ds *Conversations) takeBack(
	ctx context.Context,
	from ordering.DeviceKey,
	genesis ordering.Run,
	g ordering.Genesis,
	l invite.Link,
) bool {
	// A removal from a group does not end a conversation that the local person has asked for.
	l.Name = ds.rooms.LastDevicesOf(g.Pair.To)[from]
	if maker := genesis.Origin().Device; l.Name == "" && (maker == ds.host.Device || ds.people.Linked.Has(maker)) {
		l.Name = ds.rooms.NameOnDevice(from, g.Pair.To)
	}
	if l.Name == "" {
		return false
	}
	if creator := genesis.Origin(); creator.Device == ds.host.Device && ds.rooms.Room(l.Room) == nil {
		// The instance that created the room is gone, but is usually its only voter. Let the new instance inherit (P14).
		if err := ds.host.Store.Put(ctx, host.SettingHeirOf+l.Room.String(), creator.Instance[:]); err != nil {
			return false
		}
	}
	return ds.takeOwn(ctx, genesis, g, l)
}
