package node

import (
	"context"
	"io"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/node/invite"
)

// This file has the Node methods that delegate to a component.

// SendAll sends drafts to one room in order and returns the outcome of each. A temporary failure of one draft
// also fails all later ones.
func (n *Node) SendAll(ctx context.Context, drafts []chat.Draft) []chat.Outcome {
	if n.devices.Removed() { // the removal may not have reached every room, but their members no longer listen
		return slices.Repeat([]chat.Outcome{{Err: replica.ErrUnlinked}}, len(drafts))
	}
	return n.sender.SendAll(ctx, drafts)
}

// AddFile stores an attachment and returns the id to use in a chat.Draft. Identifying metadata is stripped
// from photos, unless o disables that.
func (n *Node) AddFile(ctx context.Context, name string, r io.Reader, o chat.FileOptions) (string, error) {
	return n.cache.AddFile(ctx, name, r, o)
}

// SetFileLimits sets the limits for stored attachments and deletes those that exceed them.
func (n *Node) SetFileLimits(ctx context.Context, l chat.FileLimits) (chat.Cleared, error) {
	return n.cache.SetFileLimits(ctx, l)
}

// Space reports disk usage, including that of rooms that this node has left.
func (n *Node) Space(ctx context.Context) (chat.Space, error) {
	var kept []chat.KeptRoom
	if n.requireMailboxOwner(ctx) == nil {
		kept = n.mailbox.Status().Rooms
	}
	return n.cache.Space(ctx, kept)
}

// Page returns a page of a room's messages: final ones first, then tentative ones in their predicted order.
func (n *Node) Page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	return n.history.Page(ctx, q)
}

// Since returns the messages with an arrival number above arrival, in the order in which this node stored
// them.
func (n *Node) Since(ctx context.Context, ref string, arrival uint64, limit int) ([]chat.Message, error) {
	return n.history.Since(ctx, ref, arrival, limit)
}

// Finals returns the final messages after an index, in the order of their
// indexes.
func (n *Node) Finals(ctx context.Context, ref string, after uint64, limit int) ([]chat.Message, error) {
	return n.history.Finals(ctx, ref, after, limit)
}

// Search returns the messages that match q, newest first. Fewer results than q's limit means that there are
// no more.
func (n *Node) Search(ctx context.Context, q chat.SearchQuery) ([]chat.Message, error) {
	return n.history.Search(ctx, q)
}

// Pins returns a room's pinned messages, oldest first. If concurrent pins exceeded chat.MaxPins, it returns
// the most recently pinned.
func (n *Node) Pins(ctx context.Context, ref string) ([]chat.Message, error) {
	return n.history.Pins(ctx, ref)
}

// Rooms lists the rooms, as chat.ByNewest orders them.
func (n *Node) Rooms(ctx context.Context) ([]chat.Room, error) {
	return n.history.Rooms(ctx)
}

// Confirmations reports who has read the message id. If id is "", it does so for each of the local user's
// latest messages, oldest first.
func (n *Node) Confirmations(ctx context.Context, ref, username, id string) ([]chat.Confirmation, error) {
	return n.history.Confirmations(ctx, ref, username, id)
}

// Hide deletes messages on this node only. Finals and Since still return placeholders for them.
func (n *Node) Hide(ctx context.Context, ref string, ids []string) error {
	return n.history.Hide(ctx, ref, ids)
}

// Portrait returns the profile picture of the person with the given id. View lists the available pictures.
func (n *Node) Portrait(ctx context.Context, person string) ([]byte, error) {
	return n.history.Portrait(ctx, person)
}

// Status returns the state of the node, its peers and its rooms, with any warnings.
func (n *Node) Status(ctx context.Context) (chat.Status, error) {
	s, err := n.reporter.Status(ctx)
	if err == nil && n.requireMailboxOwner(ctx) == nil {
		s.Mailbox = n.mailbox.Status()
		s.Warnings = append(s.Warnings, n.mailbox.Warnings()...)
		err = n.desk.Count(ctx, s.Mailbox.Rooms)
	}
	return s, err
}

// Changes returns a buffered channel that reports what has changed since the last receive. It is closed when
// ctx is done or the node stops.
func (n *Node) Changes(ctx context.Context) <-chan chat.Changes {
	return n.host.Changes(ctx)
}

