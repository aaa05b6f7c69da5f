package node

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
)

var _ chat.MailboxAdmin = (*Node)(nil)

var errMailbox = chat.Errorf(chat.CodeForbidden, "This node is a mailbox, so it is not a member of any room.").
	WithHint("Start a separate node with a different --data directory and without --mailbox.")

// checkMailbox rejects a configuration that would make a mailbox join or create a room.
func checkMailbox(cfg Config, mailbox bool) error {
	if mailbox && (cfg.Bootstrap || len(cfg.Join) > 0) {
		return errMailbox
	}
	return nil
}

// mayEnter returns an error if this node is a mailbox or relay, which cannot be a member of any room.
func (n *Node) mayEnter() error {
	switch {
	case n.host.Mailbox:
		return errMailbox
	case n.cfg.Relay:
		return errRelay
	}
	return nil
}

// requireMailboxOwner returns an error unless this node is a mailbox and the caller is its owner.
func (n *Node) requireMailboxOwner(ctx context.Context) error {
	switch {
	case !n.host.Mailbox:
		return chat.Errorf(chat.CodeInvalid, "This node is not a mailbox.").
			WithHint("Start a mailbox with --mailbox and its own --data directory.")
	case !host.IsOwner(ctx):
		return chat.Errorf(chat.CodeForbidden, "Only the owner of this mailbox can do that.")
	}
	return nil
}

// MailboxLink returns the oldest link of this mailbox; "" if all were revoked, or the node is no mailbox.
func (n *Node) MailboxLink(ctx context.Context) (string, error) {
	if !n.host.Mailbox {
		return "", nil
	}
	links, err := n.MailboxLinks(ctx)
	if len(links) == 0 {
		return "", err
	}
	return links[0].Link, err
}

// NewMailboxLink implements chat.MailboxAdmin.
func (n *Node) NewMailboxLink(ctx context.Context, label string) (chat.MailboxLink, error) {
	if err := n.requireMailboxOwner(ctx); err != nil {
		return chat.MailboxLink{}, err
	}
	n.host.Net.AwaitPorts(ctx)
	return n.mailbox.NewLink(ctx, label)
}

// MailboxLinks implements chat.MailboxAdmin.
func (n *Node) MailboxLinks(ctx context.Context) ([]chat.MailboxLink, error) {
	if err := n.requireMailboxOwner(ctx); err != nil {
		return nil, err
	}
	n.host.Net.AwaitPorts(ctx)
	return n.mailbox.Links(ctx)
}

// RevokeMailboxLink implements chat.MailboxAdmin.
func (n *Node) RevokeMailboxLink(ctx context.Context, id string) error {
	if err := n.requireMailboxOwner(ctx); err != nil {
		return err
	}
	return n.mailbox.Revoke(ctx, id)
}

// SetMailboxLimits implements chat.MailboxAdmin.
func (n *Node) SetMailboxLimits(ctx context.Context, room string, l chat.MailboxLimits) error {
	if err := n.requireMailboxOwner(ctx); err != nil {
		return err
	}
	return n.mailbox.SetLimits(ctx, room, l)
}

// DropKeptRoom implements chat.MailboxAdmin.
func (n *Node) DropKeptRoom(ctx context.Context, room string) error {
	if err := n.requireMailboxOwner(ctx); err != nil {
		return err
	}
	return n.mailbox.DropRoom(ctx, room)
}

func (b backend) Drop(ctx context.Context, r *replica.Room) error {
	if err := b.endRoom(ctx, r); err != nil {
		return err
	}
	return b.eraser.Erase(b.host.Ctx, r.ID) // finish even if the caller cancels
}
