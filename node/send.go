package node

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// Send takes a message. It returns when the message is on this node's disk, and
// waits on nobody else unless the draft says UntilFinal.
func (n *Node) Send(ctx context.Context, d chat.Draft) (chat.Sent, error) {
	o := n.SendAll(ctx, []chat.Draft{d})[0]
	return o.Sent, o.Err
}

// JoinUser writes that a person joined a room, the first time. While this device asks to be let
// in, it says from then on that this person asks, and writes that they joined once they have.
func (n *Node) JoinUser(ctx context.Context, room, username string) error {
	return n.announce(ctx, room, username, ordering.LineJoined, replica.JoinedID(ctx))
}

// LeaveUser writes that a person left a room. The device stays a member.
func (n *Node) LeaveUser(ctx context.Context, room, username string) error {
	return n.announce(ctx, room, username, ordering.LineLeft, entrytext.ClientLeft)
}

func (n *Node) announce(ctx context.Context, ref, username string, kind ordering.Kind, id string) error {
	r, err := n.rooms.Find(ctx, ref)
	if err != nil || r.IsArchive() || host.PhoneOf(ctx) != nil || r.View().Private() { // people may read there, and nobody hears of it
		return err
	}
	name, err := n.people.Author(ctx, username)
	if err != nil {
		return err
	}
	key, err := n.people.ClientKey(ctx, name)
	if err != nil {
		return err
	}
	if g := chat.GuestOf(ctx); kind == ordering.LineJoined && (g == nil || g.Owner) {
		noted, err := r.NoteAsker(ctx, name, key)
		if err != nil || noted {
			return err
		}
	}
	if kind == ordering.LineJoined && r.Knows(key) {
		return nil
	}
	return r.SayAndWait(ctx, r.Person(key, kind, id, ordering.Payload{Name: name}))
}
