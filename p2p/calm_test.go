package p2p

import (
	"slices"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"

	"tertulia/ordering"
	"tertulia/p2p/discovery"
)

// calmPair returns two members whose link has become calm.
func calmPair(t *testing.T) (a, b *node) {
	t.Helper()
	a, b = pair(t)
	a.Members(map[ordering.DeviceKey]LinkPriority{b.Self(): Calm})
	b.Members(map[ordering.DeviceKey]LinkPriority{a.Self(): Calm})
	eventually(t, "the link is calm", func() bool { return a.isCalmWith(b) && b.isCalmWith(a) })
	return a, b
}

func (x *node) isCalmWith(y *node) bool { return x.intervalWith(y) > 10*time.Second }

func (x *node) intervalWith(y *node) time.Duration {
	s := x.session(y.Self())
	if s == nil {
		return 0
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.detector.Interval()
}

// beforeTheNextBeat fails the test if a node has run for so long that a calm link has had a heartbeat anyway.
func (x *node) beforeTheNextBeat(t *testing.T) {
	t.Helper()
	if time.Since(x.epoch) >= 20*time.Second {
		t.Error("it came with the next regular heartbeat")
	}
}

func TestStrangersUseSlowHeartbeatsUnlessOneIsABootstrapNode(t *testing.T) {
	a, b := start(t, 1), start(t, 2)
	a.Remember(b.Self(), b.Addrs())
	if err := a.connManager.open(t.Context(), b.Self(), patience); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the link is calm", func() bool { return a.isCalmWith(b) })
	a.Meet(b.Addrs())
	eventually(t, "the link is quick", func() bool { return !b.isCalmWith(a) })
}

func TestCalmLinkReportsNewPeerBeforeNextHeartbeat(t *testing.T) {
	a, b := calmPair(t)
	c := start(t, 3)
	a.Share(b.Self(), []ordering.RoomID{testRoom})
	a.Share(c.Self(), []ordering.RoomID{testRoom})
	a.Remember(c.Self(), c.Addrs())
	a.Members(map[ordering.DeviceKey]LinkPriority{b.Self(): Calm, c.Self(): Calm})
	for heard := false; !heard; {
		heard = slices.Contains(b.await(t, "hears", a.Self()).([]ordering.DeviceKey), c.Self())
	}
	a.beforeTheNextBeat(t)
}

func TestPushOnSlowHeartbeatLinkTriggersEarlyHeartbeatReply(t *testing.T) {
	a, b := calmPair(t)
	s, asked := a.session(b.Self()), time.Now().Add(time.Second)
	eventually(t, "a heartbeat", func() bool {
		a.Send(b.Self(), testRoom, &ordering.Push{Run: testRun(1, 1, 1)})
		s.mu.Lock()
		defer s.mu.Unlock()
		return s.echoAt.After(asked)
	})
	b.beforeTheNextBeat(t)
}

func TestClearedSuspicionIsNotReportedToHandler(t *testing.T) {
	a, b := calmPair(t)
	s := a.session(b.Self())
	var told chan struct{}
	// A heartbeat or a busy reader can prevent the suspicion. The attempt is then repeated.
	eventually(t, "the suspicion", func() bool {
		s.link.deliver.Lock()
		for len(a.calls) > 0 {
			<-a.calls
		}
		s.mu.Lock()
		s.detector.Alive(time.Now().Add(-s.detector.Timeout()))
		s.mu.Unlock()
		told = make(chan struct{})
		go func() {
			defer close(told)
			s.checkLiveness(time.Now())
		}()
		for range 100 {
			if s.status().suspected {
				return true
			}
			time.Sleep(time.Millisecond)
		}
		s.link.deliver.Unlock()
		<-told
		return false
	})
	s.mu.Lock() // as the reader does, which overtakes
	s.detector.Alive(time.Now())
	s.state.suspected = false
	s.mu.Unlock()
	s.link.deliver.Unlock()
	<-told
	// The backdated sign of life can make a second connection look like a move of the peer. That ends the session and
	// drops what is on its way, so the message is repeated.
	eventually(t, "a message", func() bool {
		b.Send(a.Self(), testRoom, &ordering.Digest{})
		for len(a.calls) > 0 {
			switch c := <-a.calls; c.what {
			case "suspected":
				t.Fatal("the Handler is left to believe that the peer is silent")
			case "message":
				return true
			}
		}
		return false
	})
}

func TestAnUnusedConnectionWithADistantMemberIsClosed(t *testing.T) {
	a, near := pair(t)
	distant := start(t, 3)
	a.Members(map[ordering.DeviceKey]LinkPriority{near.Self(): Quick, distant.Self(): Distant})
	if err := a.host.Connect(t.Context(), peer.AddrInfo{ID: distant.host.ID(), Addrs: distant.host.Addrs()}); err != nil {
		t.Fatal(err)
	}
	used := a.session(near.Self()).Conn()
	eventually(t, "the end of the connection", func() bool {
		a.closeUnusedAt(time.Now().Add(unusedAfter))
		return !a.isDirect(distant.host.ID())
	})
	if used.IsClosed() {
		t.Error("the connection of a session is closed")
	}
}

func TestNearbyStrangersAreNotDialledBeyondMaxNearby(t *testing.T) {
	a, b := start(t, 1), start(t, 2)
	a.Remember(b.Self(), b.Addrs())
	a.peers.mu.Lock()
	for i := range byte(maxNearby + 1) {
		a.peers.found[ordering.DeviceKey{i}] = time.Now()
	}
	l := a.link(b.Self())
	a.peers.mu.Unlock()
	if a.greetNearby(l, false); a.isDirect(b.host.ID()) {
		t.Error("they are connected")
	}
}

func TestTheDHTDialsNobodyInAPrivateNetwork(t *testing.T) {
	first := start(t, 1, func(c *Config) { c.NoDHT, c.Bootstrap = false, true })
	withDHT := func(c *Config) { c.NoDHT, c.BootstrapAddrs = false, first.Addrs() }
	a, b := start(t, 2, withDHT), start(t, 3, withDHT)
	eventually(t, "the first knows both", func() bool { return first.dht.RoutingTable().Size() == 2 })
	eventually(t, "a provides the room", func() bool { return a.Provide(t.Context(), testRoom) == nil })
	if a.isDirect(b.host.ID()) {
		t.Error("they are connected")
	}
}

func TestAddressesLearnedBeforeMembershipAreKept(t *testing.T) {
	a, b := pair(t)
	c := start(t, 3)
	var signed discovery.Signed
	eventually(t, "signed addresses", func() (ok bool) {
		signed, ok = discovery.Own(c.host)
		return ok
	})
	a.learnAll(b.Self(), [][]byte{signed.Bytes})
	a.keeps([]ordering.DeviceKey{b.Self(), c.Self()})
	a.await(t, "up", c.Self())
}

func TestHeartbeatsSlowDownWhenIdleAndSpeedUpOnNextMessage(t *testing.T) {
	a, b := pair(t)
	both := func(interval time.Duration) func() bool {
		return func() bool { return a.intervalWith(b) == interval && b.intervalWith(a) == interval }
	}
	eventually(t, "the link is idle", both(time.Second))
	a.beforeTheNextBeat(t)
	a.Send(b.Self(), testRoom, &ordering.Push{Run: testRun(1, 1, 1)})
	eventually(t, "the link is quick", both(100*time.Millisecond))
}

func TestSlowHeartbeatLinkReportsLostMemberAfterDelay(t *testing.T) {
	a, b := calmPair(t)
	s := &session{k: a.connManager, beat: beat{calm: true, told: []ordering.DeviceKey{b.Self()}}}
	before := time.Now()
	if s.newsDue().After(before) {
		t.Error("the report waits although nobody is lost")
	}
	s.beat.told = append(s.beat.told, ordering.DeviceKey{3})
	due := s.newsDue()
	if due.Before(before.Add(lossPause)) || !s.newsDue().Equal(due) {
		t.Errorf("the loss is reported after %s, and then after %s", due.Sub(before), s.newsDue().Sub(before))
	}
}
