package ui

import (
	"context"
	"io"

	"tertulia/chat"
)

// Node is what the window needs of a node, in this process or another.
type Node interface {
	// View returns an immutable snapshot.
	View(ctx context.Context) (chat.View, error)
	// Room returns one of the rooms that View has, by ID.
	Room(ctx context.Context, id string) (chat.Room, error)
	// Changes returns a channel with one place, for what reads otherwise since the
	// reader took something from there. It is closed when ctx ends.
	Changes(ctx context.Context) <-chan chat.Changes
	Page(ctx context.Context, q chat.PageQuery) (chat.Page, error)
	Send(ctx context.Context, d chat.Draft) (chat.Sent, error)
	SetUsername(ctx context.Context, name string) error
	// SetPortrait gives a person a profile picture, or none. Portrait returns one that View lists.
	SetPortrait(ctx context.Context, username string, jpeg []byte) error
	Portrait(ctx context.Context, person string) ([]byte, error)
	CreateRoom(ctx context.Context, name string, order chat.Order) (chat.Room, error)
	JoinRoom(ctx context.Context, invite string) (chat.Room, error)
	Invite(ctx context.Context, o chat.InviteOptions) (string, error)
	// Devices lists the person's devices. A LinkCode of one is what LinkDevice of a new one takes.
	Devices(ctx context.Context) ([]chat.Device, error)
	LinkCode(ctx context.Context, username string) (string, error)
	LinkDevice(ctx context.Context, code string) error
	RemoveDevice(ctx context.Context, device string) error
	// Invites lists the invites by which somebody can come into a room now.
	Invites(ctx context.Context, room string) ([]chat.Invite, error)
	RevokeInvite(ctx context.Context, room, id string) error
	Members(ctx context.Context, room string) ([]chat.Member, error)
	// Compare returns the code by which a person of a room, named by id, and username can be
	// sure of each other. No username is that of View.
	Compare(ctx context.Context, room, username, person string) (chat.Comparison, error)
	// SetVerified notes that the codes match, or takes that back.
	SetVerified(ctx context.Context, room, person string, verified bool) error
	SetBlocked(ctx context.Context, room, person string, blocked bool) error
	// OpenDirect returns the conversation with a person, by id; without one, the notes.
	OpenDirect(ctx context.Context, room, username, person string) (chat.Room, error)
	AnswerRequest(ctx context.Context, room string, accept bool) error
	LeaveRoom(ctx context.Context, room string) error
	// RemoveMember ends a membership. Only an administrator can, and only an administrator
	// can let the member in again.
	RemoveMember(ctx context.Context, room, member string) error
	// PromoteMember makes a member an administrator, and DemoteMember takes that back.
	PromoteMember(ctx context.Context, room, member string) error
	DemoteMember(ctx context.Context, room, member string) error
	// AcceptNewcomer and RefuseNewcomer answer one of Room.Newcomers, by peer id.
	AcceptNewcomer(ctx context.Context, room, newcomer string) error
	RefuseNewcomer(ctx context.Context, room, newcomer string) error
	SetRule(ctx context.Context, room string, rule chat.Rule, on bool) error
	// MarkRead notes that a room was read up to a position; it never goes back.
	MarkRead(ctx context.Context, room, position string) error
	// Search returns the newest messages that match, newest first.
	Search(ctx context.Context, q chat.SearchQuery) ([]chat.Message, error)
	// Info tells all that is known of one message.
	Info(ctx context.Context, room, id string) (chat.Info, error)
	// Pins returns the pinned messages of a room, oldest first.
	Pins(ctx context.Context, room string) ([]chat.Message, error)
	// Hide deletes messages on the node alone.
	Hide(ctx context.Context, room string, ids []string) error
	Status(ctx context.Context) (chat.Status, error)
	SwitchOrder(ctx context.Context, room string, order chat.Order) error
	RecoverRoom(ctx context.Context, room string) error
	RenameRoom(ctx context.Context, room, name string) error
	SetRoomSettings(ctx context.Context, room string, s chat.RoomSettings) error
	// Typing says that the person is writing in a room just now. It may be called
	// with every key: the node tells others once in a while.
	Typing(ctx context.Context, room string) error
	// Export calls each with the JSON object of every final message of a room, oldest first.
	Export(ctx context.Context, room string, tentative bool, each func(object []byte) error) error
	// Import makes an archive of an exported history, and returns how many messages were new.
	Import(ctx context.Context, name string, file io.Reader) (room chat.Room, added uint64, err error)
	// AddFile gives the node a file. A chat.Draft names it by what this returns.
	AddFile(ctx context.Context, name string, file io.Reader, o chat.FileOptions) (string, error)
	// FetchFile has the file of a message fetched, without waiting. ReadFile writes it once it is here.
	FetchFile(ctx context.Context, room, id string) error
	ReadFile(ctx context.Context, room, id string, w io.Writer) error
	// CancelFile ends a fetch. The file then waits until somebody asks for it again.
	CancelFile(ctx context.Context, room, id string) error
	Space(ctx context.Context) (chat.Space, error)
	ClearFiles(ctx context.Context, what chat.Clearing) (chat.Cleared, error)
	SetFileLimits(ctx context.Context, l chat.FileLimits) (chat.Cleared, error)
	DeleteRoom(ctx context.Context, room string, force bool) error
	// Nearby returns the rooms that nodes on the same network offer.
	Nearby(ctx context.Context) ([]chat.Nearby, error)
}
