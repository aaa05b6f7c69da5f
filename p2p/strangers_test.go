package p2p

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/binary"
	"errors"
	"io"
	"log/slog"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"

	"tertulia/election"
	"tertulia/ordering"
	"tertulia/p2p/discovery"
	"tertulia/p2p/internal/gate"
	"tertulia/p2p/wire"
)

// stranger is a host without our code, connected to a node.
func stranger(t *testing.T, seed byte, to *node) (host.Host, ordering.DeviceKey) {
	t.Helper()
	h, err := newHost(Config{Key: testKey(seed), Listen: onTCP, Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { h.Close() })
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	if err := h.Connect(ctx, peer.AddrInfo{ID: to.host.ID(), Addrs: to.host.Addrs()}); err != nil {
		t.Fatal(err)
	}
	d, err := deviceOf(h.ID())
	if err != nil {
		t.Fatal(err)
	}
	return h, d
}

// untilMeasured waits until n knows the round-trip time to h. Before that, its timeouts allow for the slowest link.
func untilMeasured(t *testing.T, n *node, h host.Host) {
	t.Helper()
	eventually(t, "the round trip is measured", func() bool {
		conns := n.host.Network().ConnsToPeer(h.ID())
		return len(conns) > 0 && transportRTT(conns[0]) < time.Second
	})
}

// idle opens a stream on which a frame begins and does not go on.
func idle(t *testing.T, h host.Host, to *node, id protocol.ID) network.Stream {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	s, err := h.NewStream(ctx, to.host.ID(), id)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.Write([]byte{100}); err != nil {
		t.Fatal(err)
	}
	return s
}

// crowd has strangers take all the places of a gate that they can get, for good.
func crowd(t *testing.T, a *node, id protocol.ID, g *gate.Gate) {
	t.Helper()
	const peers, each = 16, gate.JoinsInWindow // more streams than there are places
	var refused atomic.Int64
	for seed := range byte(peers) {
		h, _ := stranger(t, 100+seed, a)
		for range each {
			s := idle(t, h, a, id)
			go func() {
				_, _ = s.Read(make([]byte, 1)) // ends with the stream
				refused.Add(1)
			}()
		}
	}
	deadline := time.After(patience)
	for g.Serving()+int(refused.Load()) < peers*each {
		select {
		case <-deadline:
			t.Fatalf("%d streams are served, %d refused", g.Serving(), refused.Load())
		case <-time.After(time.Millisecond):
		}
	}
}

func TestStrangersCannotExhaustJoinStreamsForMembers(t *testing.T) {
	a, b := start(t, 1), start(t, 2)
	a.idle = time.Hour
	put(a.scribe, &a.scribe.admit, func(ordering.DeviceKey, wire.JoinRequest) wire.JoinReply {
		return wire.JoinReply{Refused: wire.RefusedUsedUp}
	})
	a.keeps([]ordering.DeviceKey{b.Self()})
	crowd(t, a, protocolJoin, a.gates[protocolJoin])
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	reply, _, err := b.Join(ctx, a.Addrs(), nil, func(ordering.DeviceKey) wire.JoinRequest { return wire.JoinRequest{Name: "n2"} })
	if err != nil || reply.Refused != wire.RefusedUsedUp {
		t.Errorf("a member is answered %+v, %v", reply, err)
	}
}

func TestStrangersCannotExhaustPeerStreamsForMembers(t *testing.T) {
	a := start(t, 1)
	a.idle = time.Hour
	a.keeps([]ordering.DeviceKey{ordering.DeviceKey(testKey(2).Public().(ed25519.PublicKey))})
	crowd(t, a, protocolPeer, a.gates[protocolPeer])
	fake, _, _ := mute(t, a) // has one try
	fake.Close()
}

func TestStrangersRequestsAreNotRead(t *testing.T) {
	for _, id := range []protocol.ID{protocolFetch, protocolFinals, protocolKeys} {
		a := start(t, 1)
		h, d := stranger(t, 2, a)
		s := idle(t, h, a, id)
		if got := a.await(t, "refused", d); got != ordering.NotMember {
			t.Errorf("%s: refused as %v, want not-member", id, got)
		}
		ended(t, s)
	}
}

// ended waits until a node has broken a stream off.
func ended(t *testing.T, s network.Stream) {
	t.Helper()
	if err := s.SetReadDeadline(time.Now().Add(patience)); err != nil {
		t.Fatal(err)
	}
	if _, err := io.Copy(io.Discard, s); !errors.Is(err, network.ErrReset) {
		t.Errorf("the stream ends with %v, want a reset", err)
	}
}

func TestStrangersIdleStreamsTimeOutQuickly(t *testing.T) {
	a := start(t, 1)
	a.idle = 200 * time.Millisecond
	h, _ := stranger(t, 2, a)
	// Until then, the node allows for the slowest link.
	eventually(t, "the node has measured the round trip", func() bool {
		conns := a.host.Network().ConnsToPeer(h.ID())
		return len(conns) > 0 && transportRTT(conns[0]) < election.MaxRTT
	})
	for _, id := range []protocol.ID{protocolJoin, protocolPeer} {
		began := time.Now()
		ended(t, idle(t, h, a, id))
		if took := time.Since(began); took > helloWait-time.Second {
			t.Errorf("%s: an idle stream is kept for %v", id, took)
		}
	}
}

func TestAdmittedPeerCanFetchImmediately(t *testing.T) {
	a, b := start(t, 1), start(t, 2)
	put(a.scribe, &a.scribe.admit, func(ordering.DeviceKey, wire.JoinRequest) wire.JoinReply {
		return wire.JoinReply{Genesis: testRun(1, 1, 10)}
	})
	put(a.scribe, &a.scribe.answer, func(context.Context, wire.FetchRequest, func(ordering.Run) error) (bool, error) { return true, nil })
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	b.Remember(a.Self(), a.Addrs())
	fetch := func() (bool, error) {
		return b.Fetch(ctx, a.Self(), wire.FetchRequest{}, func(ordering.Run) error { return nil })
	}
	if _, err := fetch(); err == nil {
		t.Error("a stranger is answered")
	}
	if _, _, err := b.Join(ctx, a.Addrs(), nil, func(ordering.DeviceKey) wire.JoinRequest { return wire.JoinRequest{Name: "n2"} }); err != nil {
		t.Fatal(err)
	}
	if more, err := fetch(); !more || err != nil {
		t.Errorf("who was admitted is answered %v, %v", more, err)
	}
	a.keeps([]ordering.DeviceKey{b.Self()})
	a.keeps(nil)
	if _, err := fetch(); err == nil {
		t.Error("who is no member any more is answered")
	}
}

// refusals counts what a Handler is told of one device until it is down.
func (s *scribe) refusals(t *testing.T, d ordering.DeviceKey) (count int) {
	t.Helper()
	timeout := time.After(patience)
	for {
		select {
		case c := <-s.calls:
			if c.who == d && c.what == "down" {
				return count
			}
			if c.who == d && c.what == "refused" {
				count++
			}
		case <-timeout:
			t.Fatal("the peer stays up")
		}
	}
}

func TestStreamOfBadFramesEnds(t *testing.T) {
	misplaced, err := wire.Encode(&wire.FetchEnd{})
	if err != nil {
		t.Fatal(err)
	}
	misplaced = append(binary.BigEndian.AppendUint32(nil, uint32(len(misplaced))), misplaced...)
	for name, frame := range map[string][]byte{"malformed": {0, 0, 0, 1, 1}, "misplaced": misplaced} {
		t.Run(name, func(t *testing.T) {
			var log bytes.Buffer
			a := start(t, 1, func(c *Config) { c.Log = slog.New(slog.NewTextHandler(&log, nil)) })
			fake, d, s := mute(t, a)
			defer fake.Close()
			if _, err := s.Write(bytes.Repeat(frame, 3*maxRefusals)); err != nil {
				t.Fatal(err)
			}
			if got := a.refusals(t, d); got != maxRefusals+1 {
				t.Errorf("%d frames were refused, want %d", got, maxRefusals+1)
			}
			if err := a.stop(); err != nil {
				t.Fatal(err)
			}
			if got := strings.Count(log.String(), "refused what a peer sent"); got != 1 {
				t.Errorf("%d lines of the log, want 1:\n%s", got, log.String())
			}
		})
	}
}

// A node tells of itself, and of others, only to those that share a room with it and them.
func TestStrangersLearnNeitherNamesNorMembers(t *testing.T) {
	a, b := start(t, 1), start(t, 3)
	befriend(a, b)
	a.await(t, "up", b.Self())
	a.Share(b.Self(), []ordering.RoomID{testRoom})
	h, d, s := mute(t, a)
	defer h.Close()
	if agent, err := h.Peerstore().Get(a.host.ID(), "AgentVersion"); err != nil || agent != "tertulia" {
		t.Errorf("the host calls itself %v, %v", agent, err)
	}
	r, w := wire.NewReader(s), wire.NewWriter(s)
	// next returns the next frame that is no empty heartbeat, or nil after some of these.
	next := func() wire.Frame {
		for range 5 {
			f, err := r.Read()
			if err = errors.Join(err, w.Send(&wire.Heartbeat{Counter: 2})); err != nil { // it is alive
				t.Fatal(err)
			}
			if beat, is := f.(*wire.Heartbeat); !is || len(beat.Hears) > 0 {
				return f
			}
		}
		return nil
	}
	if hello, ok := next().(*wire.Hello); !ok || strings.Contains(hello.Name, a.cfg.Name) || hello.Version != "" {
		t.Errorf("a stranger is told %+v", hello)
	}
	for _, room := range []ordering.RoomID{{}, {1}} {
		if f := next(); f != nil {
			t.Errorf("one that shares no room with b is told %+v", f)
		}
		if room == (ordering.RoomID{}) {
			a.Share(d, []ordering.RoomID{{1}})
			if f, ok := next().(*wire.Rooms); !ok || f.Name != a.cfg.Name || f.Version != a.cfg.Version {
				t.Errorf("a member is told %+v", f)
			}
		}
	}
	a.Share(d, []ordering.RoomID{testRoom})
	if _, ok := next().(*wire.Rooms); !ok {
		t.Error("a member is not told of the room")
	}
	f := next()
	if _, where := f.(*wire.PeerRecords); where {
		f = next()
	}
	if beat, ok := f.(*wire.Heartbeat); !ok || !slices.Contains(beat.Hears, b.Self()) {
		t.Errorf("a member of the same room is told %+v", f)
	}
}

func TestStrangersCannotCrowdOutMemberAddresses(t *testing.T) {
	a, b := start(t, 1), start(t, 2)
	for i := range uint32(maxRemembered) {
		a.learn(ordering.DeviceKey(binary.BigEndian.AppendUint32(make([]byte, 28), i)), discovery.Signed{Seq: 1})
	}
	befriend(a, b)
	a.await(t, "addrs", b.Self())
}
