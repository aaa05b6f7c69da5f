package p2p

import (
	"context"
	"errors"
	"io"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/p2p/protocol/ping"
	"github.com/multiformats/go-multistream"

	"tertulia/p2p/internal/bulk"
)

// laneKept is how long a lane outlives its last answer at least, so that the next one begins at full speed.
const laneKept = 2 * time.Second

// lanes has a lane for each connection on which this node answers with bulk.
type lanes struct {
	mu sync.Mutex
	of map[network.Conn]*lane
}

// lane is a bulk.Lane and its use. lanes.mu guards the other fields.
type lane struct {
	*bulk.Lane
	answers int       // under way
	ended   time.Time // the last one
}

// enterLane returns the lane of a connection. The caller calls leave when its answer is written.
func (v *server) enterLane(c network.Conn) (_ *bulk.Lane, leave func()) {
	v.lanes.mu.Lock()
	defer v.lanes.mu.Unlock()
	l := v.lanes.of[c]
	if l == nil {
		l = &lane{Lane: bulk.NewLane(func() (io.ReadWriteCloser, error) { return openEcho(v.ctx, c) })}
		v.lanes.of[c] = l
		v.spawn(func() { v.keepLane(c, l) })
	}
	l.answers++
	v.bulkAnswers.Add(1)
	return l.Lane, func() {
		v.bulkAnswers.Add(-1)
		v.lanes.mu.Lock()
		defer v.lanes.mu.Unlock()
		l.answers, l.ended = l.answers-1, time.Now()
	}
}

// keepLane closes a lane when it is unused. When Run ends, the host closes its streams.
func (v *server) keepLane(c network.Conn, l *lane) {
	for unused := false; !unused; {
		select {
		case <-time.After(laneKept):
		case <-v.ctx.Done():
			return
		}
		v.lanes.mu.Lock()
		if unused = l.answers == 0 && time.Since(l.ended) >= laneKept; unused {
			delete(v.lanes.of, c)
		}
		v.lanes.mu.Unlock()
	}
	l.Close()
}

// echo is a stream of libp2p's ping, which nodes of every version answer.
type echo struct {
	io.ReadWriter
	stream network.Stream
}

func (e echo) Close() error { return e.stream.Reset() }

// openEcho opens an echo on a connection. The host might choose another connection, whose probes would
// not wait behind the bulk.
func openEcho(ctx context.Context, c network.Conn) (io.ReadWriteCloser, error) {
	ctx, cancel := context.WithTimeout(ctx, requestWait)
	defer cancel()
	s, err := c.NewStream(network.WithAllowLimitedConn(ctx, ping.ID))
	if err != nil {
		return nil, err
	}
	if err := s.SetProtocol(ping.ID); err != nil {
		return nil, errors.Join(err, s.Reset())
	}
	return echo{multistream.NewMSSelect(s, ping.ID), s}, nil
}

// paced writes to a stream by way of a lane.
type paced struct {
	*conn
	lane *bulk.Lane
}

func (p paced) Write(b []byte) (int, error) { return p.lane.Write(p.conn, b, p.wait) }
