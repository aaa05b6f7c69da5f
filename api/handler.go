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
	"log/slog"
	"net/http"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/api/tertulia/v1/tertuliav1connect"
	"tertulia/chat"
	"tertulia/internal/remote/guest"
)

// Limits on what clients may ask for.
const (
	maxRequestBytes = 1 << 20 // one request; a message of chat.MaxTextBytes fits six times over, as JSON escapes may need
	maxStreams      = 1024    // streams open at once, of all clients together; a person at a terminal has three
	minCompressed   = 4 << 10 // bytes of an answer; compressing a smaller one costs more than it saves
)

// Node is what the service needs of a node. A client.Client is one, too.
type Node interface {
	chat.Node
}

// NewHandler returns the service of n, which includes the calls of [chat.Phones], [chat.Cards], [chat.Mailboxes]
// and [chat.MailboxAdmin] if n has them. It logs the errors that are the node's own fault.
func NewHandler(n Node, log *slog.Logger) http.Handler {
	limited := func(ctx context.Context) Node { return guest.Limit(n, chat.GuestOf(ctx)) }
	s := &service{node: limited, log: log, streams: make(chan struct{}, maxStreams)}
	mux := http.NewServeMux()
	options := connect.WithHandlerOptions(connect.WithReadMaxBytes(maxRequestBytes),
		connect.WithCompressMinBytes(minCompressed), connect.WithInterceptors(errorFilter{log}))
	path, calls := tertuliav1connect.NewChatServiceHandler(s, options)
	mux.Handle(path, textCalls(calls))
	mux.Handle(tertuliav1connect.ChatServiceMessagesProcedure, batched(calls))
	path, calls = tertuliav1connect.NewPhoneServiceHandler(newPhoneService(n), options)
	mux.Handle(path, textCalls(calls))
	path, calls = tertuliav1connect.NewCardServiceHandler(newCardService(s, n), options)
	mux.Handle(path, textCalls(calls))
	mailboxes, _ := n.(chat.Mailboxes)
	path, calls = tertuliav1connect.NewMailboxServiceHandler(mailboxService{mailboxes}, options)
	mux.Handle(path, textCalls(calls))
	admin, _ := n.(chat.MailboxAdmin)
	path, calls = tertuliav1connect.NewMailboxAdminServiceHandler(mailboxAdminService{admin}, options)
	mux.Handle(path, textCalls(calls))
	s.handlePlain(mux)
	return guestGate(textAddresses(mux))
}

// service implements the calls; its errors go through errorFilter.
type service struct {
	node    func(context.Context) Node // as the caller may use it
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
	changes := s.node(ctx).Changes(ctx)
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
	for event := range s.node(ctx).Events(ctx) {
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
	return deliver(ctx, s.node(ctx), req.Msg, connectReceiver{batchOf(ctx), stream}, false)
}
