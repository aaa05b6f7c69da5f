package p2p

import (
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	ma "github.com/multiformats/go-multiaddr"
)

// doubtWait is the time, beside two round trips, in which a peer that may have moved has to answer.
const doubtWait = time.Second

// whereabouts tells a peer that has restarted or moved from one that only pauses. The first has a new
// connection or a new address, and does not answer on the old connection. The watch of the session owns it.
type whereabouts struct {
	s       *session
	known   []ma.Multiaddr // the peer's addresses when it answered last
	doubted time.Time      // when it was asked for a heartbeat; zero: it has answered
}

// hasLeft reports whether the peer has left the session's connection.
func (w *whereabouts) hasLeft(now time.Time) bool {
	s := w.s
	addrs, heard, state := s.k.host.Peerstore().Addrs(s.link.id), s.heardAt(), s.status()
	if !w.doubted.IsZero() && (heard.After(w.doubted) || s.busy.Load()) {
		w.known, w.doubted = addrs, time.Time{}
		return false
	}
	isNew := func(a ma.Multiaddr) bool { return !ma.Contains(w.known, a) }
	if w.doubted.IsZero() {
		if !slices.ContainsFunc(addrs, isNew) && !slices.ContainsFunc(s.k.host.Network().ConnsToPeer(s.link.id), s.isLater) {
			return false
		}
		w.doubted = now
		s.asks.Store(true)
		s.out.Ready.Wake()
	}
	return state.suspected || now.Sub(w.doubted) > doubtWait+2*state.rtt
}

// heardAt returns when the peer's silence began.
func (s *session) heardAt() time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := time.Now()
	return now.Add(-s.detector.Silence(now))
}

// isLater reports whether a connection was opened after the peer was last heard on the session's.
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
