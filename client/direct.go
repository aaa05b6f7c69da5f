package client

import (
	"context"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// OpenDirect returns the conversation of username with a person of a room, or of any if room is "", and begins
// it if there is none. Without a person it returns the notes of username.
func (c *Client) OpenDirect(ctx context.Context, room, username, person string) (chat.Room, error) {
	resp, err := call(ctx, c.service.OpenDirect, &pb.OpenDirectRequest{Room: room, Username: username, Person: person})
	return schema.ChatRoom(resp.GetRoom()), err
}

// AnswerRequest accepts a direct conversation that somebody asks for, or refuses it.
func (c *Client) AnswerRequest(ctx context.Context, room string, accept bool) error {
	_, err := call(ctx, c.service.AnswerRequest, &pb.AnswerRequestRequest{Room: room, Accept: accept})
	return err
}

// SetBlocked blocks a person of a room, or of any if room is "", or ends that.
func (c *Client) SetBlocked(ctx context.Context, room, person string, blocked bool) error {
	_, err := call(ctx, c.service.SetBlocked, &pb.SetBlockedRequest{Room: room, Person: person, Blocked: blocked})
	return err
}
