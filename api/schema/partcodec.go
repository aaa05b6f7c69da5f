package schema

import (
	"fmt"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	pb "tertulia/api/tertulia/v1"
)

// PartCodec is a Connect codec for binary protobuf, for the calls that stream a file. It decodes a part of the file
// into the memory that the message's Data already has. The standard codec allocates every part, which makes the
// garbage collector run many times a second.
type PartCodec struct{}

// Name returns the name of the standard codec, whose encoding PartCodec shares.
func (PartCodec) Name() string { return "proto" }

// Marshal encodes a message.
func (c PartCodec) Marshal(message any) ([]byte, error) { return c.MarshalAppend(nil, message) }

// MarshalAppend appends an encoded message to b.
func (PartCodec) MarshalAppend(b []byte, message any) ([]byte, error) {
	m, ok := message.(proto.Message)
	if !ok {
		return nil, fmt.Errorf("schema: %T is no protobuf message", message)
	}
	return proto.MarshalOptions{}.MarshalAppend(b, m)
}

// Unmarshal decodes a message.
func (PartCodec) Unmarshal(b []byte, message any) error {
	m, ok := message.(proto.Message)
	if !ok {
		return fmt.Errorf("schema: %T is no protobuf message", message)
	}
	switch m := m.(type) {
	case *pb.AddFileRequest:
		if data, ok := onlyData(b, m); ok {
			*m = pb.AddFileRequest{Data: append(m.GetData()[:0], data...)}
			return nil
		}
	case *pb.ReadFileResponse:
		if data, ok := onlyData(b, m); ok {
			*m = pb.ReadFileResponse{Data: append(m.GetData()[:0], data...)}
			return nil
		}
	}
	return proto.Unmarshal(b, m)
}

// onlyData returns the field "data" of an encoded message of m's type, if the message has no other field.
func onlyData(b []byte, m proto.Message) (data []byte, ok bool) {
	number, kind, n := protowire.ConsumeTag(b)
	if n < 0 || kind != protowire.BytesType {
		return nil, false
	}
	dataField := m.ProtoReflect().Descriptor().Fields().ByName("data")
	if number != dataField.Number() {
		return nil, false
	}
	data, length := protowire.ConsumeBytes(b[n:])
	return data, n+length == len(b)
}
