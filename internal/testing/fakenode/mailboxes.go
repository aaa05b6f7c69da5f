package fakenode

import (
	"context"
	"fmt"
	"slices"

	"tertulia/chat"
	"tertulia/node/invite"
)

// MailboxLink returns a link to a mailbox named "attic".
func MailboxLink() string { return invite.Mailbox{Username: "attic", Secret: "secret"}.String() }

// changeBoxes records a call and applies change to the mailboxes of a room, or to the user's own mailboxes if
// room is "".
func (n *Node) changeBoxes(call, room string, change func([]chat.Mailbox) []chat.Mailbox) error {
	return n.Do(call, func() {
		if room == "" {
			n.Boxes = change(slices.Clone(n.Boxes))
			return
		}
		n.ChangeRoom(room, func(r *chat.Room) { r.Mailboxes = change(slices.Clone(r.Mailboxes)) })
	})
}

// checkOutdated returns a conflict error if n.Outdated is set and settle is requested without force.
func (n *Node) checkOutdated(settle, force bool) error {
	n.Mu.Lock()
	defer n.Mu.Unlock()
	needsForce := settle && n.Outdated != ""
	if needsForce && !force {
		return chat.Errorf(chat.CodeConflict, "%s must update first.", n.Outdated)
	}
	return nil
}

// AddMailbox implements chat.Mailboxes.
func (n *Node) AddMailbox(_ context.Context, o chat.MailboxOptions) (chat.Mailbox, error) {
	b := chat.Mailbox{Name: "attic", PeerID: "peer-attic", Online: true, Settles: o.Settle, Votes: o.Settle}
	if err := n.checkOutdated(o.Settle, o.Force); err != nil {
		return b, err
	}
	call := fmt.Sprintf("mailbox add %q %t", o.Room, o.Settle)
	return b, n.changeBoxes(call, o.Room, func(all []chat.Mailbox) []chat.Mailbox {
		return append(all, b)
	})
}

// Mailboxes implements chat.Mailboxes.
func (n *Node) Mailboxes(ctx context.Context, room string) ([]chat.Mailbox, error) {
	if room != "" {
		r, err := n.Room(ctx, room)
		return r.Mailboxes, err
	}
	n.Mu.Lock()
	defer n.Mu.Unlock()
	return n.Boxes, nil
}

// RemoveMailbox implements chat.Mailboxes.
func (n *Node) RemoveMailbox(_ context.Context, room, mailbox string) error {
	call := fmt.Sprintf("mailbox remove %q %s", room, mailbox)
	return n.changeBoxes(call, room, func(all []chat.Mailbox) []chat.Mailbox {
		return slices.DeleteFunc(all, func(b chat.Mailbox) bool { return b.PeerID == mailbox })
	})
}

// Settle implements chat.Mailboxes.
func (n *Node) Settle(_ context.Context, o chat.SettleOptions) error {
	if err := n.checkOutdated(o.On, o.Force); err != nil {
		return err
	}
	call := fmt.Sprintf("mailbox settle %q %s %t", o.Room, o.Who, o.On)
	return n.changeBoxes(call, o.Room, func(all []chat.Mailbox) []chat.Mailbox {
		for i := range all {
			if all[i].PeerID == o.Who {
				all[i].Settles = o.On
				all[i].Votes = o.On
			}
		}
		return all
	})
}
