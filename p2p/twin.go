package p2p

import (
	"cmp"
	"errors"
	"sync/atomic"
	"time"

	"tertulia/p2p/wire"
)

// Two programs may run with one identity: a copy of a data directory beside the original. A
// member then talks to the one that came later, and tells both that there is another.

const (
	twinReturns = 2                // times that a program comes back after it was replaced: once may be an old packet
	twinLasts   = 90 * time.Second // after the last sign; the one without a connection tries again every 30 s
)

var errTwin = errors.New("p2p: the peer is connected with another program of this identity")

// sighting is the last time that something was seen.
type sighting struct{ unixNS atomic.Int64 }

func (s *sighting) note() { s.unixNS.Store(time.Now().UnixNano()) }

func (s *sighting) recent() bool { return time.Since(time.Unix(0, s.unixNS.Load())) < twinLasts }

// HasTwin reports whether another program runs with this node's identity, as members say.
func (b *base) HasTwin() bool { return b.twin.recent() }

// hearOfTwin notes that the peer says so. Only members are believed: a stranger could raise a false alarm.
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

// tellOfTwin answers a peer that is refused because another program has its place.
func (s *session) tellOfTwin() {
	if s.w.Send(&wire.Heartbeat{DiskOK: true, Twin: true}) == nil && s.CloseWrite() == nil {
		_, _ = expect[*wire.Leaving](s.conn, stopGrace) // until the peer has read it and closes the stream
	}
}

// awaitHello waits for the first frame of a peer.
func (s *session) awaitHello() (*wire.Hello, error) {
	f, err := expect[wire.Frame](s.conn, helloWait)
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
