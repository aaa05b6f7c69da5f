package p2p

import (
	"cmp"
	"errors"
	"sync/atomic"
	"time"

	"tertulia/p2p/wire"
)

// Two processes ("twins") share one identity when a copy of a data directory runs beside the original. A
// member then keeps the session with the newer process, and warns both.

const (
	// twinReturns is how often a replaced process must reconnect to count as a twin. A single time could be a
	// delayed packet.
	twinReturns = 2
	// twinLasts is how long the warning lasts after the last evidence. The rejected twin redials every 30 s.
	twinLasts = 90 * time.Second
)

var errTwin = errors.New("p2p: the peer is connected with another program of this identity")

// sighting is the last time that something was seen.
type sighting struct{ unixNS atomic.Int64 }

func (s *sighting) note() { s.unixNS.Store(time.Now().UnixNano()) }

func (s *sighting) recent() bool { return time.Since(time.Unix(0, s.unixNS.Load())) < twinLasts }

// HasTwin reports whether a member recently saw another process with this node's identity.
func (b *base) HasTwin() bool { return b.twin.recent() }

// hearOfTwin records the peer's report that another process uses our identity. Reports from non-members are
// ignored, because they could be false alarms.
func (s *session) hearOfTwin() {
	if !s.k.peers.isMember(s.device) {
		return
	}
	known := s.k.HasTwin()
	s.k.twin.note()
	if !known {
		s.k.cfg.Handler.TwinFound()
	}
}

// tellOfTwin informs a rejected peer that another process with its identity holds the session.
func (s *session) tellOfTwin() {
	if s.w.Send(&wire.Heartbeat{DiskOK: true, Twin: true}) == nil && s.CloseWrite() == nil {
		_, _ = expect[*wire.Leaving](s.conn, stopGrace+s.replyLag()) // wait for the peer to read it and close
	}
}

// awaitHello waits for the first frame of a peer.
func (s *session) awaitHello() (*wire.Hello, error) {
	f, err := expect[wire.Frame](s.conn, helloWait+s.replyLag())
	if beat, refused := f.(*wire.Heartbeat); refused && beat.Twin {
		s.hearOfTwin()
		return nil, errTwin
	}
	hello, ok := f.(*wire.Hello)
	if !ok {
		return nil, cmp.Or(err, misplaced(f))
	}
	return hello, nil
}
