package node

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/host"
	"tertulia/ordering"
)

// Send posts a message. It returns once the message is persisted locally, and waits for no peer unless
// d.UntilFinal is set.
func (n *Node) Send(ctx context.Context, d chat.Draft) (chat.Sent, error) {
	o := n.SendAll(ctx, []chat.Draft{d})[0]
	return o.Sent, o.Err
}

// JoinUser writes a local user's "joined" line, unless the user has joined before. If the device is still
// joining the room, its join requests carry the user's name, and the line is written after admission.
func (n *Node) JoinUser(ctx context.Context, room, username string) error {
	return n.announce(ctx, room, username, ordering.LineJoined)
}

// LeaveUser writes a local user's "left" line. The device stays a member.
func (n *Node) LeaveUser(ctx context.Context, room, username string) error {
	return n.announce(ctx, room, username, ordering.LineLeft)
}

func (n *Node) announce(ctx context.Context, ref, username string, kind ordering.Kind) error {
	r, err := n.rooms.Find(ctx, ref)
	if err != nil {
		return err
	}
	// In these cases, opening or closing the room is not announced.
	if r.IsArchive() || host.PhoneOf(ctx) != nil || r.View().Private() {
		return nil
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
	id := clientid.Left.ID("")
	if kind == ordering.LineJoined {
		if r.Knows(key) {
			return nil
		}
		id = r.JoinedID(ctx, name)
	}
	return r.WriteAndWait(ctx, r.StampedEntry(key, kind, id, ordering.Payload{Name: name}))
}
