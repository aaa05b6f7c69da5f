package apitest

import (
	"cmp"
	"context"
	"slices"

	"tertulia/chat"
)

// Mailboxes is a Node that also has the calls of [chat.Mailboxes] and [chat.MailboxAdmin]. They change nothing.
type Mailboxes struct {
	*Node
	OfRooms  []chat.Mailbox // of every room; AddMailbox returns the first
	Personal []chat.Mailbox
	Links    []chat.MailboxLink // NewMailboxLink returns the first
	Recovery error              // of RecoverRoom
}

// Rooms returns the rooms, each with OfRooms.
func (m Mailboxes) Rooms(ctx context.Context) ([]chat.Room, error) {
	rooms, err := m.Node.Rooms(ctx)
	for i := range rooms {
		rooms[i].Mailboxes = m.OfRooms
	}
	return rooms, err
}

// RecoverRoom notes the call, and returns Recovery.
func (m Mailboxes) RecoverRoom(ctx context.Context, room string) error {
	return cmp.Or(m.Node.RecoverRoom(ctx, room), m.Recovery)
}

// AddMailbox notes the call.
func (m Mailboxes) AddMailbox(_ context.Context, o chat.MailboxOptions) (chat.Mailbox, error) {
	return m.OfRooms[0], m.note("add mailbox %+v", o)
}

// Mailboxes returns OfRooms, or Personal.
func (m Mailboxes) Mailboxes(_ context.Context, room string) ([]chat.Mailbox, error) {
	if room == "" {
		return m.Personal, nil
	}
	return m.OfRooms, nil
}

// RemoveMailbox notes the call, if there is such a mailbox.
func (m Mailboxes) RemoveMailbox(_ context.Context, room, mailbox string) error {
	if !slices.ContainsFunc(slices.Concat(m.OfRooms, m.Personal), func(b chat.Mailbox) bool { return b.Name == mailbox }) {
		return &chat.Error{Code: chat.CodeNotFound, Message: "There is no such mailbox."}
	}
	return m.note("remove mailbox %s of %q", mailbox, room)
}

// Settle notes the call.
func (m Mailboxes) Settle(_ context.Context, o chat.SettleOptions) error {
	return m.note("settle %+v", o)
}

// NewMailboxLink notes the call.
func (m Mailboxes) NewMailboxLink(_ context.Context, label string) (chat.MailboxLink, error) {
	return m.Links[0], m.note("new link %s", label)
}

// MailboxLinks returns Links.
func (m Mailboxes) MailboxLinks(context.Context) ([]chat.MailboxLink, error) { return m.Links, nil }

// RevokeMailboxLink notes the call.
func (m Mailboxes) RevokeMailboxLink(_ context.Context, id string) error {
	return m.note("revoke link %s", id)
}

// SetMailboxLimits notes the call.
func (m Mailboxes) SetMailboxLimits(_ context.Context, room string, l chat.MailboxLimits) error {
	return m.note("limits %q %+v", room, l)
}

// DropKeptRoom notes the call.
func (m Mailboxes) DropKeptRoom(_ context.Context, room string) error { return m.note("drop %s", room) }
