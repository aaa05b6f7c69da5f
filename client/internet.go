package client

import (
	"context"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

var _ chat.Internet = (*Client)(nil)

// SetInternet turns the search for members in other networks on or off, at once and for later starts.
func (c *Client) SetInternet(ctx context.Context, on bool) error {
	_, err := call(ctx, c.internet.SetInternet, &pb.SetInternetRequest{On: on})
	return orTooOld(err, schema.ErrNoInternet)
}

// LinkReach reports from where an invite or a device link code of the node works.
func (c *Client) LinkReach(ctx context.Context, link string) (chat.LinkReach, error) {
	reply, err := call(ctx, c.internet.LinkReach, &pb.LinkReachRequest{Link: link})
	reach := chat.LinkReach{
		Scope:     chat.LinkScope(reply.GetScope()),
		Internet:  chat.InternetState(reply.GetInternet()),
		ViaKeeper: reply.GetViaKeeper(),
	}
	return reach, orTooOld(err, schema.ErrNoInternet)
}
