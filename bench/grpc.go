package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/protobuf/encoding/protowire"
)

// This file is a client of Tertulia's gRPC service. It uses the same gRPC library as etcd's client. It encodes its few
// fields itself, because importing the generated code would tie this module to all of Tertulia's dependencies.

// Field numbers of SendMessageRequest and SendMessageResponse in api/tertulia/v1/tertulia.proto.
const (
	requestRoom       = 1
	requestUsername   = 2
	requestText       = 3
	requestClientID   = 5
	requestBot        = 6
	requestUntilFinal = 16
	responseIndex     = 4
)

// Field numbers of SendStreamRequest, SendStreamResponse and Outcome.
const (
	streamTag    = 1
	streamBody   = 2 // the message or the outcome
	outcomeSent  = 1
	outcomeError = 2
)

func dialGRPC(address string) (*grpc.ClientConn, error) {
	return grpc.NewClient(address,
		grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultCallOptions(grpc.ForceCodec(rawCodec{})),
	)
}

// sendByGRPC sends a message, and returns its final index.
func sendByGRPC(ctx context.Context, conn *grpc.ClientConn, m message) (index uint64, err error) {
	var response []byte
	if err := conn.Invoke(ctx, "/tertulia.v1.ChatService/SendMessage", encodeRequest(m), &response); err != nil {
		return 0, err
	}
	return numberIn(response, responseIndex), nil
}

// sendStream is one call of SendStream. All authors at a node share it, just as etcd's authors share one connection.
// Each request has a tag, which the node repeats in the response.
type sendStream struct {
	stream  grpc.ClientStream
	sending sync.Mutex    // serializes the calls of stream.SendMsg
	lastTag atomic.Uint64 // the tag of the newest request
	waiting sync.Map      // maps the tag of each unanswered request to a chan []byte for its outcome
}

func openStream(ctx context.Context, conn *grpc.ClientConn) (*sendStream, error) {
	bidirectional := &grpc.StreamDesc{ClientStreams: true, ServerStreams: true}
	stream, err := conn.NewStream(ctx, bidirectional, "/tertulia.v1.SendService/SendStream")
	if err != nil {
		return nil, err
	}
	s := &sendStream{stream: stream}
	go s.receive()
	return s, nil
}

// receive passes each outcome to the call of send that waits for it. It returns when the stream ends.
func (s *sendStream) receive() {
	var response []byte
	for s.stream.RecvMsg(&response) == nil {
		if answer, ok := s.waiting.Load(numberIn(response, streamTag)); ok {
			answer.(chan []byte) <- bytesIn(response, streamBody)
		}
	}
}

// send sends a message, and returns its final index.
func (s *sendStream) send(ctx context.Context, m message) (index uint64, err error) {
	tag := s.lastTag.Add(1)
	answer := make(chan []byte, 1)
	s.waiting.Store(tag, answer)
	defer s.waiting.Delete(tag)
	request := protowire.AppendTag(nil, streamTag, protowire.VarintType)
	request = protowire.AppendVarint(request, tag)
	request = protowire.AppendTag(request, streamBody, protowire.BytesType)
	request = protowire.AppendBytes(request, encodeRequest(m))
	s.sending.Lock()
	err = s.stream.SendMsg(request)
	s.sending.Unlock()
	if err != nil {
		return 0, err
	}
	select {
	case outcome := <-answer:
		if refusal := bytesIn(outcome, outcomeError); refusal != nil {
			return 0, fmt.Errorf("a message was refused: %q", refusal)
		}
		return numberIn(bytesIn(outcome, outcomeSent), responseIndex), nil
	case <-ctx.Done():
		return 0, ctx.Err()
	}
}

// encodeRequest returns a SendMessageRequest that posts m as a bot, and waits until the message is final.
func encodeRequest(m message) []byte {
	b := make([]byte, 0, 2*len(m.Text))
	stringFields := []string{ // indexed by field number
		requestRoom:     room,
		requestUsername: m.Username,
		requestText:     m.Text,
		requestClientID: m.ClientID,
	}
	for number, value := range stringFields {
		if value != "" {
			b = protowire.AppendTag(b, protowire.Number(number), protowire.BytesType)
			b = protowire.AppendString(b, value)
		}
	}
	for _, number := range []protowire.Number{requestBot, requestUntilFinal} {
		b = protowire.AppendTag(b, number, protowire.VarintType)
		b = protowire.AppendVarint(b, 1) // true
	}
	return b
}

// numberIn returns an integer field of an encoded protobuf message, or 0 if the field is missing.
func numberIn(message []byte, number protowire.Number) uint64 {
	value, _ := protowire.ConsumeVarint(rawField(message, number))
	return value
}

// bytesIn returns a bytes or message field of an encoded protobuf message, or nil if the field is missing.
func bytesIn(message []byte, number protowire.Number) []byte {
	value, _ := protowire.ConsumeBytes(rawField(message, number))
	return value
}

// rawField returns the encoded value of a message's field, or nil if the message lacks it.
func rawField(message []byte, number protowire.Number) []byte {
	for {
		n, _, size := protowire.ConsumeField(message)
		if size < 0 {
			return nil
		}
		if n == number {
			return message[protowire.SizeTag(n):size]
		}
		message = message[size:]
	}
}

// rawCodec is a gRPC codec for messages that are already encoded.
type rawCodec struct{}

func (rawCodec) Name() string { return "proto" }

func (rawCodec) Marshal(v any) ([]byte, error) { return v.([]byte), nil }

func (rawCodec) Unmarshal(data []byte, v any) error {
	to, ok := v.(*[]byte)
	if !ok {
		return errors.New("a response must be a *[]byte")
	}
	*to = data
	return nil
}
