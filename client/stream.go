package client

import (
	"context"
	"errors"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// Attach holds the options of [Client.Attach].
type Attach struct {
	Room    string
	Replay  bool   // start with existing final messages
	From    uint64 // with Replay, the index of the first message
	Readers bool   // also report read positions, after CaughtUp
	// Resume, if not nil, continues where an earlier stream of the room ended, on this or another node.
	Resume *Cursor
}

// Attached describes the node and the room at the start of a stream.
type Attached struct {
	NodeID, PeerID string
	Room, RoomID   string
	FinalIndex     uint64
}

// Stream reads a room's messages as they arrive. Across all streams that share a Cursor, each message is
// delivered at most once as tentative and exactly once as final. Final messages are delivered in index order,
// without gaps. A Stream is not safe for concurrent use.
//
// Each successful call to Next yields one of Message, Reader or CaughtUp.
type Stream struct {
	Attached Attached
	Message  chat.Message
	Known    bool         // Message is final, and came as tentative before
	Reader   *chat.Reader // how far a person has read
	CaughtUp bool         // the backlog is complete; later messages are new
	Cursor   *Cursor      // advances past Message on the next call to Next

	unsent  *unsent
	ctx     context.Context
	cancel  context.CancelFunc
	stream  *connect.ServerStreamForClient[pb.MessagesResponse]
	mark    uint64
	pending bool // Cursor has not advanced past Message yet
	failure error
}

// Attach opens a stream, which ends with ctx. The caller must close it.
func (c *Client) Attach(ctx context.Context, a Attach) (*Stream, error) {
	req := &pb.MessagesRequest{Room: a.Room, Replay: a.Replay, Readers: a.Readers}
	if a.Replay {
		req.From = &a.From
	}
	s := &Stream{ctx: ctx, Cursor: a.Resume, unsent: &c.unsent}
	if s.Cursor == nil {
		s.Cursor = new(Cursor)
	}
	req.Resume = s.Cursor.request()
	streamCtx, cancel := context.WithCancel(ctx)
	s.cancel = cancel
	stream, err := c.service.Messages(streamCtx, connect.NewRequest(req))
	if err != nil {
		cancel()
		return nil, failure(ctx, err)
	}
	s.stream = stream
	if !stream.Receive() {
		s.Close()
		return nil, s.broken()
	}
	first := stream.Msg().GetAttached()
	if first == nil {
		s.Close()
		return nil, chat.Errorf(chat.CodeInternal, "The node's response does not identify the room.")
	}
	s.Attached = Attached{
		NodeID:     first.GetNodeId(),
		PeerID:     first.GetPeerId(),
		Room:       first.GetRoom(),
		RoomID:     first.GetRoomId(),
		FinalIndex: first.GetFinalIndex(),
	}
	s.mark = first.GetArrival()
	s.Cursor.attach(s.Attached.PeerID, s.mark, first.GetIndex())
	return s, nil
}

// Next advances the cursor past the previous message and waits for the next event. It returns false when the
// stream has ended; Err then returns the reason.
func (s *Stream) Next() bool {
	if s.pending {
		s.Cursor.read(s.Message, s.mark)
	}
	s.pending = false
	s.Known = false
	s.Reader = nil
	s.CaughtUp = false
	for s.stream.Receive() {
		switch event := s.stream.Msg().GetEvent().(type) {
		case *pb.MessagesResponse_Message:
			m := schema.ChatMessage(event.Message)
			isNew, err := s.Cursor.isNew(m)
			if err != nil {
				s.failure = err
				return false
			}
			if !isNew {
				continue
			}
			_, tentative := s.Cursor.tentative[m.ID]
			s.Message, s.pending = m, true
			s.Known = tentative && m.State == chat.Final
			s.unsent.dropIfFinal(m)
			return true
		case *pb.MessagesResponse_Reader:
			r := schema.ChatReader(event.Reader)
			s.Reader = &r
			return true
		case *pb.MessagesResponse_CaughtUp:
			s.CaughtUp = true
			s.Cursor.backlogRead = true
			return true
		case *pb.MessagesResponse_Attached, nil:
			s.failure = chat.Errorf(chat.CodeInternal, "The node sent something that this version cannot read.")
			return false
		}
	}
	s.failure = s.broken()
	return false
}

var errCut = errors.New("client: the stream ended without an error")

// broken returns the error that ended the stream, which is never nil.
func (s *Stream) broken() error {
	err := s.stream.Err()
	if err == nil {
		err = errCut
	}
	return failure(s.ctx, err)
}

// Tentative returns how many of the messages delivered so far, including Message, are still tentative.
func (s *Stream) Tentative() int {
	n := len(s.Cursor.tentative)
	switch {
	case !s.pending:
	case s.Message.State == chat.Final:
		n -= len(s.Cursor.replacedBy(s.Message))
	default:
		n++
	}
	return n
}

// Err returns the error that made Next return false.
func (s *Stream) Err() error { return s.failure }

// Close ends the stream.
func (s *Stream) Close() {
	s.cancel() // otherwise stream.Close waits for the node to end the stream
	s.stream.Close()
}
