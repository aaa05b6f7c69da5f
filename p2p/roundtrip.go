package p2p

import (
	"cmp"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-yamux/v5"
	"github.com/quic-go/quic-go"

	"tertulia/election"
	"tertulia/ordering"
)

// This file measures the round-trip times that timeouts follow (B14).

const (
	// dialRoundTrips is the number of round trips in a dial: one each for TCP, the choice of encryption, its
	// handshake, libp2p's identify and the choice of protocol, and one for a lost packet.
	dialRoundTrips = 6

	rttPeriod      = time.Second           // see rttFilter
	leastLagChange = 20 * time.Millisecond // see lagDiffers
)

// RTTHandler is an optional interface of a Handler whose timeouts follow the round-trip time.
type RTTHandler interface {
	// PeerRTTChanged reports that the result of TimeoutRTT has changed enough to matter. It is called only
	// between PeerUp and PeerDown. After PeerUp, assume a fast link.
	PeerRTTChanged(d ordering.DeviceKey)
}

// rttFilter finds the shortest round trip of the last two periods that had samples. Unlike an average, it ignores
// the burst of late heartbeats after an outage, which would slow the next fail-over. The zero value is ready to use.
type rttFilter struct {
	current, previous time.Duration // the minimum of each period
	began             time.Time     // start of the current period
}

// add records a sample and returns the new estimate.
func (f *rttFilter) add(now time.Time, rtt time.Duration) time.Duration {
	if now.Sub(f.began) >= rttPeriod {
		f.previous = cmp.Or(f.current, rtt)
		f.current, f.began = rtt, now
	}
	f.current = min(f.current, rtt)
	return min(f.current, f.previous)
}

// transportRTT returns the round-trip time that QUIC or yamux measured on c. Until there is a measurement, it
// assumes the slowest supported link.
func transportRTT(c network.Conn) time.Duration {
	var overQUIC *quic.Conn
	var overYamux *yamux.Session
	switch {
	case c.As(&overQUIC):
		// Before the first sample, QUIC reports a default time and no deviation.
		if stats := overQUIC.ConnectionStats(); stats.MeanDeviation > 0 {
			return stats.SmoothedRTT
		}
	case c.As(&overYamux):
		return cmp.Or(overYamux.RTT(), election.MaxRTT)
	}
	return election.MaxRTT
}

// replyLag returns the time to add to the timeout for a reply on c.
func (p *peers) replyLag(c network.Conn) time.Duration {
	d, _ := deviceOf(c.RemotePeer()) // the zero value has no session
	if s := p.session(d); s != nil && s.Conn() == c {
		return s.replyLag()
	}
	return election.ReplyLag(transportRTT(c))
}

// replyLag returns the time to add to the timeout for a reply in this session.
func (s *session) replyLag() time.Duration { return election.ReplyLag(s.status().timeoutRTT) }

// TimeoutRTT returns the round-trip time on which to base timeouts for a device, or 0 if it is not connected. Unlike
// the result of RTT, it exceeds [election.FastRTT] only while every round trip does.
func (p *peers) TimeoutRTT(d ordering.DeviceKey) time.Duration {
	s := p.session(d)
	if s == nil {
		return 0
	}
	state := s.status()
	return max(state.timeoutRTT, min(state.rtt, election.FastRTT))
}

// Silence returns the time since a device's last sign of life. It reports false if the device is not connected.
func (p *peers) Silence(d ordering.DeviceKey) (time.Duration, bool) {
	s := p.session(d)
	if s == nil {
		return 0, false
	}
	return time.Since(s.heardAt()), true
}

// expectedRTT returns the round-trip time of a connection to a peer or, without one, of the last session. It
// returns 0 if there was none.
func (p *peers) expectedRTT(l *link) time.Duration {
	if conns := p.host.Network().ConnsToPeer(l.id); len(conns) > 0 {
		return transportRTT(conns[len(conns)-1])
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	return l.lastRTT
}

// setTimeoutRTT bases the session's timeouts on rtt. The caller must hold s.mu.
func (s *session) setTimeoutRTT(rtt time.Duration) {
	s.state.timeoutRTT = rtt
	s.detector.SetRTT(rtt)
}

// reportRTT notifies the Handler if the round-trip time has changed enough. Only the reader calls it.
func (s *session) reportRTT() {
	h, wants := s.k.cfg.Handler.(RTTHandler)
	lag := election.Lag(s.status().timeoutRTT)
	if wants && lagDiffers(s.toldLag, lag) {
		s.toldLag = lag
		s.callHandlerFromReader(func(Handler) { h.PeerRTTChanged(s.device) })
	}
}

// lagDiffers reports whether a lag has changed by more than a quarter, and by more than leastLagChange.
func lagDiffers(old, now time.Duration) bool { return (now - old).Abs() > max(old/4, leastLagChange) }
