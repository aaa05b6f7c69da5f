package api_test

import (
	"context"
	"errors"
	"io"
	"strconv"
	"testing"

	"connectrpc.com/connect"

	"tertulia/api/apitest"
	pb "tertulia/api/tertulia/v1"
	"tertulia/api/tertulia/v1/tertuliav1connect"
	"tertulia/chat"
)

type sendStream = connect.BidiStreamForClient[pb.SendStreamRequest, pb.SendStreamResponse]

func openSendStream(ctx context.Context, s *apitest.Server) *sendStream {
	return tertuliav1connect.NewSendServiceClient(httpClient(s, true), "http://localhost", connect.WithGRPC()).SendStream(ctx)
}

func sendTagged(t *testing.T, stream *sendStream, tag uint64, m *pb.SendMessageRequest) {
	t.Helper()
	if err := stream.Send(&pb.SendStreamRequest{Tag: tag, Message: m}); err != nil {
		t.Fatal(err)
	}
}

// holding is a node that holds each message with the text "held" until it can receive from release, or the call ends.
type holding struct {
	*apitest.Node
	began, release, ended chan struct{}
}

func newHolding() holding {
	return holding{apitest.New(), make(chan struct{}, 1024), make(chan struct{}), make(chan struct{}, 1024)}
}

func (n holding) Send(ctx context.Context, d chat.Draft) (chat.Sent, error) {
	if d.Text == "held" {
		n.began <- struct{}{}
		defer func() { n.ended <- struct{}{} }()
		select {
		case <-n.release:
		case <-ctx.Done():
			return chat.Sent{}, ctx.Err()
		}
	}
	return chat.Sent{ClientID: d.ClientID}, nil
}

func TestSendMessageReturnsFinalIndexOnlyWithUntilFinal(t *testing.T) {
	service := tertuliav1connect.NewChatServiceClient(httpClient(apitest.Serve(t, placing{apitest.New()}), true), "http://localhost", connect.WithGRPC())
	for waits, want := range map[bool]uint64{true: 7, false: 0} {
		resp := must(service.SendMessage(t.Context(), connect.NewRequest(&pb.SendMessageRequest{Text: "final", UntilFinal: waits})))(t)
		if got := resp.Msg.GetIndex(); got != want {
			t.Errorf("until_final %t: the index is %d, want %d", waits, got, want)
		}
	}
}

func TestSendStreamAnswersEveryMessageAndContinuesAfterRejection(t *testing.T) {
	const count = 300 // more than the node handles at once
	n := apitest.New()
	stream := openSendStream(t.Context(), apitest.Serve(t, n))
	sendTagged(t, stream, 0, &pb.SendMessageRequest{Room: "nowhere", Username: "Ana", Text: "lost"})
	for tag := uint64(1); tag <= count; tag++ {
		sendTagged(t, stream, tag, &pb.SendMessageRequest{Username: "Ana", Text: "hi", ClientId: strconv.FormatUint(tag, 10)})
	}
	if err := stream.CloseRequest(); err != nil {
		t.Fatal(err)
	}
	answered := make(map[uint64]bool)
	for range count + 1 {
		r := must(stream.Receive())(t)
		answered[r.GetTag()] = true
		if o := r.GetOutcome(); r.GetTag() == 0 && o.GetError().GetCode() != string(chat.CodeNotFound) ||
			r.GetTag() > 0 && o.GetSent().GetClientId() != strconv.FormatUint(r.GetTag(), 10) {
			t.Errorf("wrong response: %v", r)
		}
	}
	if _, err := stream.Receive(); !errors.Is(err, io.EOF) || len(answered) != count+1 {
		t.Errorf("%d tags were answered, and the stream ended with %v", len(answered), err)
	}
	if stored := len(must(n.Since(t.Context(), "lobby", 0, chat.MaxPage))(t)); stored != count {
		t.Errorf("the room has %d messages, want %d", stored, count)
	}
}

func TestASlowMessageDelaysNoOtherOnItsStream(t *testing.T) {
	n := newHolding()
	stream := openSendStream(t.Context(), apitest.Serve(t, n))
	sendTagged(t, stream, 1, &pb.SendMessageRequest{Text: "held"})
	sendTagged(t, stream, 2, &pb.SendMessageRequest{Text: "quick"})
	first := must(stream.Receive())(t).GetTag()
	close(n.release)
	if second := must(stream.Receive())(t).GetTag(); first != 2 || second != 1 {
		t.Errorf("the responses have the tags %d and %d", first, second)
	}
}

func TestSendStreamLimitsConcurrentSendsAndCancelsThemOnDisconnect(t *testing.T) {
	const limit = 128
	n := newHolding()
	ctx, leave := context.WithCancel(t.Context())
	stream := openSendStream(ctx, apitest.Serve(t, n))
	for tag := range uint64(limit) {
		sendTagged(t, stream, tag, &pb.SendMessageRequest{Text: "held"})
		<-n.began
	}
	sendTagged(t, stream, limit, &pb.SendMessageRequest{Text: "quick"})
	n.release <- struct{}{}
	if tag := must(stream.Receive())(t).GetTag(); tag == limit {
		t.Error("a message beyond the limit was handled before another had ended")
	}
	leave()
	_ = stream.CloseResponse() // the client sends its reset now
	for range limit {
		<-n.ended
	}
}

func TestAStoppingNodeEndsAnOpenStreamOfMessages(t *testing.T) {
	n := newHolding()
	s := apitest.Serve(t, n)
	stream := openSendStream(t.Context(), s)
	sendTagged(t, stream, 1, &pb.SendMessageRequest{Text: "held"})
	<-n.began
	s.Stop()
	_, err := stream.Receive()
	if e, ok := errors.AsType[*connect.Error](err); !ok || e.Message() != "The node is stopping." {
		t.Errorf("the stream ended with %v", err)
	}
}
