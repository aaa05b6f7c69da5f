package client

import (
	"context"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// OpenDirect returns the direct conversation between username and person, creating it if needed. The person
// is looked up in room, or in all rooms if room is "". If person is "", it returns username's notes to self.
func (c *Client) OpenDirect(ctx context.Context, room, username, person string) (chat.Room, error) {
	resp, err := call(ctx, c.service.OpenDirect, &pb.OpenDirectRequest{Room: room, Username: username, Person: person})
	return schema.ChatRoom(resp.GetRoom()), err
}

// AnswerRequest accepts or declines a request for a direct conversation.
func (c *Client) AnswerRequest(ctx context.Context, room string, accept bool) error {
	_, err := call(ctx, c.service.AnswerRequest, &pb.AnswerRequestRequest{Room: room, Accept: accept})
	return err
}

// SetBlocked blocks or unblocks a person, who is looked up in room, or in all rooms if room is "".
func (c *Client) SetBlocked(ctx context.Context, room, person string, blocked bool) error {
	_, err := call(ctx, c.service.SetBlocked, &pb.SetBlockedRequest{Room: room, Person: person, Blocked: blocked})
	return err
}
