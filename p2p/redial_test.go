package p2p

import (
	"context"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"

	"tertulia/election"
	"tertulia/internal/async/wake"
	"tertulia/ordering"
)

func TestDialTimeoutsFollowTheRoundTrip(t *testing.T) {
	if got := dialTimeout(0, false, time.Millisecond); got != attemptShort {
		t.Errorf("on a local network: %v", got)
	}
	if got := dialTimeout(0, false, time.Second); got < 5*time.Second {
		t.Errorf("on a slow link: %v", got)
	}
	for _, relayed := range []bool{false, true} {
		if got := dialTimeout(quickAttempts, relayed, 0); got < dialRoundTrips*election.MaxRTT {
			t.Errorf("on an unknown link: %v", got)
		}
	}
}

func TestRedialPausesOnlyForCalmPeerWhileConnectedToLargeGroup(t *testing.T) {
	others := []ordering.DeviceKey{{1}}
	for name, c := range map[string]struct {
		members   int
		reachable []ordering.DeviceKey
		isQuick   bool
		pauses    bool
	}{
		"a calm peer":       {members: ordering.MaxView, reachable: others, pauses: true},
		"a watched peer":    {members: ordering.MaxView, reachable: others, isQuick: true},
		"all peers lost":    {members: ordering.MaxView},
		"a few peers known": {members: ordering.MaxView - 1, reachable: others},
	} {
		synctest.Test(t, func(t *testing.T) {
			b := &base{ctx: t.Context()}
			k := &connManager{base: b, peers: newPeers(b)}
			for i := range c.members {
				k.peers.links[ordering.DeviceKey{byte(i)}] = &link{member: true, retry: wake.New()}
			}
			k.peers.reachable.Store(&c.reachable)
			lost := k.peers.links[ordering.DeviceKey{}]
			lost.quick.Store(c.isQuick)

			began := time.Now()
			k.yieldToElection(lost)
			took := time.Since(began)
			if paused := took >= crowdPause; paused != c.pauses || took > 2*crowdPause {
				t.Errorf("%s: the search begins after %v", name, took)
			}
		})
	}
}

// startResolving starts a node for which every name is loopback. Addresses with names count as remote.
func startResolving(t *testing.T) *node {
	return start(t, 1, func(c *Config) {
		c.LookupIP = func(context.Context, string) ([]net.IPAddr, error) {
			return []net.IPAddr{{IP: net.IPv4(127, 0, 0, 1)}}, nil
		}
	})
}

func TestExhaustedRedialBudgetAllowsOnlyTCPProbesAndLocalDials(t *testing.T) {
	for name, c := range map[string]struct {
		listen []string
		host   string
		found  bool
	}{
		"remote TCP":  {onTCP, "/dns4/peer.test", true},
		"remote QUIC": {onQUIC, "/dns4/peer.test", false},
		"local TCP":   {onTCP, "/ip4/127.0.0.1", true},
		"local QUIC":  {onQUIC, "/ip4/127.0.0.1", true},
	} {
		t.Run(name, func(t *testing.T) {
			a, b := startResolving(t), start(t, 2, func(cfg *Config) { cfg.Listen = c.listen })
			stale := start(t, 3, func(cfg *Config) { cfg.Listen = onQUIC })
			a.learnAddrs(peer.AddrInfo{ID: b.host.ID(), Addrs: []ma.Multiaddr{
				ma.StringCast(c.host).Encapsulate(b.host.Addrs()[0][1:]),
				ma.StringCast("/dns4/stale.test").Encapsulate(stale.host.Addrs()[0][1:]),
			}})
			s := &search{Search: a.redials.Begin(time.Now())}
			s.Dial(time.Now(), 1<<30)
			a.peers.mu.Lock()
			l := a.link(b.Self())
			a.peers.mu.Unlock()
			if found := a.attempt(l, s); found != c.found {
				t.Errorf("found: %t", found)
			}
		})
	}
}

func TestPresenceProbeFailsIfAnotherNodeListensAtAddress(t *testing.T) {
	a, b := start(t, 1), start(t, 2)
	other := start(t, 3, func(c *Config) { c.Listen = onTCP })
	if a.answersAt(t.Context(), b.host.ID(), other.host.Addrs()[0], patience) {
		t.Error("the knock succeeded")
	}
}

func TestRelearningKnownRemoteAddressDoesNotResetBackoff(t *testing.T) {
	a, b := startResolving(t), start(t, 2)
	info := peer.AddrInfo{ID: b.host.ID(), Addrs: []ma.Multiaddr{ma.StringCast("/dns4/peer.test/tcp/1")}}
	if first, second := a.learnAddrs(info), a.learnAddrs(info); !first || second {
		t.Errorf("retry when new: %t, when known: %t", first, second)
	}
}

func TestRepeatedJoinAttemptsRespectRedialBudget(t *testing.T) {
	for _, c := range []struct {
		listen []string
		found  bool
	}{{onTCP, true}, {onQUIC, false}} {
		a, b := startResolving(t), start(t, 2, func(cfg *Config) { cfg.Listen = c.listen })
		addr := ma.StringCast("/dns4/peer.test").Encapsulate(b.host.Addrs()[0][1:])
		a.learnAddrs(peer.AddrInfo{ID: b.host.ID(), Addrs: []ma.Multiaddr{addr}})
		a.redials.Begin(time.Now()).Dial(time.Now(), 1<<30)
		j, release := a.inviters.use(b.Self())
		j.search, j.addrs = &search{Search: a.redials.Begin(time.Now())}, 1 // as after a failed attempt
		release()
		if err := a.connectToInviter(t.Context(), b.Self()); (err == nil) != c.found {
			t.Errorf("a repeated attempt at %s: %v", addr, err)
		}
		a.inviters.expire(b.Self())
		if err := a.connectToInviter(t.Context(), b.Self()); err != nil {
			t.Errorf("a first attempt at %s: %v", addr, err)
		}
	}
}

func TestRepeatedAnnouncementsOfAnUnreachablePeerStopResettingTheBackoff(t *testing.T) {
	a, b := start(t, 1), start(t, 2)
	a.peers.mu.Lock()
	l := a.link(b.Self())
	l.near = true // no search runs, so the peer stays unconnected
	a.peers.mu.Unlock()
	retries := func(hasArrived bool) bool {
		found := b.asNeighbour()
		found.Arrived = hasArrived
		a.foundNearby(found)
		select {
		case <-l.retry:
			return true
		default:
			return false
		}
	}
	if !retries(true) || !retries(false) {
		t.Error("a peer that has just appeared is not dialled")
	}
	a.peers.mu.Lock()
	l.announced = l.announced.Add(-2 * announcedPatience)
	a.peers.mu.Unlock()
	if retries(false) {
		t.Error("the backoff of an unreachable peer starts over")
	}
	if !retries(true) {
		t.Error("the peer is not dialled after its restart")
	}
}
