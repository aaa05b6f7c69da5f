package client

import (
	"context"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

var _ chat.Claims = (*Client)(nil)

// ConfirmClaim lets the browser that shows number continue as the phone user person.
func (c *Client) ConfirmClaim(ctx context.Context, room, person, number string) error {
	_, err := call(ctx, c.claims.ConfirmClaim, &pb.ConfirmClaimRequest{Room: room, Person: person, Number: number})
	return orNoClaims(err)
}

// RefuseClaim refuses all browsers that currently ask to continue as the phone user person.
func (c *Client) RefuseClaim(ctx context.Context, room, person string) error {
	_, err := call(ctx, c.claims.RefuseClaim, &pb.RefuseClaimRequest{Room: room, Person: person})
	return orNoClaims(err)
}

// MergePeople retires the phone user person in favour of into.
func (c *Client) MergePeople(ctx context.Context, room, person, into string) error {
	_, err := call(ctx, c.claims.MergePeople, &pb.MergePeopleRequest{Room: room, Person: person, Into: into})
	return orNoClaims(err)
}

// SignOut signs out all browsers of the phone user person. If number is not "", it confirms the browser that shows it.
func (c *Client) SignOut(ctx context.Context, room, person, number string) error {
	_, err := call(ctx, c.signOuts.SignOut, &pb.SignOutRequest{Room: room, Person: person, Number: number})
	if connect.CodeOf(err) == connect.CodeUnimplemented {
		return schema.ErrNoSignOuts
	}
	return err
}

// orNoClaims returns schema.ErrNoClaims if the node is too old to implement the call, and err otherwise.
func orNoClaims(err error) error {
	if connect.CodeOf(err) == connect.CodeUnimplemented {
		return schema.ErrNoClaims
	}
	return err
}
