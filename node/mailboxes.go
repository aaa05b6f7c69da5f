package node

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/mailing"
	"tertulia/node/invite"
	"tertulia/p2p"
)

var _ chat.Mailboxes = (*Node)(nil)

// AddMailbox implements chat.Mailboxes.
func (n *Node) AddMailbox(ctx context.Context, o chat.MailboxOptions) (added chat.Mailbox, err error) {
	l, err := invite.ParseMailbox(o.Link)
	if err != nil {
		return added, err
	}
	r, err := n.rooms.FindOpen(ctx, o.Room)
	if err == nil {
		err = n.mailing.Add(ctx, r, l)
	}
	if err == nil && o.Settle {
		err = n.mailing.Settle(ctx, r, l.Node.Device, true)
	}
	if err != nil {
		return added, err
	}
	all := r.View().Room.Mailboxes
	if i := slices.IndexFunc(all, func(b chat.Mailbox) bool { return b.PeerID == p2p.PeerIDOf(l.Node.Device) }); i >= 0 {
		return all[i], nil
	}
	return added, chat.Errorf(chat.CodeConflict, "%s could not be made a mailbox of %s.", l.Username, r.View().Meta.Name)
}

// Mailboxes implements chat.Mailboxes.
func (n *Node) Mailboxes(ctx context.Context, room string) ([]chat.Mailbox, error) {
	r, err := n.rooms.FindOpen(ctx, room)
	if err != nil {
		return nil, err
	}
	return r.View().Room.Mailboxes, nil
}

// RemoveMailbox implements chat.Mailboxes.
func (n *Node) RemoveMailbox(ctx context.Context, room, mailbox string) error {
	r, err := n.rooms.FindOpen(ctx, room)
	if err != nil {
		return err
	}
	d, found := mailing.Find(r, mailbox)
	if !found {
		return chat.Errorf(chat.CodeNotFound, "%s has no mailbox %q.", r.View().Meta.Name, mailbox).WithHint("`tertulia mailbox list` lists them.")
	}
	return n.mailing.Remove(ctx, r, d)
}

// Settle implements chat.Mailboxes.
func (n *Node) Settle(ctx context.Context, o chat.SettleOptions) error {
	r, err := n.rooms.FindOpen(ctx, o.Room)
	if err != nil {
		return err
	}
	d, found := mailing.Find(r, o.Who)
	if !found {
		_, devices, err := n.memberCalled(ctx, r, o.Who, "say who settles its order")
		if err != nil {
			return err
		}
		d = devices[0]
	}
	return n.mailing.Settle(ctx, r, d, o.On)
}
