package node

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/ordering"
)

// Room returns a room by name, id or unique prefix of 6 or more characters.
func (n *Node) Room(ctx context.Context, ref string) (chat.Room, error) {
	r, err := n.rooms.Find(ctx, ref)
	if err != nil {
		return chat.Room{}, err
	}
	return n.history.RoomOf(ctx, r)
}

// View returns an overview of the node for front ends: its identity, rooms, peers and warnings.
func (n *Node) View(ctx context.Context) (chat.View, error) {
	rooms, err := n.Rooms(ctx)
	if err != nil {
		return chat.View{}, err
	}
	portraits, err := n.history.Portraits(ctx)
	if g := host.PhoneOf(ctx); g != nil { // omit peers and warnings, which could reveal other rooms
		v := chat.View{
			NodeID:    n.host.NodeID,
			PeerID:    n.host.PeerID(),
			Username:  g.Username,
			Rooms:     rooms,
			Healthy:   !n.host.DiskFails(),
			Portraits: portraits,
		}
		for i := range rooms {
			v.Online = max(0, rooms[i].Online-1)
		}
		return v, err
	}
	return chat.View{
		NodeID:          n.host.NodeID,
		PeerID:          n.host.PeerID(),
		Username:        n.people.Chosen(),
		Rooms:           rooms,
		Peers:           n.reporter.PeerList(),
		Online:          n.reporter.Online(),
		Healthy:         !n.host.DiskFails(),
		Portraits:       portraits,
		Blocked:         n.people.Blocks.List(ctx),
		Warnings:        n.reporter.Causes(ctx),
		Internet:        n.reporter.Internet(ctx),
		SuggestInternet: n.reporter.SuggestsInternet(ctx),
	}, err
}

// Overview returns the part of [Node.View] that says whether the node is healthy and connected. It reads no messages,
// so its rooms have no counts and no last message. It lists no peers, portraits or blocked people.
func (n *Node) Overview(ctx context.Context) (chat.View, error) {
	if !host.IsOwner(ctx) {
		return n.View(ctx)
	}
	return chat.View{
		NodeID:          n.host.NodeID,
		PeerID:          n.host.PeerID(),
		Username:        n.people.Chosen(),
		Rooms:           n.history.RoomsWithoutMessages(ctx),
		Online:          n.reporter.Online(),
		Healthy:         !n.host.DiskFails(),
		Warnings:        n.reporter.Causes(ctx),
		Internet:        n.reporter.Internet(ctx),
		SuggestInternet: n.reporter.SuggestsInternet(ctx),
	}, nil
}

// completeRoom fills in the fields of a room's summary that depend on the whole node. A device that knows of its unlinking
// may write in no room, so a room that lacks the removal is shown as closed too.
func (n *Node) completeRoom(ctx context.Context, id ordering.RoomID, room *chat.Room) {
	n.phones.Complete(ctx, id, room)
	n.completeSuccessor(ctx, id, room)
	n.nameKeepers(id, room)
	if r := n.rooms.Room(id); r != nil && len(room.Forked) > 0 {
		room.Forked = n.reporter.RecentlyForked(ctx, r.View())
	}
	room.VisibleHere = room.Settings.Nearby && room.MayInvite() && n.visibility.IsHere(id)
	seemsOpen := room.State == chat.Joined && room.Waiting.Reason != chat.WaitRemoved
	if seemsOpen && n.devices.Removed() {
		room.Waiting = chat.Waiting{Reason: chat.WaitRemoved, Unlinked: true}
	}
}
