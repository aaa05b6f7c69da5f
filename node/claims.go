package node

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

var _ chat.Claims = (*Node)(nil)

// PhoneCalled returns the phone user who holds name, or a name that looks like it, in a room. It reports false if
// there is none.
func (n *Node) PhoneCalled(ctx context.Context, roomID, name string) (chat.Person, bool) {
	return n.phones.Called(ctx, roomID, name)
}

// IsMerged reports whether an administrator has merged the browser of pass into another person. Such a browser must
// call Claim instead of Visit.
func (n *Node) IsMerged(ctx context.Context, roomID string, pass chat.Pass) bool {
	return n.phones.IsMerged(ctx, roomID, pass)
}

// Claim blocks until the browser of pass may continue as the phone user called pass.Name, or as the person that it was
// merged into. It calls waiting with each new status. The caller must have checked pass with Door.
func (n *Node) Claim(
	ctx context.Context,
	roomID string,
	pass chat.Pass,
	waiting func(chat.ClaimStatus),
) (chat.PhoneIdentity, error) {
	return n.phones.Claim(ctx, roomID, pass, waiting)
}

// ConfirmBrowser lets the browser that shows number continue as the calling phone user, with the read mark read. It
// returns once the room's line is durable.
func (n *Node) ConfirmBrowser(ctx context.Context, number, read string) error {
	return n.phones.ConfirmBrowser(ctx, number, read)
}

// ConfirmClaim implements chat.Claims.
func (n *Node) ConfirmClaim(ctx context.Context, room, person, number string) error {
	return n.phones.ConfirmClaim(ctx, room, person, number)
}

// RefuseClaim implements chat.Claims.
func (n *Node) RefuseClaim(ctx context.Context, room, person string) error {
	return n.phones.RefuseClaim(ctx, room, person)
}

// MergePeople implements chat.Claims. If this node stores the key of person, their votes have moved when it returns.
func (n *Node) MergePeople(ctx context.Context, room, person, into string) error {
	var merged *replica.Room
	err := n.phones.Merge(ctx, room, person, into, func(r *replica.Room, person, into ordering.PersonKey) error {
		merged = r
		return n.cards.CheckMerge(ctx, r, person, into)
	})
	if err != nil {
		return err
	}
	return n.cards.MoveMergedVotes(ctx, merged)
}

// SignOut implements chat.SignOuts.
func (n *Node) SignOut(ctx context.Context, room, person, number string) error {
	return n.phones.SignOut(ctx, room, person, number)
}

// SimilarPhoneUser returns the one phone user whom a new browser may mean by pass.Name, although the name is free.
func (n *Node) SimilarPhoneUser(ctx context.Context, roomID string, pass chat.Pass) (chat.Person, bool) {
	return n.phones.Similar(ctx, roomID, pass)
}
