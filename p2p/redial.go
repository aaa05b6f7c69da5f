package p2p

import (
	"context"
	"math/rand/v2"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"

	"tertulia/election"
	"tertulia/internal/async/backoff"
	"tertulia/ordering"
	"tertulia/p2p/discovery"
	"tertulia/p2p/internal/redial"
)

// Timeouts and limits for redialling. A peer is dialled immediately and then with exponential backoff. Early
// attempts time out quickly, because a restarted peer answers only packets sent after its start.
const (
	redialFirst     = 100 * time.Millisecond
	redialMost      = 5 * time.Second
	redialSlow      = 30 * time.Second // retry delay after failing for [slowRedialAfter]
	crowdPause      = 2 * time.Second  // see [connManager.yieldToElection]; up to the same time is added at random
	slowRedialAfter = 5 * time.Minute
	attemptShort    = 500 * time.Millisecond // timeout of the first quickAttempts dials
	attemptLong     = 10 * time.Second
	// attemptRelayed is the timeout of the first dial relayed through other members, and doubles with each
	// failure. Such a dial fails if the peer has no reservation there yet, but libp2p keeps waiting for the
	// peer's other addresses.
	attemptRelayed = time.Second
	quickAttempts  = 4
	// One in patientEvery dials and knocks allows for the slowest link, because the round-trip time of an absent
	// peer may be unknown or out of date.
	patientEvery = 4
	lookupEvery  = 8                // failed attempts between two DHT lookups
	lookupWait   = 10 * time.Second // timeout of one DHT lookup
)

// search is the state of a series of attempts to reach a peer.
type search struct {
	*redial.Search
	fails       int // failed attempts, including those that the budget did not allow
	dials       int // full dials
	knocks      int // knocks beyond the local network
	localKnocks int // knocks on the local network
	lookedUp    int // value of fails after the last attempt with a DHT lookup
}

// mayDial reports whether the budget allows a full dial with the given timeout now, and if so pays for it.
func (s *search) mayDial(r routes, wait time.Duration) bool {
	if len(r.cheap)+len(r.costly) == 0 {
		return s.DialLocally(time.Now(), r.dialCost(wait))
	}
	return s.Dial(time.Now(), r.dialCost(wait))
}

// search redials a peer. It returns when the peer has a session, l.retry is signalled or Run ends.
func (k *connManager) search(l *link) {
	since := time.Now()
	s := &search{Search: k.peers.redials.Begin(since)}
	defer s.End()
	for {
		if k.mayDialMore() {
			if k.attempt(l, s) {
				return
			}
			s.fails++
		}
		if !k.cfg.NoDHT && !hasConn(k.host, l.id) {
			k.dht.RoutingTable().RemovePeer(l.id) // otherwise the DHT dials the peer outside the budget
		}
		select {
		case <-time.After(redialPause(s.fails, time.Since(since))):
		case <-l.retry:
			return
		case <-k.ctx.Done():
			return
		}
	}
}

// yieldToElection waits before the search for a calm peer of a large room that was just lost. That peer may have been
// the leader. If all members searched for it at once, their dials would burden the voters during the election.
func (k *connManager) yieldToElection(l *link) {
	k.peers.mu.Lock()
	isCrowd := k.peers.count(func(other *link) bool { return other.member }) >= ordering.MaxView
	k.peers.mu.Unlock()
	isCutOff := len(*k.peers.reachable.Load()) == 0
	if !isCrowd || isCutOff || !l.calm() {
		return
	}
	select {
	case <-l.retry: // a signal from the time of the lost session
	default:
	}
	if k.peers.session(l.device) != nil {
		return
	}
	select {
	case <-time.After(crowdPause + rand.N(crowdPause)):
	case <-l.retry:
	case <-k.ctx.Done():
	}
}

// mayDialMore reports whether fewer than [maxHeld] members have a session.
func (k *connManager) mayDialMore() bool {
	k.peers.mu.Lock()
	defer k.peers.mu.Unlock()
	return k.peers.count(func(l *link) bool { return l.member && l.cur != nil }) < maxHeld
}

// redialPause returns the backoff before the next attempt.
func redialPause(fails int, absent time.Duration) time.Duration {
	pause := backoff.Delay(redialFirst, redialMost, fails-1)
	if absent > slowRedialAfter {
		pause = redialSlow
	}
	return pause + rand.N(pause/4) // jitter, so that two peers do not dial in lockstep
}

// attempt tries once to reach a peer, and reports whether it has a session. The attempt is aborted if the peer
// connects to us first, so that the caller can look after that session.
func (k *connManager) attempt(l *link, s *search) bool {
	ctx, abort := context.WithCancel(k.ctx)
	defer abort()
	k.peers.mu.Lock()
	connected := l.cur != nil
	l.abort = abort
	k.peers.mu.Unlock()
	if connected {
		return true
	}
	relayed := k.prepareRelays(ctx, l)
	rtt := k.peers.expectedRTT(l)
	wait := dialTimeout(s.dials, relayed, rtt)
	switch {
	case relayed || k.peers.seemsPresent(l.id) || s.mayDial(k.routesTo(l.id), wait):
		k.lookupIfDue(ctx, l.id, s)
	case k.knock(ctx, l.id, rtt, s):
		wait = attemptLong + dialRoundTrips*election.Lag(election.MaxRTT)
	default:
		return false
	}
	s.dials++
	err := k.open(ctx, l.device, wait)
	if err != nil {
		k.log.Debug("peer not reached", "peer", l.id, "fails", s.fails, "err", err)
	}
	return err == nil
}

// seemsPresent reports whether a peer is connected, or visible over mDNS and not known to be unreachable. Dials to it are
// not charged to the budget.
func (p *peers) seemsPresent(id peer.ID) bool {
	if hasConn(p.host, id) {
		return true
	}
	heard, _ := p.mdns.Heard(id)
	d, err := deviceOf(id)
	if err != nil || time.Since(heard) >= foundLasts {
		return false
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	l := p.links[d]
	return l == nil || !l.isAnnouncedInVain()
}

// dialTimeout returns the timeout of a dial that follows the given number of failed dials.
func dialTimeout(fails int, relayed bool, rtt time.Duration) time.Duration {
	wait := attemptShort
	if relayed {
		wait = backoff.Delay(attemptRelayed, attemptLong, fails)
	} else if fails >= quickAttempts {
		wait = attemptLong
	}
	if fails > 0 && fails%patientEvery == 0 {
		rtt = election.MaxRTT
	}
	return wait + dialRoundTrips*election.Lag(rtt)
}

// lookupIfDue asks the DHT for a peer's addresses. Usually there are none if the peer is off.
func (k *connManager) lookupIfDue(ctx context.Context, id peer.ID, s *search) {
	if k.cfg.NoDHT || s.fails+1-s.lookedUp < lookupEvery {
		return
	}
	s.lookedUp = s.fails + 1
	ctx, cancel := context.WithTimeout(ctx, lookupWait)
	defer cancel()
	if info, err := k.dht.FindPeer(ctx, id); err == nil {
		discovery.Remember(k.host, info)
	}
}

// learnAddrs adds a peer's addresses to the peerstore, and reports whether that is a reason to end its backoff.
// Known addresses are no reason, unless the peer seems present or dialling it is free.
func (k *connManager) learnAddrs(info peer.AddrInfo) (retry bool) {
	known := len(k.host.Peerstore().Addrs(info.ID))
	discovery.Remember(k.host, info)
	added := len(k.host.Peerstore().Addrs(info.ID)) > known
	return added || k.peers.seemsPresent(info.ID) || k.routesTo(info.ID).dialCost(attemptShort) == 0
}
