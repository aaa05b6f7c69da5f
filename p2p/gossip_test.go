package p2p

import (
	"context"
	"crypto/sha256"
	"slices"
	"testing"
	"time"

	pubsub "github.com/libp2p/go-libp2p-pubsub"
	pb "github.com/libp2p/go-libp2p-pubsub/pb"
	"github.com/libp2p/go-libp2p/core/peer"

	"tertulia/internal/testing/testenv"
	"tertulia/ordering"
)

func init() { gossipInterval = time.Second }

// heckler gossips in testRoom without our code.
type heckler struct {
	*pubsub.Topic
	ps     *pubsub.PubSub
	sub    *pubsub.Subscription
	host   peer.ID
	device ordering.DeviceKey
}

func newHeckler(t *testing.T, seed byte, to *node) heckler {
	t.Helper()
	h, d := stranger(t, seed, to)
	ctx, cancel := context.WithCancel(context.Background())
	t.Cleanup(cancel)
	ps, err := pubsub.NewGossipSub(ctx, h, pubsub.WithMessageSignaturePolicy(pubsub.StrictNoSign), pubsub.WithNoAuthor(),
		pubsub.WithMessageIdFn(func(m *pb.Message) string { s := sha256.Sum256(m.GetData()); return string(s[:]) }))
	if err != nil {
		t.Fatal(err)
	}
	topic, err := ps.Join(topicOf(testRoom))
	if err != nil {
		t.Fatal(err)
	}
	sub, err := topic.Subscribe()
	if err != nil {
		t.Fatal(err)
	}
	return heckler{topic, ps, sub, h.ID(), d}
}

func (h heckler) say(t *testing.T, run ordering.Run) {
	t.Helper()
	if err := h.Publish(context.Background(), run.Bytes()); err != nil {
		t.Fatal(err)
	}
}

// knows reports whether the node told the heckler that it gossips in the room.
func (h heckler) knows(x *node) bool { return slices.Contains(h.ps.ListPeers(h.String()), x.host.ID()) }

// hears reports whether another's run comes soon.
func (h heckler) hears() bool {
	ctx, cancel := context.WithTimeout(context.Background(), 100*time.Millisecond)
	defer cancel()
	for {
		m, err := h.sub.Next(ctx)
		if err != nil || m.ReceivedFrom != h.host {
			return err == nil
		}
	}
}

// eventually repeats try until it succeeds.
func eventually(t testing.TB, what string, try func() bool) {
	t.Helper()
	for end := time.Now().Add(patience); !try(); time.Sleep(time.Millisecond) { // a loop without a pause starves the nodes
		if time.Now().After(end) {
			t.Fatalf("it never happens that %s", what)
		}
	}
}

// gossiped reports whether a run of an author, after a seq, comes to a node by gossip soon.
func (s *scribe) gossiped(author ordering.DeviceKey, after uint64) bool {
	for soon := time.After(100 * time.Millisecond); ; {
		select {
		case c := <-s.calls:
			if c.what != "gossip" {
				continue
			}
			if first := c.value.(ordering.Run).First(); first.Origin.Device == author && first.Seq > after {
				return true
			}
		case <-soon:
			return false
		}
	}
}

func TestOnlyMembersGossip(t *testing.T) {
	testenv.Slow(t)
	a, b := pair(t)
	a.gossipsWith(b.Self())
	x := newHeckler(t, 3, a)
	b.gossipsWith(a.Self(), x.device)
	seq := uint64(0)
	publish := func() {
		seq++
		a.Publish(testRoom, testRun(1, seq, 10))
		x.say(t, testRun(3, seq, 10))
	}
	silent := func(who string) {
		t.Helper()
		if x.knows(a) {
			t.Errorf("%s knows that a is in the room", who)
		}
		before := seq
		for range 15 { // longer than a heartbeat of gossip
			if publish(); x.hears() {
				t.Fatalf("%s hears what a writes", who)
			}
			if b.gossiped(x.device, before) {
				t.Fatalf("a passes on what %s writes", who)
			}
		}
	}
	eventually(t, "b hears a", func() bool { publish(); return b.gossiped(a.Self(), 0) })
	silent("a stranger")
	a.gossipsWith(b.Self(), x.device)
	eventually(t, "a new member hears a", func() bool { publish(); return x.hears() })
	eventually(t, "a passes on what a new member writes", func() bool { publish(); return b.gossiped(x.device, 0) })
	a.gossipsWith(b.Self())
	for x.hears() { // what was under way
	}
	silent("a removed member")
}

func TestPeerRemovedFromRoomGetsNoGossipDespiteOtherSharedRoom(t *testing.T) {
	a, b := pair(t)
	x := newHeckler(t, 3, a)
	other := ordering.RoomID{1}
	rooms := map[ordering.RoomID][]ordering.DeviceKey{testRoom: {b.Self(), x.device}, other: {x.device}}
	a.Topics(rooms)
	b.gossipsWith(a.Self())
	seq := uint64(0)
	publish := func() { seq++; a.Publish(testRoom, testRun(1, seq, 10)) }
	eventually(t, "a member hears a", func() bool { publish(); return x.hears() })
	rooms[testRoom] = rooms[testRoom][:1]
	a.Topics(rooms)
	for x.hears() { // what was under way
	}
	for range 15 {
		if publish(); x.hears() {
			t.Fatal("one who was removed from a room hears it")
		}
	}
}

func TestForgedGossipIsNotPassedOn(t *testing.T) {
	a, b := pair(t)
	x, y := newHeckler(t, 3, a), newHeckler(t, 4, a)
	a.gossipsWith(b.Self(), x.device, y.device)
	b.gossipsWith(a.Self(), x.device)
	seq := uint64(0)
	eventually(t, "a passes on gossip", func() bool {
		seq++
		x.say(t, testRun(3, seq, 10))
		return b.gossiped(x.device, 0)
	})
	eventually(t, "both can gossip with a", func() bool { return y.knows(a) })

	forged := testRun(3, 1_000_000, 10)
	forged.Sig[0] ^= 1
	elsewhere := ordering.Seal(ordering.Entry{Room: ordering.RoomID{1}, Origin: forged.Origin(), Seq: 1, TS: 1, Kind: ordering.KindNull})
	x.say(t, forged)
	if got := a.await(t, "refused", x.device); got != ordering.BadSignature {
		t.Errorf("refused as %v, want bad-signature", got)
	}
	y.say(t, forged) // the same again costs nothing
	y.say(t, ordering.SignRun(testKey(3), elsewhere).Run())
	if got := a.await(t, "refused", y.device); got != ordering.WrongRoom {
		t.Errorf("refused as %v, want wrong-room", got)
	}
	last := testRun(3, 2_000_000, 10)
	x.say(t, last)
	for timeout := time.After(patience); ; {
		select {
		case c := <-b.calls:
			if c.what == "refused" {
				t.Errorf("a passed on what b refuses as %v", c.value)
			}
			if c.what != "gossip" {
				continue
			}
			run := c.value.(ordering.Run)
			if _, err := ordering.VerifyRun(run); err != nil || run.First().Room != testRoom {
				t.Errorf("b is given a run of %s: %v", run.First().Room, err)
			}
			if slices.Equal(run.Bytes(), last.Bytes()) {
				return
			}
		case <-timeout:
			t.Fatal("the last run does not arrive")
		}
	}
}
