package node

import (
	"context"
	"crypto/rand"

	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/storage"
)

// An administrator who has not heard that a request was withdrawn may still accept it, after the newcomer has deleted the room.
// Only the newcomer can end that membership without a removal (docs/protocol/members.md#requests).

// leaveWithdrawnRooms looks, in the background, for rooms that the peer d shares with this device although the user has withdrawn
// the request to join them. The node joins each of them only to leave and delete it again.
func (n *Node) leaveWithdrawnRooms(d ordering.DeviceKey, shared []ordering.RoomID) {
	for _, id := range shared {
		if n.rooms.Room(id) != nil {
			continue
		}
		n.host.Go(func(ctx context.Context) {
			if err := n.leaveIfWithdrawn(ctx, d, id); err != nil && ctx.Err() == nil {
				n.host.Log.Warn("could not leave a room whose request was withdrawn", "err", err)
			}
		})
	}
}

func (n *Node) leaveIfWithdrawn(ctx context.Context, member ordering.DeviceKey, id ordering.RoomID) error {
	withdrawn, err := n.host.Store.Get(ctx, host.SettingWithdrawn+id.String())
	if withdrawn == nil {
		return err
	}
	n.rooms.Entering.Lock()
	defer n.rooms.Entering.Unlock()
	hasJoinedElsewhere := n.devices.Book()[people.ChoiceOf(people.ChoiceRoom, id)].Value == people.Chosen
	if n.rooms.Room(id) != nil || hasJoinedElsewhere {
		return nil
	}
	l := invite.Link{Room: id, Name: naming.OfRoom("", id), Peers: []invite.Peer{{Device: member}}}
	rand.Read(l.Secret[:]) // a member is accepted with any secret
	meta := replica.Unjoined(l, ordering.Lamport)
	w := &storage.Write{Room: id, Meta: &meta}
	replica.LeaveOnArrival(w)
	if _, err := n.open(ctx, w); err != nil {
		return err
	}
	return n.rooms.Room(id).PostponeDeletion(ctx, n.host.Now().Add(maxPostponement))
}
