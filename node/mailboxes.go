package node

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/mailing"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p"
)

var _ chat.Mailboxes = (*Node)(nil)

var errMailboxGuest = chat.Errorf(chat.CodeForbidden, "Only the owner of this node can use its mailboxes.")

// AddMailbox implements chat.Mailboxes.
func (n *Node) AddMailbox(ctx context.Context, o chat.MailboxOptions) (added chat.Mailbox, err error) {
	l, err := invite.ParseMailbox(o.Link)
	if err != nil {
		return added, err
	}
	if !host.IsOwner(ctx) {
		return added, errMailboxGuest
	}
	if o.Room == "" {
		return n.personal.Add(ctx, l, o.Settle, o.Force)
	}
	r, err := n.rooms.FindOpen(ctx, o.Room)
	if err == nil {
		err = n.mailing.Use(ctx, r, l, o.Settle, o.Force)
	}
	if err == nil {
		err = n.personal.Moved(ctx, l.Node)
	}
	if err != nil {
		return added, err
	}
	all := r.View().Room.Mailboxes
	peerID := p2p.PeerIDOf(l.Node.Device)
	if i := slices.IndexFunc(all, func(b chat.Mailbox) bool { return b.PeerID == peerID }); i >= 0 {
		return all[i], nil
	}
	return added, chat.Errorf(chat.CodeConflict, "%s could not be added as a mailbox for %s.",
		l.Username, r.View().Meta.Name)
}

// Mailboxes implements chat.Mailboxes.
func (n *Node) Mailboxes(ctx context.Context, room string) ([]chat.Mailbox, error) {
	if !host.IsOwner(ctx) {
		return nil, errMailboxGuest
	}
	if room == "" {
		return n.personal.List(), nil
	}
	r, err := n.rooms.FindOpen(ctx, room)
	if err != nil {
		return nil, err
	}
	summary := r.View().Room
	n.nameKeepers(r.ID, &summary)
	return summary.Mailboxes, nil
}

// RemoveMailbox implements chat.Mailboxes.
func (n *Node) RemoveMailbox(ctx context.Context, room, mailbox string) error {
	if !host.IsOwner(ctx) {
		return errMailboxGuest
	}
	if room == "" {
		return n.personal.Remove(ctx, mailbox)
	}
	r, err := n.rooms.FindOpen(ctx, room)
	if err != nil {
		return err
	}
	d, found := mailing.Find(r, mailbox)
	if !found {
		return chat.Errorf(chat.CodeNotFound, "%s has no mailbox %q.", r.View().Meta.Name, mailbox).
			WithHint("`tertulia mailbox list` lists the mailboxes.")
	}
	return n.mailing.Remove(ctx, r, d)
}

// Settle implements chat.Mailboxes.
func (n *Node) Settle(ctx context.Context, o chat.SettleOptions) error {
	if !host.IsOwner(ctx) {
		return errMailboxGuest
	}
	if o.Room == "" {
		return n.personal.Settle(ctx, o)
	}
	r, err := n.rooms.FindOpen(ctx, o.Room)
	if err != nil {
		return err
	}
	d, found := mailing.Find(r, o.Who)
	if !found {
		_, devices, err := n.memberCalled(ctx, r, o.Who, "choose who settles its message order")
		if err != nil {
			return err
		}
		d = devices[0]
	}
	if o.On {
		if err := n.mailing.MaySettle(r, d, o.Force); err != nil {
			return err
		}
	}
	return n.mailing.Settle(ctx, r, d, o.On)
}

func (b backend) MailboxFacts() map[ordering.DeviceKey]string { return b.personal.Facts() }

func (b backend) FollowMailbox(ctx context.Context, d ordering.DeviceKey, fact string) error {
	return b.personal.Follow(ctx, d, fact)
}

func (b backend) MailboxSecret(d ordering.DeviceKey) (string, bool) {
	return b.personal.Secret(d), b.personal.Uses(d)
}
