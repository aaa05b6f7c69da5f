package chat

import (
	"context"
	"io"
)

// Node is all that a front end can ask of a node, in this process or another.
type Node interface {
	Interactive

	Since(ctx context.Context, room string, arrival uint64, limit int) ([]Message, error)
	Finals(ctx context.Context, room string, after uint64, limit int) ([]Message, error)
	Rooms(ctx context.Context) ([]Room, error)
	Grant(ctx context.Context, o GrantOptions) (granted Grant, secret string, err error)
	Grants(ctx context.Context, kind GrantKind) ([]Grant, error)
	RevokeGrant(ctx context.Context, id string) error
	SendAll(ctx context.Context, drafts []Draft) []Outcome
	JoinUser(ctx context.Context, room, username string) error
	LeaveUser(ctx context.Context, room, username string) error
	ConfirmRead(ctx context.Context, room, username, id string) error
	Confirmations(ctx context.Context, room, username, id string) ([]Confirmation, error)
	Readers(ctx context.Context, room string) ([]Reader, error)
	SealedBackup(ctx context.Context, keyFile string, w io.Writer) error
	Events(ctx context.Context) <-chan Event
}

// Interactive is the part of a [Node] that a person at a window uses.
type Interactive interface {
	// View returns an immutable snapshot.
	View(ctx context.Context) (View, error)
	// Changes returns a channel with one place, for what reads otherwise since the
	// reader took something from there. It is closed when ctx ends.
	Changes(ctx context.Context) <-chan Changes
	Status(ctx context.Context) (Status, error)
	// Nearby returns the rooms that nodes on the same network offer.
	Nearby(ctx context.Context) ([]Nearby, error)

	Page(ctx context.Context, q PageQuery) (Page, error)
	// Search returns the newest messages that match, newest first.
	Search(ctx context.Context, q SearchQuery) ([]Message, error)
	// Info tells all that is known of one message.
	Info(ctx context.Context, room, id string) (Info, error)
	// Pins returns the pinned messages of a room, oldest first.
	Pins(ctx context.Context, room string) ([]Message, error)
	Send(ctx context.Context, d Draft) (Sent, error)
	// Typing says that the person is writing in a room just now. It may be called
	// with every key: the node tells others once in a while.
	Typing(ctx context.Context, room string) error
	// MarkRead notes that a room was read up to a position; it never goes back.
	MarkRead(ctx context.Context, room, position string) error
	// Hide deletes messages on the node alone.
	Hide(ctx context.Context, room string, ids []string) error
	// Export calls each with the JSON object of every final message of a room, oldest first.
	Export(ctx context.Context, room string, tentative bool, each func(object []byte) error) error
	// Import makes an archive of an exported history, and returns how many messages were new.
	Import(ctx context.Context, name string, file io.Reader) (room Room, added uint64, err error)

	// Room returns one of the rooms that View has, by id or by name.
	Room(ctx context.Context, ref string) (Room, error)
	CreateRoom(ctx context.Context, name string, order Order) (Room, error)
	JoinRoom(ctx context.Context, invite string) (Room, error)
	LeaveRoom(ctx context.Context, room string) error
	DeleteRoom(ctx context.Context, room string, force bool) error
	RenameRoom(ctx context.Context, room, name string) error
	SetRoomSettings(ctx context.Context, room string, s RoomSettings) error
	SetRule(ctx context.Context, room string, rule Rule, on bool) error
	SwitchOrder(ctx context.Context, room string, order Order) error
	RecoverRoom(ctx context.Context, room string) error
	// OpenDirect returns the conversation with a person, by id; without one, the notes.
	OpenDirect(ctx context.Context, room, username, person string) (Room, error)
	AnswerRequest(ctx context.Context, room string, accept bool) error

	Members(ctx context.Context, room string) ([]Member, error)
	// RemoveMember ends a membership. Only an administrator can, and only an administrator
	// can let the member in again.
	RemoveMember(ctx context.Context, room, member string) error
	// PromoteMember makes a member an administrator, and DemoteMember takes that back.
	PromoteMember(ctx context.Context, room, member string) error
	DemoteMember(ctx context.Context, room, member string) error
	// AcceptNewcomer and RefuseNewcomer answer one of Room.Newcomers, by peer id.
	AcceptNewcomer(ctx context.Context, room, newcomer string) error
	RefuseNewcomer(ctx context.Context, room, newcomer string) error
	Invite(ctx context.Context, o InviteOptions) (string, error)
	// Invites lists the invites by which somebody can come into a room now.
	Invites(ctx context.Context, room string) ([]Invite, error)
	RevokeInvite(ctx context.Context, room, id string) error

	SetUsername(ctx context.Context, name string) error
	// SetPortrait gives a person a profile picture, or none. Portrait returns one that View lists.
	SetPortrait(ctx context.Context, username string, jpeg []byte) error
	Portrait(ctx context.Context, person string) ([]byte, error)
	// Compare returns the code by which a person of a room, named by id, and username can be
	// sure of each other. No username is that of View.
	Compare(ctx context.Context, room, username, person string) (Comparison, error)
	// SetVerified notes that the codes match, or takes that back.
	SetVerified(ctx context.Context, room, person string, verified bool) error
	SetBlocked(ctx context.Context, room, person string, blocked bool) error
	// Devices lists the person's devices. A LinkCode of one is what LinkDevice of a new one takes.
	Devices(ctx context.Context) ([]Device, error)
	LinkCode(ctx context.Context, username string) (string, error)
	LinkDevice(ctx context.Context, code string) error
	RemoveDevice(ctx context.Context, device string) error

	// AddFile gives the node a file. A Draft names it by what this returns.
	AddFile(ctx context.Context, name string, file io.Reader, o FileOptions) (string, error)
	// FetchFile has the file of a message fetched, without waiting. ReadFile writes it once it is here.
	FetchFile(ctx context.Context, room, id string) error
	ReadFile(ctx context.Context, room, id string, w io.Writer) error
	// CancelFile ends a fetch. The file then waits until somebody asks for it again.
	CancelFile(ctx context.Context, room, id string) error
	Space(ctx context.Context) (Space, error)
	ClearFiles(ctx context.Context, what Clearing) (Cleared, error)
	SetFileLimits(ctx context.Context, l FileLimits) (Cleared, error)
}
