package track

import (
	"io"
	"strings"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	ma "github.com/multiformats/go-multiaddr"
)

// stream has something to read, and notes what is written and its end.
type stream struct {
	network.Stream
	in  io.Reader
	out string
}

func (s *stream) Read(b []byte) (int, error)       { return s.in.Read(b) }
func (s *stream) Write(b []byte) (int, error)      { s.out += string(b); return len(b), nil }
func (s *stream) CloseWrite() error                { s.out += "."; return nil }
func (s *stream) SetWriteDeadline(time.Time) error { return nil }
func (s *stream) Conn() network.Conn               { return relayed{} }

type relayed struct{ network.Conn }

func (relayed) RemoteMultiaddr() ma.Multiaddr { return ma.StringCast("/p2p-circuit") }

func TestStreamMigrationLosesNoBytesAndClosesOldStreamFirst(t *testing.T) {
	old, next := &stream{in: strings.NewReader("ab")}, &stream{in: strings.NewReader("cd")}
	k, moves := New(old), 0
	k.Moved = func() { moves++ }
	if err := k.Offer(next); err != nil || k.Offer(next) == nil {
		t.Fatalf("the first offer fails, or the second does not: %v", err)
	}
	k.WriteBy([]byte("before"), time.Time{})
	read, err := io.ReadAll(k)
	k.WriteBy([]byte("after"), time.Time{})
	if err != nil || string(read) != "abcd" || moves != 1 || old.out != "before." || next.out != "after" {
		t.Errorf("read %q in %d moves, %v; wrote %q and %q", read, moves, err, old.out, next.out)
	}
}
