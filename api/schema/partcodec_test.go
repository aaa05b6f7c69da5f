package schema

import (
	"testing"

	"google.golang.org/protobuf/proto"

	pb "tertulia/api/tertulia/v1"
)

func TestPartCodecReusesBufferOnUnmarshal(t *testing.T) {
	memory := make([]byte, 4)
	got := &pb.ReadFileResponse{Data: memory}
	b, _ := proto.Marshal(&pb.ReadFileResponse{Data: []byte("part")})
	if err := (PartCodec{}).Unmarshal(b, got); err != nil || string(got.GetData()) != "part" || string(memory) != "part" {
		t.Errorf("decoded %q, and the memory has %q (%v)", got.GetData(), memory, err)
	}
}

func FuzzPartCodecDecodesLikeProtobuf(f *testing.F) {
	for _, seed := range []string{"", "\x12", "\x12\x02ab", "\x12\x03ab", "\x12\x01a\x12\x01b", "\x0a\x01n", "\x12\x01a\x18\x01", "\x10\x00"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		got, want := &pb.AddFileRequest{Name: "old", Data: []byte("old")}, &pb.AddFileRequest{}
		err, wantErr := PartCodec{}.Unmarshal(b, got), proto.Unmarshal(b, want)
		if (err == nil) != (wantErr == nil) || err == nil && !proto.Equal(got, want) {
			t.Errorf("decoded %v, %v; want %v, %v", got, err, want, wantErr)
		}
	})
}
