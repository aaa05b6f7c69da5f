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

// laneKept is the minimum time for which an idle lane is kept, so that the next reply starts at full speed.
const laneKept = 2 * time.Second

// lanes holds a lane, which paces bulk data, for each connection on which this node sends large replies.
type lanes struct {
	mu sync.Mutex
	of map[network.Conn]*lane
}

// lane is a bulk.Lane with usage counters, which lanes.mu guards.
type lane struct {
	*bulk.Lane
	answers int       // replies in progress
	ended   time.Time // when the last reply ended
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
		unused = l.answers == 0 && time.Since(l.ended) >= laneKept
		if unused {
			delete(v.lanes.of, c)
		}
		v.lanes.mu.Unlock()
	}
	l.Close()
}

// echo is a stream of libp2p's ping protocol, which nodes of every version answer. Lanes use it to measure
// delay.
type echo struct {
	io.ReadWriter
	stream network.Stream
}

func (e echo) Close() error { return e.stream.Reset() }

// openEcho opens a ping stream on exactly the connection c. host.NewStream might pick another connection,
// where probes would not queue behind the bulk data.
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

// paced writes to a stream at the rate that a lane allows.
type paced struct {
	*conn
	lane *bulk.Lane
}

func (p paced) Write(b []byte) (int, error) { return p.lane.Write(p.conn, b, p.wait) }
