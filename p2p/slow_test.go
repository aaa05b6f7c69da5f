package p2p

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peerstore"
	"github.com/libp2p/go-libp2p/p2p/protocol/ping"
	ma "github.com/multiformats/go-multiaddr"

	"tertulia/ordering"
	"tertulia/p2p/wire"
)

func TestFurtherPushesAreHeldUntilFirstIsAcknowledged(t *testing.T) {
	a := start(t, 1)
	fake, d, s := mute(t, a)
	defer fake.Close()
	for i := range uint64(20) {
		a.Send(d, testRoom, &ordering.Push{Run: testRun(1, i+1, freeBytes)})
	}
	r, pushes := wire.NewReader(s), 0
	for beats := 0; beats < 3; {
		f, err := r.Read()
		if err != nil {
			t.Fatal(err)
		}
		if _, ok := f.(*wire.Room); ok {
			pushes++
		} else if _, ok := f.(*wire.Heartbeat); ok && pushes > 0 {
			beats++
		}
	}
	if pushes != 1 {
		t.Errorf("%d pushes are on their way, want 1", pushes)
	}
}

func TestFileTransferBlocksUntilFlowControlProbeIsAnswered(t *testing.T) {
	a, b := pair(t)
	probed := make(chan struct{}, 1)
	b.host.SetStreamHandler(ping.ID, func(network.Stream) { probed <- struct{}{} }) // and no answer
	put(a.scribe, &a.scribe.file, func(_ wire.FileRequest, send func(wire.Frame) error) error {
		return send(&wire.FilePiece{Data: make([]byte, 100_000)})
	})
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go func() {
		select {
		case <-probed:
			cancel()
		case <-ctx.Done():
		}
	}()
	if b.File(ctx, a.Self(), wire.FileRequest{Count: 1}, func(int, []byte) error { return nil }) == nil {
		t.Error("the piece has come without a probe")
	}
}

func TestSlowFrameDoesNotTimeOutWhileBytesArrive(t *testing.T) {
	b := start(t, 2)
	b.slowest = 2 * time.Second
	fake, d := stranger(t, 1, b)
	fake.SetStreamHandler(protocolFetch, func(s network.Stream) {
		w := wire.NewWriter(dribble{s, fetchLeastBytes, b.slowest * 3 / 10})
		if w.Write(&wire.FetchRun{Run: testRun(1, 1, ordering.MaxBody)}) == nil {
			_ = w.Send(&wire.FetchEnd{}) // the fetch tells
		}
	})
	if _, err := b.Fetch(t.Context(), d, wire.FetchRequest{}, func(ordering.Run) error { return nil }); err != nil {
		t.Error(err)
	}
}

// dribble writes so many bytes after each pause.
type dribble struct {
	network.Stream
	bytes int
	pause time.Duration
}

func (d dribble) Write(b []byte) (int, error) {
	for part := range slices.Chunk(b, d.bytes) {
		time.Sleep(d.pause)
		if _, err := d.Stream.Write(part); err != nil {
			return 0, err
		}
	}
	return len(b), nil
}

func TestPartialFrameClearsSuspicionOfPeer(t *testing.T) {
	a := start(t, 1)
	fake, d, s := mute(t, a)
	defer fake.Close()
	a.await(t, "suspected", d)
	go func() {
		_ = wire.NewWriter(dribble{s, 1, 20 * time.Millisecond}).Send(room(&ordering.Raft{Data: make([]byte, 10_000)})) // it never ends
	}()
	if what, suspected := a.next(t, d, "suspected", "down"); what != "suspected" || suspected != false {
		t.Errorf("%s, %v", what, suspected)
	}
}

func TestSessionSurvivesShortSilenceUnlessPeerHasNewAddress(t *testing.T) {
	a := start(t, 1)
	fake, d, _ := mute(t, a)
	defer fake.Close()
	a.await(t, "suspected", d)
	s := a.session(d)
	place := migrationDetector{s: s, known: a.host.Peerstore().Addrs(fake.ID())}
	s.mu.Lock()
	s.detector.Alive(time.Now().Add(-4 * time.Second))
	s.mu.Unlock()
	if _, dead := s.checkLiveness(time.Now()); dead || place.hasLeft(time.Now()) {
		t.Error("a silence of 4 s ends the session")
	}
	a.host.Peerstore().AddAddr(fake.ID(), ma.StringCast("/ip4/127.0.0.1/tcp/1"), peerstore.TempAddrTTL)
	if !place.hasLeft(time.Now()) {
		t.Error("a silent peer with a new address keeps its session")
	}
}
