package node

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// Compare returns the verification code for the local user username and another person in the room, given by
// name or id.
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
		return chat.Comparison{}, chat.Errorf(chat.CodeInvalid, "%s is you.", name).WithHint(
			"Specify a different person.")
	}
	select { // computing a code is expensive, so allow one at a time
	case n.comparing <- struct{}{}:
		defer func() { <-n.comparing }()
	case <-ctx.Done():
		return chat.Comparison{}, ctx.Err()
	}
	c := chat.Comparison{Person: r.View().PersonOf(other, name), Code: people.CodeOf(own, other)}
	c.Person.Verified = n.people.IsVerified(ctx, other)
	return c, nil
}

// SetVerified marks a person as verified after the codes matched, or clears the mark. Other members cannot
// see the mark.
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
		return chat.Errorf(chat.CodeInvalid, "%s is you.", name).WithHint("Specify a different person.")
	}
	return n.markVerified(ctx, key, verified)
}

// markVerified persists a person's verified mark and refreshes all rooms.
func (n *Node) markVerified(ctx context.Context, key ordering.PersonKey, verified bool) error {
	if err := n.people.Verify(ctx, key, verified); err != nil {
		return err
	}
	return n.rooms.RefreshPeople(ctx)
}

// ownPerson returns a local user's public key. It fails if the user has not joined r.
func (n *Node) ownPerson(ctx context.Context, r *replica.Room, username string) (own ordering.PersonKey, err error) {
	name, err := n.people.Person(ctx, username)
	if err != nil {
		return own, err
	}
	if key, ok := n.people.UsedKey(ctx, name); ok && r.Knows(key) {
		return people.PersonKey(key), nil
	}
	return own, chat.Errorf(chat.CodeNotFound, "%s has not joined %s on this computer.", name, r.View().Meta.Name).
		WithHint("Use --username to specify the name under which you joined.")
}
