package chat

import (
	"context"
	"io"
)

// Node is the API that front ends use to access a node, in this process or another.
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

// Interactive is the subset of [Node] that a graphical front end needs.
type Interactive interface {
	// View returns an immutable snapshot.
	View(ctx context.Context) (View, error)
	// Changes returns a buffered channel that reports which data has changed since the last receive. It is
	// closed when ctx ends.
	Changes(ctx context.Context) <-chan Changes
	Status(ctx context.Context) (Status, error)
	// Nearby returns the rooms that nodes on the same network offer.
	Nearby(ctx context.Context) ([]Nearby, error)

	Page(ctx context.Context, q PageQuery) (Page, error)
	// Search returns the newest messages that match, newest first.
	Search(ctx context.Context, q SearchQuery) ([]Message, error)
	// Info returns the delivery and ordering details of a message.
	Info(ctx context.Context, room, id string) (Info, error)
	// Pins returns the pinned messages of a room, oldest first.
	Pins(ctx context.Context, room string) ([]Message, error)
	Send(ctx context.Context, d Draft) (Sent, error)
	// Typing signals that the user is typing in a room. It may be called on every keystroke; the node
	// rate-limits the notifications.
	Typing(ctx context.Context, room string) error
	// MarkRead marks a room as read up to position. The read position never moves backwards.
	MarkRead(ctx context.Context, room, position string) error
	// Hide deletes messages on this node only.
	Hide(ctx context.Context, room string, ids []string) error
	// Export calls each with the JSON object of every final message of a room, oldest first.
	Export(ctx context.Context, room string, tentative bool, each func(object []byte) error) error
	// Import creates a read-only archive room from an exported history and returns how many messages were
	// new.
	Import(ctx context.Context, name string, file io.Reader) (room Room, added uint64, err error)

	// Room looks up one of View.Rooms by ID or name.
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
	// OpenDirect returns the direct conversation with the person whose ID is given, or the user's notes if
	// person is empty.
	OpenDirect(ctx context.Context, room, username, person string) (Room, error)
	AnswerRequest(ctx context.Context, room string, accept bool) error

	Members(ctx context.Context, room string) ([]Member, error)
	// RemoveMember removes a member. Only administrators can remove or readmit members.
	RemoveMember(ctx context.Context, room, member string) error
	// PromoteMember makes a member an administrator. DemoteMember revokes that role.
	PromoteMember(ctx context.Context, room, member string) error
	DemoteMember(ctx context.Context, room, member string) error
	// AcceptNewcomer and RefuseNewcomer answer one of Room.Newcomers, by peer id.
	AcceptNewcomer(ctx context.Context, room, newcomer string) error
	RefuseNewcomer(ctx context.Context, room, newcomer string) error
	Invite(ctx context.Context, o InviteOptions) (string, error)
	// Invites lists a room's currently valid invites.
	Invites(ctx context.Context, room string) ([]Invite, error)
	RevokeInvite(ctx context.Context, room, id string) error

	SetUsername(ctx context.Context, name string) error
	// SetPortrait sets or removes a user's profile picture. Portrait returns the picture of a person in
	// View.Portraits.
	SetPortrait(ctx context.Context, username string, jpeg []byte) error
	Portrait(ctx context.Context, person string) ([]byte, error)
	// Compare returns the safety code for username and the person with the given ID. An empty username means
	// View.Username.
	Compare(ctx context.Context, room, username, person string) (Comparison, error)
	// SetVerified records whether the user has confirmed a person's safety code.
	SetVerified(ctx context.Context, room, person string, verified bool) error
	SetBlocked(ctx context.Context, room, person string, blocked bool) error
	// Devices lists the user's linked devices. To add one, call LinkCode on an existing device and pass the
	// code to LinkDevice on the new one.
	Devices(ctx context.Context) ([]Device, error)
	LinkCode(ctx context.Context, username string) (string, error)
	LinkDevice(ctx context.Context, code string) error
	RemoveDevice(ctx context.Context, device string) error

	// AddFile uploads a file to the node and returns the value for Draft.File.
	AddFile(ctx context.Context, name string, file io.Reader, o FileOptions) (string, error)
	// FetchFile starts downloading a message's file in the background. ReadFile writes the file to w once it
	// is downloaded.
	FetchFile(ctx context.Context, room, id string) error
	ReadFile(ctx context.Context, room, id string, w io.Writer) error
	// CancelFile stops a download until the file is requested again.
	CancelFile(ctx context.Context, room, id string) error
	Space(ctx context.Context) (Space, error)
	ClearFiles(ctx context.Context, what Clearing) (Cleared, error)
	SetFileLimits(ctx context.Context, l FileLimits) (Cleared, error)
}