// Events returns a channel of the node's future events. A reader that falls more than eventsKept behind loses
// the oldest. The channel is closed when ctx is done or the node stops.
func (n *Node) Events(ctx context.Context) <-chan chat.Event {
	return n.host.Events(ctx)
}

// Grants returns the valid access grants of a kind, sorted by username.
func (n *Node) Grants(ctx context.Context, kind chat.GrantKind) ([]chat.Grant, error) {
	grants, err := n.grants.Grants(ctx, kind)
	for i := range grants {
		n.followGrant(&grants[i])
	}
	return grants, err
}

// RevokeGrant revokes an access grant and closes the connections that use it.
func (n *Node) RevokeGrant(ctx context.Context, id string) error {
	return n.grants.RevokeGrant(ctx, id)
}

// UseGrant returns the access grant for secret. The context ended is cancelled when the grant is revoked or
// expires; the caller must then end the access.
func (n *Node) UseGrant(
	ctx context.Context,
	kind chat.GrantKind,
	secret string,
) (granted chat.Grant, ended context.Context, err error) {
	granted, ended, err = n.grants.UseGrant(ctx, kind, secret)
	n.followGrant(&granted)
	return granted, ended, err
}

// Export calls each with every final message of a room, in order, as a JSON object in the format of package
// archive. If tentative is set, the tentative messages follow in their predicted order. It stops at the first
// error.
func (n *Node) Export(ctx context.Context, ref string, tentative bool, each func(object []byte) error) error {
	return n.archives.Export(ctx, ref, tentative, each)
}

// Devices lists the user's linked devices, starting with the original one.
func (n *Node) Devices(ctx context.Context) ([]chat.Device, error) {
	return n.devices.Devices(ctx)
}

// LinkCode returns a code that links one new device to the user. It is valid for chat.LinkCodeLife and
// invalidates the previous code. If the node has no chosen name, username or else the only local user becomes
// the node's own person.
func (n *Node) LinkCode(ctx context.Context, username string) (string, error) {
	return n.devices.LinkCode(ctx, username)
}

// LinkDevice links this device to the person who created the link code in text. That person's rooms are
// synchronized afterwards. It fails if this device is already in a room, because a stranger's code would give
// the stranger access to that room.
func (n *Node) LinkDevice(ctx context.Context, text string) error {
	code, err := invite.ParseDevice(text)
	if err != nil {
		return err
	}
	if err := n.mayEnter(); err != nil {
		return err
	}
	err = n.devices.LinkDevice(ctx, code)
	if chat.CodeOf(err) == chat.CodeNotFound {
		return n.reporter.ExplainSilentDevice(ctx, code, err)
	}
	return err
}

// LinkCandidates lists the computers on the local network with which this one can be linked. isNew says that this is the new
// computer. The other one must have an unused LinkCode.
func (n *Node) LinkCandidates(ctx context.Context, isNew bool) ([]chat.LinkCandidate, error) {
	if isNew {
		return n.devices.FindIssuers(ctx), nil
	}
	return n.devices.LinkRequests(), nil
}

// ConfirmLink states that the user's other computer shows the number of a candidate. On the new computer, it waits until the
// other one has confirmed too, and then acts like LinkDevice.
func (n *Node) ConfirmLink(ctx context.Context, candidate chat.LinkCandidate) error {
	if candidate.IsNew {
		return n.devices.ConfirmLinkRequest(candidate)
	}
	code, err := n.devices.AwaitCode(ctx, candidate)
	if err != nil {
		return err
	}
	return n.LinkDevice(ctx, code)
}

// SyncWorkspace records how a window has changed its drafts and folders from base to edited, and returns them merged with those
// of the user's linked devices. base is the last result that the window has taken over. Without linked devices it returns edited.
func (n *Node) SyncWorkspace(ctx context.Context, base, edited chat.Workspace) (chat.Workspace, error) {
	return n.devices.SyncWorkspace(ctx, base, edited)
}

// RemoveDevice unlinks another of the user's devices, given by name or peer id, and removes it from the
// user's rooms.
func (n *Node) RemoveDevice(ctx context.Context, device string) error {
	return n.devices.RemoveDevice(ctx, device)
}
