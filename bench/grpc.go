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

// This file is a client of Tertulia's gRPC service, on the library that etcd's client uses too. It encodes its few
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
	return grpc.NewClient(address, grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithDefaultCallOptions(grpc.ForceCodec(encoded{})))
}

// sendByGRPC sends a message, and returns its final index.
func sendByGRPC(ctx context.Context, conn *grpc.ClientConn, m message) (index uint64, err error) {
	var response []byte
	if err := conn.Invoke(ctx, "/tertulia.v1.ChatService/SendMessage", encodeRequest(m), &response); err != nil {
		return 0, err
	}
	return numberIn(response, responseIndex), nil
}

// sendStream is one call of SendStream, which all authors at a node share, as etcd's share one connection.
type sendStream struct {
	stream  grpc.ClientStream
	sending sync.Mutex
	tags    atomic.Uint64
	waiting sync.Map // a chan []byte for the outcome, by tag
}

func openStream(ctx context.Context, conn *grpc.ClientConn) (*sendStream, error) {
	stream, err := conn.NewStream(ctx, &grpc.StreamDesc{ClientStreams: true, ServerStreams: true}, "/tertulia.v1.SendService/SendStream")
	if err != nil {
		return nil, err
	}
	s := &sendStream{stream: stream}
	go func() { // it ends with the connection
		for response := []byte(nil); stream.RecvMsg(&response) == nil; {
			if to, ok := s.waiting.Load(numberIn(response, streamTag)); ok {
				to.(chan []byte) <- bytesIn(response, streamBody)
			}
		}
	}()
	return s, nil
}

// send sends a message, and returns its final index.
func (s *sendStream) send(ctx context.Context, m message) (index uint64, err error) {
	tag, answer := s.tags.Add(1), make(chan []byte, 1)
	s.waiting.Store(tag, answer)
	defer s.waiting.Delete(tag)
	request := protowire.AppendVarint(protowire.AppendTag(nil, streamTag, protowire.VarintType), tag)
	request = protowire.AppendBytes(protowire.AppendTag(request, streamBody, protowire.BytesType), encodeRequest(m))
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

func encodeRequest(m message) []byte {
	b := make([]byte, 0, 2*len(m.Text))
	for number, value := range []string{requestRoom: room, requestUsername: m.Username, requestText: m.Text, requestClientID: m.ClientID} {
		if value != "" {
			b = protowire.AppendString(protowire.AppendTag(b, protowire.Number(number), protowire.BytesType), value)
		}
	}
	for _, number := range []protowire.Number{requestBot, requestUntilFinal} {
		b = protowire.AppendVarint(protowire.AppendTag(b, number, protowire.VarintType), 1)
	}
	return b
}

func numberIn(message []byte, number protowire.Number) uint64 {
	value, _ := protowire.ConsumeVarint(field(message, number))
	return value
}

func bytesIn(message []byte, number protowire.Number) []byte {
	value, _ := protowire.ConsumeBytes(field(message, number))
	return value
}

// field returns the encoded value of a message's field, or nil if the message lacks it.
func field(message []byte, number protowire.Number) []byte {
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

// encoded is a gRPC codec for messages that are already encoded.
type encoded struct{}

func (encoded) Name() string { return "proto" }

func (encoded) Marshal(v any) ([]byte, error) { return v.([]byte), nil }

func (encoded) Unmarshal(data []byte, v any) error {
	to, ok := v.(*[]byte)
	if !ok {
		return errors.New("a response must be a *[]byte")
	}
	*to = data
	return nil
}
