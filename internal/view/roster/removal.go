package roster

import (
	"context"
	"slices"

	"tertulia/chat"
)

// StatusSource is the part of a node that RemovalStopsOrder needs.
type StatusSource interface {
	Status(ctx context.Context) (chat.Status, error)
}

// RemovalStopsOrder reports whether the voters of a room have no majority without the absent devices of a person. peer is
// the ID of any of that person's devices. An absent device can hand over its vote only when it is online again. After an
// error, RemovalStopsOrder reports false.
func RemovalStopsOrder(ctx context.Context, node StatusSource, room string, members []chat.Member, peer string) bool {
	status, _ := node.Status(ctx)
	i := slices.IndexFunc(status.Rooms, func(r chat.RoomStatus) bool { return r.ID == room })
	if i < 0 {
		return false
	}
	voters := status.Rooms[i].Voters
	firstDevice := peer
	for _, m := range members {
		if m.PeerID == peer && m.LinkedTo != "" {
			firstDevice = m.LinkedTo
		}
	}
	lost := 0
	for _, m := range members {
		isRemoved := m.PeerID == firstDevice || m.LinkedTo == firstDevice
		if isRemoved && m.State != chat.PeerConnected && slices.Contains(voters, m.Name) {
			lost++
		}
	}
	return lost > 0 && 2*lost >= len(voters)
}

// RequestsEndedByRemoval returns the names of the newcomers whose requests end if a member is removed, because that revokes
// their invites. Phone users need no invite.
func RequestsEndedByRemoval(r *chat.Room) (names []string) {
	for _, newcomer := range r.Newcomers {
		if !newcomer.Phone {
			names = append(names, newcomer.Name)
		}
	}
	return names
}
