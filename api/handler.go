// Package api serves a node to its clients: bots, the terminal, the commands
// and attached windows. api/tertulia/v1/tertulia.proto describes the service;
// Connect speaks it as gRPC, gRPC-Web and HTTP with JSON on one port.
//
// A stream has no queue of its own. It reads the next messages from the node's
// storage when the client has taken the last ones, so a slow client delays
// nobody.
package api

import (
	"context"
	"io"
	"log/slog"
	"net/http"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/api/tertulia/v1/tertuliav1connect"
	"tertulia/chat"
)

// Limits on what clients may ask for.
const (
	maxRequestBytes = 1 << 20 // one request; a message of chat.MaxTextBytes fits six times over, as JSON escapes may need
	maxStreams      = 1024    // streams open at once, of all clients together; a person at a terminal has three
	minCompressed   = 4 << 10 // bytes of an answer; compressing a smaller one costs more than it saves
)

// Node is what the service needs of a node. A client.Client is one, too.
type Node interface {
	View(ctx context.Context) (chat.View, error)
	Changes(ctx context.Context) <-chan chat.Changes
	Page(ctx context.Context, q chat.PageQuery) (chat.Page, error)
	Since(ctx context.Context, room string, arrival uint64, limit int) ([]chat.Message, error)
	Finals(ctx context.Context, room string, after uint64, limit int) ([]chat.Message, error)
	Room(ctx context.Context, ref string) (chat.Room, error)
	Rooms(ctx context.Context) ([]chat.Room, error)
	CreateRoom(ctx context.Context, name string, order chat.Order) (chat.Room, error)
	JoinRoom(ctx context.Context, invite string) (chat.Room, error)
	LeaveRoom(ctx context.Context, room string) error
	RemoveMember(ctx context.Context, room, member string) error // by name or peer id
	PromoteMember(ctx context.Context, room, member string) error
	DemoteMember(ctx context.Context, room, member string) error
	AcceptNewcomer(ctx context.Context, room, newcomer string) error // by name or peer id
	RefuseNewcomer(ctx context.Context, room, newcomer string) error
	SetRule(ctx context.Context, room string, rule chat.Rule, on bool) error
	SwitchOrder(ctx context.Context, room string, order chat.Order) error
	RecoverRoom(ctx context.Context, room string) error
	Invite(ctx context.Context, o chat.InviteOptions) (string, error)
	Invites(ctx context.Context, room string) ([]chat.Invite, error)
	RevokeInvite(ctx context.Context, room, id string) error
	Devices(ctx context.Context) ([]chat.Device, error)
	LinkCode(ctx context.Context, username string) (string, error)
	LinkDevice(ctx context.Context, code string) error
	RemoveDevice(ctx context.Context, device string) error
	Grant(ctx context.Context, o chat.GrantOptions) (granted chat.Grant, secret string, err error)
	Grants(ctx context.Context, kind chat.GrantKind) ([]chat.Grant, error)
	RevokeGrant(ctx context.Context, id string) error
	Members(ctx context.Context, room string) ([]chat.Member, error)
	Compare(ctx context.Context, room, username, person string) (chat.Comparison, error)
	SetVerified(ctx context.Context, room, person string, verified bool) error
	SetBlocked(ctx context.Context, room, person string, blocked bool) error
	OpenDirect(ctx context.Context, room, username, person string) (chat.Room, error)
	AnswerRequest(ctx context.Context, room string, accept bool) error
	Send(ctx context.Context, d chat.Draft) (chat.Sent, error)
	SendAll(ctx context.Context, drafts []chat.Draft) []chat.Outcome
	JoinUser(ctx context.Context, room, username string) error
	LeaveUser(ctx context.Context, room, username string) error
	SetUsername(ctx context.Context, name string) error
	SetPortrait(ctx context.Context, username string, jpeg []byte) error
	Portrait(ctx context.Context, person string) ([]byte, error)
	MarkRead(ctx context.Context, room, position string) error
	ConfirmRead(ctx context.Context, room, username, id string) error
	Confirmations(ctx context.Context, room, username, id string) ([]chat.Confirmation, error)
	Readers(ctx context.Context, room string) ([]chat.Reader, error)
	Info(ctx context.Context, room, id string) (chat.Info, error)
	Pins(ctx context.Context, room string) ([]chat.Message, error)
	Hide(ctx context.Context, room string, ids []string) error
	RenameRoom(ctx context.Context, room, name string) error
	SetRoomSettings(ctx context.Context, room string, s chat.RoomSettings) error
	Typing(ctx context.Context, room string) error
	Nearby(ctx context.Context) ([]chat.Nearby, error)
	Search(ctx context.Context, q chat.SearchQuery) ([]chat.Message, error)
	Status(ctx context.Context) (chat.Status, error)
	SealedBackup(ctx context.Context, keyFile string, w io.Writer) error
	Export(ctx context.Context, room string, tentative bool, each func(object []byte) error) error
	Import(ctx context.Context, name string, file io.Reader) (room chat.Room, added uint64, err error)
	AddFile(ctx context.Context, name string, r io.Reader, o chat.FileOptions) (file string, err error)
	FetchFile(ctx context.Context, room, id string) error
	CancelFile(ctx context.Context, room, id string) error
	Space(ctx context.Context) (chat.Space, error)
	ClearFiles(ctx context.Context, what chat.Clearing) (chat.Cleared, error)
	SetFileLimits(ctx context.Context, l chat.FileLimits) (chat.Cleared, error)
	DeleteRoom(ctx context.Context, room string, force bool) error
	ReadFile(ctx context.Context, room, id string, w io.Writer) error
	Events(ctx context.Context) <-chan chat.Event
}

