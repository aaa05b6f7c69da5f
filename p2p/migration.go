package p2p

import (
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	ma "github.com/multiformats/go-multiaddr"
)

// migrationProbeTimeout, plus at least two round trips, is the time in which a peer that may have moved must answer a
// heartbeat.
const migrationProbeTimeout = time.Second

// migrationDetector distinguishes a peer that restarted or changed networks from one that is only briefly silent.
// The former has a new connection or address and does not answer on the old connection. Only the session's
// watch goroutine uses it.
type migrationDetector struct {
	s       *session
	known   []ma.Multiaddr // the peer's addresses when it answered last
	doubted time.Time      // when a heartbeat was requested; zero once answered
}

// hasLeft reports whether the peer has abandoned the session's connection.
func (w *migrationDetector) hasLeft(now time.Time) bool {
	s := w.s
	addrs := s.k.host.Peerstore().Addrs(s.link.id)
	heard := s.heardAt()
	state := s.status()
	if !w.doubted.IsZero() && (heard.After(w.doubted) || s.busy.Load()) {
		w.known = addrs
		w.doubted = time.Time{}
		return false
	}
	isNew := func(a ma.Multiaddr) bool { return !ma.Contains(w.known, a) }
	if w.doubted.IsZero() {
		hasNewAddr := slices.ContainsFunc(addrs, isNew)
		if !hasNewAddr && !slices.ContainsFunc(s.k.host.Network().ConnsToPeer(s.link.id), s.isLater) {
			return false
		}
		w.doubted = now
		s.asks.Store(true)
		s.out.Ready.Wake()
	}
	return state.suspected || now.Sub(w.doubted) > migrationProbeTimeout+max(2*state.rtt, s.replyLag())
}

// heardAt returns the time of the peer's last sign of life.
func (s *session) heardAt() time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := time.Now()
	return now.Add(-s.detector.Silence(now))
}

// isLater reports whether c is another connection, opened after the peer's last sign of life on this session.
func (s *session) isLater(c network.Conn) bool {
	return c != s.Conn() && c.Stat().Opened.After(s.heardAt())
}

// closeSilent ends the session, and closes the connections that the peer had when it fell silent.
func (s *session) closeSilent() {
	for _, c := range s.k.host.Network().ConnsToPeer(s.link.id) {
		if s.isLater(c) {
			continue
		}
		if err := c.Close(); err != nil {
			s.k.log.Debug("connection does not close", "peer", s.link.id, "err", err)
		}
	}
	s.cancel()
}
