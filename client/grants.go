package client

import (
	"context"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// Grant gives one person remote access to the node. secret is the credential to pass on: an attach link or a
// token.
func (c *Client) Grant(ctx context.Context, o chat.GrantOptions) (granted chat.Grant, secret string, err error) {
	resp, err := call(ctx, c.service.Grant, &pb.GrantRequest{
		Kind:      string(o.Kind),
		Username:  o.Username,
		Room:      o.Room,
		Owner:     o.Owner,
		ExpiresMs: o.Expires.Milliseconds(),
	})
	return schema.ChatGrant(resp.GetGrant()), resp.GetSecret(), err
}

// Grants returns the grants of a kind that are valid now.
func (c *Client) Grants(ctx context.Context, kind chat.GrantKind) ([]chat.Grant, error) {
	resp, err := call(ctx, c.service.ListGrants, &pb.ListGrantsRequest{Kind: string(kind)})
	return schema.ChatGrants(resp.GetGrants()), err
}

// RevokeGrant revokes a grant and closes the connections that use it.
func (c *Client) RevokeGrant(ctx context.Context, id string) error {
	_, err := call(ctx, c.service.RevokeGrant, &pb.RevokeGrantRequest{Id: id})
	return err
}
