package p2p

import (
	"context"
	"math"
	"testing"
	"time"

	"tertulia/ordering"
	"tertulia/p2p/discovery"
)

// apart returns two members that reach each other through a third one alone. The first
// has the smaller key.
func apart(t *testing.T) (a, b *node) {
	t.Helper()
	a, b, between := start(t, 1), start(t, 2), start(t, 3)
	if a.self.Compare(b.self) > 0 {
		a, b = b, a
	}
	between.keeps([]ordering.DeviceKey{a.Self(), b.Self()})
	for _, x := range []*node{a, b} {
		between.records.mu.Lock()
		between.records.signed[x.Self()] = discovery.Signed{Seq: math.MaxUint64} // so that it does not pass on where they are
		between.records.mu.Unlock()
		between.Share(x.Self(), []ordering.RoomID{testRoom})
	}
	for _, x := range [][2]*node{{a, b}, {b, a}} {
		x[0].Remember(between.Self(), between.Addrs())
		x[0].keeps([]ordering.DeviceKey{between.Self(), x[1].Self()})
	}
	a.await(t, "up", b.Self())
	b.await(t, "up", a.Self())
	if !a.way(b).Relayed || !b.way(a).Relayed {
		t.Fatal("the two are connected directly")
	}
	return a, b
}

// way is how a node reaches another.
func (x *node) way(to *node) Peer {
	for _, p := range x.Peers() {
		if p.Device == to.Self() {
			return p
		}
	}
	return Peer{}
}

func TestSessionMovesFromRelayToDirectConnectionWithoutLoss(t *testing.T) {
	a, b := apart(t)
	both := [][2]*node{{a, b}, {b, a}}
	a.Remember(b.Self(), b.Addrs())
	go a.dialDirect(b.host.ID())
	sent, after := uint64(0), 0
	for deadline := time.Now().Add(patience); after < 100; sent++ {
		for _, x := range both {
			x[0].Send(x[1].Self(), testRoom, &ordering.Push{Run: testRun(1, sent+1, 100)})
		}
		if !a.way(b).Relayed && !b.way(a).Relayed {
			after++
		}
		if time.Now().After(deadline) {
			t.Fatal("the session stays at the relay")
		}
		time.Sleep(time.Millisecond)
	}
	for _, x := range both {
		for i := range sent {
			what, value := x[0].next(t, x[1].Self(), "message", "down", "suspected")
			if push, ok := value.(*ordering.Push); !ok || push.Run.First().Seq != i+1 {
				t.Fatalf("%s %v comes instead of message %d", what, value, i+1)
			}
		}
	}
}

func TestOnlyBootstrapNodesRelayForStrangers(t *testing.T) {
	for _, bootstrap := range []bool{false, true} {
		a := start(t, 1, func(c *Config) { c.Bootstrap = bootstrap })
		b := start(t, 2)
		ctx, cancel := context.WithTimeout(context.Background(), patience)
		defer cancel()
		b.Meet(a.Addrs())
		b.await(t, "up", a.Self())
		if err := b.reservations.reserve(ctx, a.host.ID()); (err == nil) != bootstrap {
			t.Errorf("at a bootstrap node: %v; a stranger reserves a place: %v", bootstrap, err)
		}
	}
}
