// Package api serves a node to its clients: bots, the terminal, the commands and attached windows. The
// service is defined in api/tertulia/v1/tertulia.proto and served by Connect as gRPC, gRPC-Web and JSON over
// HTTP, all on one port. The package also provides a plain HTTP API for curl, incoming webhooks and health
// checks.
//
// Message streams have no queues. A stream reads the next messages from storage once the client has consumed
// the previous ones, so a slow client delays nobody else.
package api

import (
	"context"
	"log/slog"
	"net/http"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/api/tertulia/v1/tertuliav1connect"
	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/remote/guest"
)

// Limits on what clients may ask for.
const (
	// maxRequestBytes fits a message of chat.MaxTextBytes even if JSON escaping makes it six times as long.
	maxRequestBytes = 1 << 20
	// maxStreams limits the open streams across all clients. An interactive terminal uses three.
	maxStreams = 1024
	// minCompressed is the smallest response, in bytes, that is worth compressing.
	minCompressed = 4 << 10
)

// Node is the backend of the service. A client.Client also implements it.
type Node interface {
	chat.Node
}

// NewHandler returns the API handler for n. It also serves [chat.Cards], [chat.CarefulReading], [chat.Claims],
// [chat.Internet], [chat.LastingExporter], [chat.LastingPhones], [chat.MailboxAdmin], [chat.Mailboxes], [chat.Phones],
// [chat.RoomProfiles], [chat.SignOuts] and [chat.Timers] if n implements them.
// Internal errors are written to log.
func NewHandler(n Node, log *slog.Logger) http.Handler {
	limited := func(ctx context.Context) Node { return guest.Limit(n, chat.GuestOf(ctx)) }
	optional := capability.Of(n)
	s := &service{
		node:    limited,
		lasting: optional.LastingExporter,
		reading: optional.CarefulReading,
		log:     log,
		streams: make(chan struct{}, maxStreams),
	}
	options := connect.WithHandlerOptions(
		connect.WithReadMaxBytes(maxRequestBytes),
		connect.WithCompressMinBytes(minCompressed),
		connect.WithInterceptors(errorFilter{log}),
	)
	mux := http.NewServeMux()
	path, calls := tertuliav1connect.NewChatServiceHandler(s, options)
	mux.Handle(path, transcodeJSON(calls))
	mux.Handle(tertuliav1connect.ChatServiceMessagesProcedure, batched(calls))
	path = tertuliav1connect.ChatServiceAddFileProcedure
	mux.Handle(path, connect.NewClientStreamHandler(path, s.AddFile, options, connect.WithCodec(schema.PartCodec{})))
	path, calls = tertuliav1connect.NewSendServiceHandler(s, options)
	mux.Handle(path, batched(calls))
	s.handleOptional(mux, optional, options)
	s.handlePlain(mux)
	return guestGate(requireUTF8URL(mux))
}

// handleOptional registers the services of the optional interfaces. A service is registered even if the node lacks
// its interface, so that its calls fail with an error that says so.
func (s *service) handleOptional(mux *http.ServeMux, optional capability.Set, options connect.HandlerOption) {
	handle := func(path string, calls http.Handler) { mux.Handle(path, transcodeJSON(calls)) }
	phones := phoneService{node: optional.Phones, lasting: optional.LastingPhones}
	cards := cardService{node: optional.Cards, open: s.open}
	handle(tertuliav1connect.NewPhoneServiceHandler(phones, options))
	handle(tertuliav1connect.NewCardServiceHandler(cards, options))
	handle(tertuliav1connect.NewMailboxServiceHandler(mailboxService{optional.Mailboxes}, options))
	handle(tertuliav1connect.NewClaimServiceHandler(claimService{optional.Claims}, options))
	handle(tertuliav1connect.NewSignOutServiceHandler(signOutService{optional.SignOuts}, options))
	handle(tertuliav1connect.NewTimerServiceHandler(timerService{optional.Timers}, options))
	handle(tertuliav1connect.NewExtendedServiceHandler(extendedService{optional.Extended}, options))
	handle(tertuliav1connect.NewInternetServiceHandler(internetService{optional.Internet}, options))
	handle(tertuliav1connect.NewRoomProfileServiceHandler(roomProfileService{optional.RoomProfiles}, options))
	handle(tertuliav1connect.NewMailboxAdminServiceHandler(mailboxAdminService{optional.MailboxAdmin}, options))
}

// service implements the calls; its errors go through errorFilter.
type service struct {
	node    func(context.Context) Node // returns the node, restricted to the caller's rights
	reading chat.CarefulReading        // nil if the node lacks that call
	lasting chat.LastingExporter       // nil if the node lacks that call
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

// open reserves a slot for a stream. It fails if maxStreams are already open.
func (s *service) open() (release func(), err error) {
	select {
	case s.streams <- struct{}{}:
		return func() { <-s.streams }, nil
	default:
		return nil, chat.Errorf(chat.CodeBusy, "The node has reached its limit of %d open streams.", maxStreams).
			WithHint("Close a client and try again.")
	}
}

var errStopping = chat.Errorf(chat.CodeUnreachable, "The node is stopping.")

func (s *service) Changes(
	ctx context.Context,
	_ *connect.Request[pb.ChangesRequest],
	stream *connect.ServerStream[pb.ChangesResponse],
) error {
	release, err := s.open()
	if err != nil {
		return err
	}
	defer release()
	changes := s.node(ctx).Changes(ctx)
	// The first response makes the client load everything.
	if err := stream.Send(schema.Changes(chat.Changes{All: true})); err != nil {
		return err
	}
	for c := range changes {
		if err := stream.Send(schema.Changes(c)); err != nil {
			return err
		}
	}
	return errStopping
}

func (s *service) Events(
	ctx context.Context,
	_ *connect.Request[pb.EventsRequest],
	stream *connect.ServerStream[pb.EventsResponse],
) error {
	release, err := s.open()
	if err != nil {
		return err
	}
	defer release()
	for event := range s.node(ctx).Events(ctx) {
		if err := stream.Send(schema.Event(event)); err != nil {
			return err
		}
	}
	return errStopping
}

func (s *service) Messages(
	ctx context.Context,
	req *connect.Request[pb.MessagesRequest],
	stream *connect.ServerStream[pb.MessagesResponse],
) error {
	release, err := s.open()
	if err != nil {
		return err
	}
	defer release()
	return deliver(ctx, s.node(ctx), req.Msg, connectReceiver{batchOf(ctx), stream}, false)
}
