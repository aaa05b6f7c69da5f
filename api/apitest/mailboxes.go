package apitest

import (
	"cmp"
	"context"
	"slices"

	"tertulia/chat"
)

// Mailboxes is a Node that also implements [chat.Mailboxes] and [chat.MailboxAdmin], with stubs that change
// no state.
type Mailboxes struct {
	*Node
	OfRooms  []chat.Mailbox // every room's mailboxes; AddMailbox returns the first
	Personal []chat.Mailbox
	Links    []chat.MailboxLink // NewMailboxLink returns the first
	Recovery error              // returned by RecoverRoom
}

// Rooms returns the rooms, with their Mailboxes set to OfRooms.
func (m Mailboxes) Rooms(ctx context.Context) ([]chat.Room, error) {
	rooms, err := m.Node.Rooms(ctx)
	for i := range rooms {
		rooms[i].Mailboxes = m.OfRooms
	}
	return rooms, err
}

// RecoverRoom records the call, and returns Recovery.
func (m Mailboxes) RecoverRoom(ctx context.Context, room string) error {
	return cmp.Or(m.Node.RecoverRoom(ctx, room), m.Recovery)
}

// AddMailbox records the call.
func (m Mailboxes) AddMailbox(_ context.Context, o chat.MailboxOptions) (chat.Mailbox, error) {
	return m.OfRooms[0], m.note("add mailbox %+v", o)
}

// Mailboxes returns OfRooms, or Personal if room is empty.
func (m Mailboxes) Mailboxes(_ context.Context, room string) ([]chat.Mailbox, error) {
	if room == "" {
		return m.Personal, nil
	}
	return m.OfRooms, nil
}

// RemoveMailbox records the call, if there is such a mailbox.
func (m Mailboxes) RemoveMailbox(_ context.Context, room, mailbox string) error {
	hasName := func(b chat.Mailbox) bool { return b.Name == mailbox }
	if !slices.ContainsFunc(slices.Concat(m.OfRooms, m.Personal), hasName) {
		return &chat.Error{Code: chat.CodeNotFound, Message: "There is no such mailbox."}
	}
	return m.note("remove mailbox %s of %q", mailbox, room)
}

// Settle records the call.
func (m Mailboxes) Settle(_ context.Context, o chat.SettleOptions) error {
	return m.note("settle %+v", o)
}

// NewMailboxLink records the call.
func (m Mailboxes) NewMailboxLink(_ context.Context, label string) (chat.MailboxLink, error) {
	return m.Links[0], m.note("new link %s", label)
}

// MailboxLinks returns Links.
func (m Mailboxes) MailboxLinks(context.Context) ([]chat.MailboxLink, error) { return m.Links, nil }

// RevokeMailboxLink records the call.
func (m Mailboxes) RevokeMailboxLink(_ context.Context, id string) error {
	return m.note("revoke link %s", id)
}

// SetMailboxLimits records the call.
func (m Mailboxes) SetMailboxLimits(_ context.Context, room string, l chat.MailboxLimits) error {
	return m.note("limits %q %+v", room, l)
}

// DropKeptRoom records the call.
func (m Mailboxes) DropKeptRoom(_ context.Context, room string) error { return m.note("drop %s", room) }
