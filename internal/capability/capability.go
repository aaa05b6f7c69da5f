// Package capability resolves the optional interfaces of a node.
//
// [chat.Node] and the other interfaces of package chat are released, and cannot gain methods. New calls therefore go into
// [Extended]. Callers use [Of] to find out which interfaces a node implements.
package capability

import (
	"context"

	"tertulia/chat"
)

// Extended has the calls that were added after version 0.4.0. It is internal, so it can gain methods. The API serves it as
// ExtendedService, which guests cannot call.
type Extended interface {
	// ContinueRoom creates a successor of a group, offers it to the members, and follows it.
	ContinueRoom(ctx context.Context, o chat.ContinueOptions) (chat.Room, error)
	// FollowRoom agrees to the offer of the room with the ID successor, and returns that room.
	FollowRoom(ctx context.Context, room, successor string) (chat.Room, error)
	// SyncWorkspace records how a window has changed its drafts and folders from base to edited, and returns them merged with
	// those of the person's linked devices. base is the last result that the window has taken over.
	SyncWorkspace(ctx context.Context, base, edited chat.Workspace) (chat.Workspace, error)
	// LinkCandidates lists the computers on the local network with which this one can be linked. isNew says that this is the
	// new computer.
	LinkCandidates(ctx context.Context, isNew bool) ([]chat.LinkCandidate, error)
	// ConfirmLink states that the user's other computer shows the number of a candidate. On the new computer, it returns once
	// that is linked.
	ConfirmLink(ctx context.Context, candidate chat.LinkCandidate) error
	// KeepGoing makes this computer a keeper of a group, or ends that.
	KeepGoing(ctx context.Context, o chat.KeepOptions) (chat.Keeping, error)
	// Keeping reports what this computer and others do to keep a group going.
	Keeping(ctx context.Context, room string) (chat.Keeping, error)
}

// Set holds a node as each of the optional interfaces. A field is nil if the node does not implement that interface.
type Set struct {
	Cards           chat.Cards
	CarefulReading  chat.CarefulReading
	Claims          chat.Claims
	Extended        Extended
	Internet        chat.Internet
	LastingExporter chat.LastingExporter
	LastingPhones   chat.LastingPhones
	MailboxAdmin    chat.MailboxAdmin
	Mailboxes       chat.Mailboxes
	Phones          chat.Phones
	RoomProfiles    chat.RoomProfiles
	SignOuts        chat.SignOuts
	Timers          chat.Timers
}

// Wrapper is a node that overrides some calls of another node, and has the optional interfaces of that node.
type Wrapper interface {
	Unwrap() chat.Interactive
}

// Of returns the optional interfaces of node. It accepts any value, because most callers hold the node as a narrower
// interface than [chat.Node].
func Of(node any) Set {
	if wrapper, ok := node.(Wrapper); ok {
		return Of(wrapper.Unwrap())
	}
	var s Set
	s.Cards, _ = node.(chat.Cards)
	s.CarefulReading, _ = node.(chat.CarefulReading)
	s.Claims, _ = node.(chat.Claims)
	s.Extended, _ = node.(Extended)
	s.Internet, _ = node.(chat.Internet)
	s.LastingExporter, _ = node.(chat.LastingExporter)
	s.LastingPhones, _ = node.(chat.LastingPhones)
	s.MailboxAdmin, _ = node.(chat.MailboxAdmin)
	s.Mailboxes, _ = node.(chat.Mailboxes)
	s.Phones, _ = node.(chat.Phones)
	s.RoomProfiles, _ = node.(chat.RoomProfiles)
	s.SignOuts, _ = node.(chat.SignOuts)
	s.Timers, _ = node.(chat.Timers)
	return s
}
