package node

import (
	"context"
	"io"

	"tertulia/chat"
	"tertulia/node/invite"
)

// The calls that one part answers by itself.

// SendAll takes messages for one room, in their order, and tells what became of each. What keeps one of
// them out for a while keeps out all that follow.
func (n *Node) SendAll(ctx context.Context, drafts []chat.Draft) []chat.Outcome {
	return n.sender.SendAll(ctx, drafts)
}

// AddFile keeps a file, and returns what a chat.Draft names it by. Photos lose what they tell of their author,
// unless o says otherwise.
func (n *Node) AddFile(ctx context.Context, name string, r io.Reader, o chat.FileOptions) (string, error) {
	return n.cache.AddFile(ctx, name, r, o)
}

// SetFileLimits says when files are cleared from now on, and clears those that are over the limits.
func (n *Node) SetFileLimits(ctx context.Context, l chat.FileLimits) (chat.Cleared, error) {
	return n.cache.SetFileLimits(ctx, l)
}

// Space says what takes the disk. It lists the rooms that this node has left, too.
func (n *Node) Space(ctx context.Context) (chat.Space, error) {
	var kept []chat.KeptRoom
	if n.owner(ctx) == nil {
		kept = n.mailbox.Status().Rooms
	}
	return n.cache.Space(ctx, kept)
}

// Page returns messages of a room in predicted order.
func (n *Node) Page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	return n.history.Page(ctx, q)
}

// Since returns messages stored after an arrival, in the order of storing.
func (n *Node) Since(ctx context.Context, ref string, arrival uint64, limit int) ([]chat.Message, error) {
	return n.history.Since(ctx, ref, arrival, limit)
}

// Finals returns the final messages after an index, in the order of their
// indexes.
func (n *Node) Finals(ctx context.Context, ref string, after uint64, limit int) ([]chat.Message, error) {
	return n.history.Finals(ctx, ref, after, limit)
}

// Search returns the messages that a query asks for, the newest first. Fewer than its limit are all that there are.
func (n *Node) Search(ctx context.Context, q chat.SearchQuery) ([]chat.Message, error) {
	return n.history.Search(ctx, q)
}

// Pins returns the pinned messages of a room, oldest first. Members that were apart may have pinned more than
// chat.MaxPins; then these are the last pinned.
func (n *Node) Pins(ctx context.Context, ref string) ([]chat.Message, error) {
	return n.history.Pins(ctx, ref)
}

// Rooms lists the rooms, as chat.ByNewest orders them.
func (n *Node) Rooms(ctx context.Context) ([]chat.Room, error) {
	return n.history.Rooms(ctx)
}

// Confirmations tells who has read a message or, without an id, each of the newest
// final messages of a person of this node, oldest first.
func (n *Node) Confirmations(ctx context.Context, ref, username, id string) ([]chat.Confirmation, error) {
	return n.history.Confirmations(ctx, ref, username, id)
}

// Hide deletes messages for the people of this node alone. Finals and Since still have their places.
func (n *Node) Hide(ctx context.Context, ref string, ids []string) error {
	return n.history.Hide(ctx, ref, ids)
}

// Portrait returns a profile picture that View lists, by the id of its person.
func (n *Node) Portrait(ctx context.Context, person string) ([]byte, error) {
	return n.history.Portrait(ctx, person)
}

// Status tells how the node is.
func (n *Node) Status(ctx context.Context) (chat.Status, error) {
	s, err := n.reporter.Status(ctx)
	if err == nil && n.owner(ctx) == nil {
		s.Mailbox = n.mailbox.Status()
		s.Warnings = append(s.Warnings, n.mailbox.Warnings()...)
		err = n.desk.Count(ctx, s.Mailbox.Rooms)
	}
	return s, err
}

// Changes returns a channel with one place, for what reads otherwise since the reader took
// something from there. It is closed when ctx or the node ends.
func (n *Node) Changes(ctx context.Context) <-chan chat.Changes {
	return n.host.Changes(ctx)
}

// Events returns what happens at this node from now on. A reader more than
// eventsKept behind loses the oldest. It is closed when ctx or the node ends.
func (n *Node) Events(ctx context.Context) <-chan chat.Event {
	return n.host.Events(ctx)
}

// Grants lists the grants of a kind that are valid now, by the name of their person.
func (n *Node) Grants(ctx context.Context, kind chat.GrantKind) ([]chat.Grant, error) {
	return n.grants.Grants(ctx, kind)
}

// RevokeGrant ends a grant, and with it the connections that it opened.
func (n *Node) RevokeGrant(ctx context.Context, id string) error {
	return n.grants.RevokeGrant(ctx, id)
}

// UseGrant returns the grant that a secret opens. What it allowed must stop when the
// context ended does: then the grant is revoked, or its time is over.
func (n *Node) UseGrant(ctx context.Context, kind chat.GrantKind, secret string) (granted chat.Grant, ended context.Context, err error) {
	return n.grants.UseGrant(ctx, kind, secret)
}

// Export calls each for every final message of a room, in its order, with an object as
// package archive describes it, until each returns an error. If tentative is set, those that are
// not final follow, in the order that they would get now.
func (n *Node) Export(ctx context.Context, ref string, tentative bool, each func(object []byte) error) error {
	return n.archives.Export(ctx, ref, tentative, each)
}

// Devices lists the devices of this node's person, the first one first.
func (n *Node) Devices(ctx context.Context) ([]chat.Device, error) {
	return n.devices.Devices(ctx)
}

// LinkCode returns a code by which one new device becomes the person's, for chat.LinkCodeLife. It ends the code
// before. Where no name was chosen for the node, that is username from now on, or the only one that writes here.
func (n *Node) LinkCode(ctx context.Context, username string) (string, error) {
	return n.devices.LinkCode(ctx, username)
}

// LinkDevice makes this device one of the person who made a link code. The person's rooms come afterwards.
// A device that is in a room is refused: a stranger's code would give the stranger that room.
func (n *Node) LinkDevice(ctx context.Context, text string) error {
	code, err := invite.ParseDevice(text)
	if err != nil {
		return err
	}
	if err := n.mayEnter(); err != nil {
		return err
	}
	return n.devices.LinkDevice(ctx, code)
}

// RemoveDevice removes another device of the person, by its name or peer id, from the person's devices and rooms.
func (n *Node) RemoveDevice(ctx context.Context, device string) error {
	return n.devices.RemoveDevice(ctx, device)
}
