package node

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// Compare returns the code of two people of a room: username, who uses this node, and person,
// as personCalled finds it.
func (n *Node) Compare(ctx context.Context, room, username, person string) (chat.Comparison, error) {
	r, err := n.rooms.FindOpen(ctx, room)
	if err != nil {
		return chat.Comparison{}, err
	}
	own, err := n.ownPerson(ctx, r, username)
	if err != nil {
		return chat.Comparison{}, err
	}
	other, name, err := r.View().PersonCalled(person)
	if err != nil {
		return chat.Comparison{}, err
	}
	if other == own {
		return chat.Comparison{}, chat.Errorf(chat.CodeInvalid, "%s is you.", name).WithHint("Name somebody else.")
	}
	select { // one at a time, whoever asks
	case n.comparing <- struct{}{}:
		defer func() { <-n.comparing }()
	case <-ctx.Done():
		return chat.Comparison{}, ctx.Err()
	}
	c := chat.Comparison{Person: r.View().PersonOf(other, name), Code: people.CodeOf(own, other)}
	c.Person.Verified = n.people.IsVerified(ctx, other)
	return c, nil
}

// SetVerified notes at this node alone that the codes of a person were compared and match,
// or takes that back.
func (n *Node) SetVerified(ctx context.Context, room, person string, verified bool) error {
	r, err := n.rooms.FindOpen(ctx, room)
	if err != nil {
		return err
	}
	key, name, err := r.View().PersonCalled(person)
	if err != nil {
		return err
	}
	if own, err := n.ownPerson(ctx, r, ""); verified && err == nil && own == key {
		return chat.Errorf(chat.CodeInvalid, "%s is you.", name).WithHint("Name somebody else.")
	}
	return n.markVerified(ctx, key, verified)
}

// markVerified keeps whether a person is verified, and has all rooms show it.
func (n *Node) markVerified(ctx context.Context, key ordering.PersonKey, verified bool) error {
	if err := n.people.Verify(ctx, key, verified); err != nil {
		return err
	}
	return n.rooms.ShowPeopleAnew(ctx)
}

// ownPerson returns the key by which others know a person of this node in a room.
func (n *Node) ownPerson(ctx context.Context, r *replica.Room, username string) (own ordering.PersonKey, err error) {
	name, err := n.people.Person(ctx, username)
	if err != nil {
		return own, err
	}
	if key, ok := n.people.UsedKey(ctx, name); ok && r.Knows(key) {
		return people.PersonKey(key), nil
	}
	return own, chat.Errorf(chat.CodeNotFound, "%s has not joined %s here.", name, r.View().Meta.Name).
		WithHint("Use the name under which you write, with --username.")
}
