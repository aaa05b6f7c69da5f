package p2p

import (
	"slices"
	"time"

	"tertulia/ordering"
)

// A link that rests would take most of a minute to notice a failure by its regular heartbeats. This file requests a
// heartbeat whenever there is a hint of a failure (B1).

// doubt requests a heartbeat if the link rests. The peer is suspected unless it answers soon.
func (s *session) doubt() {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := time.Now()
	if s.detector.Doubt(now) {
		s.doubtedAt = now
		s.asks.Store(true)
		s.out.Ready.Wake()
		s.checkNow.Wake()
	}
}

// doubtAll requests a heartbeat on every resting link. It is called when this node's network has changed.
func (p *peers) doubtAll() {
	for _, s := range p.sessions() {
		s.doubt()
	}
}

// doubtQuick is called when a peer becomes suspected. It may have fallen silent because this node's network or a relay
// has failed, which would affect other links too. Calm links are left out, because a voter of a class has dozens.
func (p *peers) doubtQuick() {
	for _, s := range p.sessions() {
		if !s.link.calm() {
			s.doubt()
		}
	}
}

// doubtUnheard checks the members that a peer could reach before, and cannot reach now.
func (p *peers) doubtUnheard(before, now []ordering.DeviceKey) {
	for _, d := range before {
		if slices.Contains(now, d) {
			continue
		}
		if s := p.session(d); s != nil {
			s.doubt()
		}
	}
}
