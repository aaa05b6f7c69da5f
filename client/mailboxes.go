package client

import (
	"context"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

var (
	_ chat.Mailboxes    = (*Client)(nil)
	_ chat.MailboxAdmin = (*Client)(nil)
)

// AddMailbox implements [chat.Mailboxes].
func (c *Client) AddMailbox(ctx context.Context, o chat.MailboxOptions) (chat.Mailbox, error) {
	resp, err := call(ctx, c.mailboxes.AddMailbox, &pb.AddMailboxRequest{
		Link:   o.Link,
		Room:   o.Room,
		Settle: o.Settle,
		Force:  o.Force,
	})
	return schema.ChatMailbox(resp.GetMailbox()), orNoMailboxes(err)
}

// Mailboxes implements [chat.Mailboxes].
func (c *Client) Mailboxes(ctx context.Context, room string) ([]chat.Mailbox, error) {
	resp, err := call(ctx, c.mailboxes.ListMailboxes, &pb.ListMailboxesRequest{Room: room})
	return schema.ChatMailboxes(resp.GetMailboxes()), orNoMailboxes(err)
}

// RemoveMailbox implements [chat.Mailboxes].
func (c *Client) RemoveMailbox(ctx context.Context, room, mailbox string) error {
	_, err := call(ctx, c.mailboxes.RemoveMailbox, &pb.RemoveMailboxRequest{Room: room, Mailbox: mailbox})
	return orNoMailboxes(err)
}

// Settle implements [chat.Mailboxes].
func (c *Client) Settle(ctx context.Context, o chat.SettleOptions) error {
	_, err := call(ctx, c.mailboxes.Settle, &pb.SettleRequest{Room: o.Room, Who: o.Who, On: o.On, Force: o.Force})
	return orNoMailboxes(err)
}

// NewMailboxLink implements [chat.MailboxAdmin].
func (c *Client) NewMailboxLink(ctx context.Context, label string) (chat.MailboxLink, error) {
	resp, err := call(ctx, c.mailboxAdmin.NewMailboxLink, &pb.NewMailboxLinkRequest{Label: label})
	return schema.ChatMailboxLink(resp.GetLink()), orNoMailboxes(err)
}

// MailboxLinks implements [chat.MailboxAdmin].
func (c *Client) MailboxLinks(ctx context.Context) ([]chat.MailboxLink, error) {
	resp, err := call(ctx, c.mailboxAdmin.ListMailboxLinks, &pb.ListMailboxLinksRequest{})
	return schema.ChatMailboxLinks(resp.GetLinks()), orNoMailboxes(err)
}

// RevokeMailboxLink implements [chat.MailboxAdmin].
func (c *Client) RevokeMailboxLink(ctx context.Context, id string) error {
	_, err := call(ctx, c.mailboxAdmin.RevokeMailboxLink, &pb.RevokeMailboxLinkRequest{Id: id})
	return orNoMailboxes(err)
}

// SetMailboxLimits implements [chat.MailboxAdmin].
func (c *Client) SetMailboxLimits(ctx context.Context, room string, l chat.MailboxLimits) error {
	_, err := call(ctx, c.mailboxAdmin.SetMailboxLimits, &pb.SetMailboxLimitsRequest{
		Room:   room,
		Limits: schema.MailboxLimits(l),
	})
	return orNoMailboxes(err)
}

// DropKeptRoom implements [chat.MailboxAdmin].
func (c *Client) DropKeptRoom(ctx context.Context, room string) error {
	_, err := call(ctx, c.mailboxAdmin.DropKeptRoom, &pb.DropKeptRoomRequest{Room: room})
	return orNoMailboxes(err)
}

// orNoMailboxes returns schema.ErrNoMailboxes if the node is too old to implement the call, and err
// otherwise.
func orNoMailboxes(err error) error {
	if connect.CodeOf(err) == connect.CodeUnimplemented {
		return schema.ErrNoMailboxes
	}
	return err
}