// NewHandler returns the service of n. It logs the errors that are the node's own
// fault.
func NewHandler(n Node, log *slog.Logger) http.Handler {
	s := &service{node: n, log: log, streams: make(chan struct{}, maxStreams)}
	mux := http.NewServeMux()
	path, calls := tertuliav1connect.NewChatServiceHandler(s, connect.WithReadMaxBytes(maxRequestBytes),
		connect.WithCompressMinBytes(minCompressed), connect.WithInterceptors(errorFilter{log}))
	mux.Handle(path, calls)
	mux.Handle(tertuliav1connect.ChatServiceMessagesProcedure, batched(calls))
	s.handlePlain(mux)
	return guestGate(mux)
}

// service implements the calls; its errors go through errorFilter.
type service struct {
	node    Node
	log     *slog.Logger
	streams chan struct{} // one token for each open stream
}

// roomRef returns the room that a request names, by default the lobby.
func roomRef(ref string) string {
	if ref == "" {
		return chat.DefaultRoom
	}
	return ref
}

// open counts a new stream, or refuses it when there are maxStreams.
func (s *service) open() (release func(), err error) {
	select {
	case s.streams <- struct{}{}:
		return func() { <-s.streams }, nil
	default:
		return nil, chat.Errorf(chat.CodeBusy, "The node serves %d streams already.", maxStreams).WithHint("Close a client and try again.")
	}
}

var errStopping = chat.Errorf(chat.CodeUnreachable, "The node is stopping.")

func (s *service) Changes(ctx context.Context, _ *connect.Request[pb.ChangesRequest], stream *connect.ServerStream[pb.ChangesResponse]) error {
	release, err := s.open()
	if err != nil {
		return err
	}
	defer release()
	changes := s.node.Changes(ctx)
	for c, open := (chat.Changes{All: true}), true; open; c, open = <-changes {
		if err := stream.Send(schema.Changes(c)); err != nil {
			return err
		}
	}
	return errStopping
}

func (s *service) Events(ctx context.Context, _ *connect.Request[pb.EventsRequest], stream *connect.ServerStream[pb.EventsResponse]) error {
	release, err := s.open()
	if err != nil {
		return err
	}
	defer release()
	for event := range s.node.Events(ctx) {
		if err := stream.Send(schema.Event(event)); err != nil {
			return err
		}
	}
	return errStopping
}

func (s *service) Messages(ctx context.Context, req *connect.Request[pb.MessagesRequest], stream *connect.ServerStream[pb.MessagesResponse]) error {
	release, err := s.open()
	if err != nil {
		return err
	}
	defer release()
	return deliver(ctx, s.node, req.Msg, connectReceiver{batchOf(ctx), stream}, false)
}
