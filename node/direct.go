package node

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/people"
	"tertulia/node/internal/registry"
	"tertulia/ordering"
)

// OpenDirect returns the direct conversation between the local user username and person, creating it if
// needed. person is looked up in room, or in all rooms if room is "". If person is "", it returns the user's
// notes room.
func (n *Node) OpenDirect(ctx context.Context, room, username, person string) (chat.Room, error) {
	n.rooms.Entering.Lock()
	defer n.rooms.Entering.Unlock()
	if err := n.mayEnter(); err != nil {
		return chat.Room{}, err
	}
	name, err := n.directs.Asker(ctx, username)
	if err != nil {
		return chat.Room{}, err
	}
	var other registry.Contact
	if person != "" {
		other, err = n.rooms.ContactCalled(ctx, room, person)
		if err != nil {
			return chat.Room{}, err
		}
	}
	key, err := n.people.ClientKey(ctx, name)
	if err != nil {
		return chat.Room{}, err
	}
	own := people.PersonKey(key)
	if person == "" || other.Key == own {
		other = registry.Contact{Key: own, Name: chat.NotesName}
	}
	if r := n.directs.Between(own, other.Key); r != nil {
		return n.history.RoomOf(ctx, r)
	}
	if other.Key != own {
		if err := n.directs.Prepare(ctx, name, other); err != nil {
			return chat.Room{}, err
		}
	}
	return n.createFromGenesis(ctx, ordering.Genesis{
		Name: other.Name,
		Mode: ordering.Lamport,
		Pair: ordering.Pair{From: own, To: other.Key},
	})
}

// AnswerRequest accepts a request for a direct conversation, or refuses it and leaves the room. After a
// refusal, that person's requests are ignored for a week.
func (n *Node) AnswerRequest(ctx context.Context, ref string, accept bool) error {
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return err
	}
	v := r.View()
	own, ok := n.people.ProfileOf(v.Pair.Own)
	refusesTooLate := v.Pair.Agreed && !accept
	switch {
	case !ok || v.Pair.Kind != chat.Direct || refusesTooLate:
		return chat.Errorf(chat.CodeNotFound, "%s is not a pending chat request.", v.Meta.Name).
			WithHint("`tertulia rooms` shows the pending requests.")
	case v.Pair.Agreed:
		return nil
	case accept:
		if err := n.devices.Accepted(ctx, r.ID, v.Pair.Other); err != nil {
			return err
		}
		id := r.JoinedID(ctx, own.Name)
		joined := r.StampedEntry(own.Key, ordering.LineJoined, id, ordering.Payload{Name: own.Name})
		return r.WriteAndWait(ctx, joined)
	}
	until, err := n.directs.Refuse(ctx, v.Pair.Other)
	if err != nil {
		return err
	}
	if err := n.devices.Refused(ctx, v.Pair.Other, until); err != nil {
		return err
	}
	return n.LeaveRoom(ctx, r.ID.String())
}
