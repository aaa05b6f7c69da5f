package p2p

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/libp2p/go-libp2p/core/network"

	"tertulia/election"
	"tertulia/internal/async/wake"
	"tertulia/ordering"
	"tertulia/p2p/internal/bulk"
	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/internal/outbox"
	"tertulia/p2p/wire"
)

// Limits of a session.
const (
	writeWait   = 10 * time.Second // timeout for a stalled write; longer than longestPause, and grows like it
	freeBytes   = 8 << 10          // bulk bytes that may always be in flight
	maxRefusals = 16               // malformed frames tolerated before closing the stream
)

// session is the long-lived stream to one peer, served by three goroutines. The reader passes incoming frames
// to the Handler. The writer sends queued frames and heartbeats. The watch goroutine runs the failure
// detector, even while the writer is blocked.
type session struct {
	*conn
	k        *connManager
	device   ordering.DeviceKey
	link     *link // set by [connManager.claim]
	opened   bool  // this side opened the stream
	byMember bool  // the peer was a member when the session began
	out      *outbox.Queue
	ctx      context.Context
	cancel   context.CancelFunc
	up       chan struct{} // closed when the handshake is complete
	ended    chan struct{} // closed when the session has ended
	checkNow wake.Signal   // triggers an immediate liveness check
	parting  wake.Signal   // makes the writer close the session cleanly
	busy     atomic.Bool   // the reader is inside a Handler call
	asked    atomic.Bool   // the peer requested a heartbeat
	asks     atomic.Bool   // our next heartbeat requests one in reply
	onDemand atomic.Bool   // the peer detects failures on demand, as this node does

	beat    beat          // writer only
	unasked bool          // writer only: bulk was sent since the last heartbeat request
	shared  *wire.Rooms   // reader only: the last list passed to the Handler, or nil
	toldLag time.Duration // reader only: the lag last reported to the Handler

	toldSuspected bool // last state reported to the Handler; guarded by link.deliver

	mu       sync.Mutex
	state    status
	detector *election.Detector
	window   bulk.Window   // send window for bulk messages; heartbeats are its probes
	idle     time.Duration // average RTT while no bulk replies were being sent
	recent   rttFilter     // source of state.timeoutRTT
	peerCalm bool          // the peer accepts infrequent heartbeats
	echo     uint64        // SentNS of the peer's last heartbeat
	echoAt   time.Time     // when that heartbeat arrived
	told     map[ordering.DeviceKey]sentRecord
	toldAt   time.Time // when signed addresses were queued last

	doubtedAt time.Time // when [session.doubt] last requested a heartbeat
}

// status is a snapshot of a session's information about its peer.
type status struct {
	hello     *wire.Hello // nil until the peer's hello arrives
	suspected bool
	rtt       time.Duration // 0: not measured yet
	ahead     time.Duration // how far the peer's clock is ahead of ours
	date      time.Time     // the peer's clock at datedAt; zero if unknown
	datedAt   time.Time
	health    Health
	hears     []ordering.DeviceKey
	down      DownReason // the reason to report if the session ends now

	// timeoutRTT is the round-trip time that timeouts follow. It comes from the transport until a heartbeat is echoed.
	timeoutRTT time.Duration
}

func (k *connManager) newSession(d ordering.DeviceKey, stream network.Stream, opened bool) *session {
	// Do not derive this from Run's context. The session must outlive it to send the Leaving frame.
	ctx, cancel := context.WithCancel(context.Background())
	s := &session{
		conn:     newConn(ctx, stream, writeWait),
		k:        k,
		device:   d,
		opened:   opened,
		byMember: k.peers.isMember(d),
		out:      outbox.New(),
		ctx:      ctx,
		cancel:   cancel,
		up:       make(chan struct{}),
		ended:    make(chan struct{}),
		checkNow: wake.New(),
		parting:  wake.New(),
		state:    status{health: Health{DiskOK: true}, down: Lost},
		detector: election.NewDetector(time.Now()),
		told:     map[ordering.DeviceKey]sentRecord{},
		window:   bulk.Window{Least: freeBytes},
	}
	s.setTimeoutRTT(transportRTT(stream.Conn()))
	s.w = wire.NewWriter(s)
	s.onRead = func(bytes int, _ time.Duration) {
		if bytes > 0 { // count partial reads, since a large frame can take seconds
			s.note((*election.Detector).Alive)
		}
	}
	s.Moved = func() { s.callHandler(func(h Handler) { h.PeerMoved(d) }) }
	return s
}

func (s *session) status() status {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.state
}

// idleRTT returns the round-trip time of the unloaded link, or 0 if it is unknown. Latency grows when a
// device moves away from its router, so the minimum ever measured is only a fallback.
func (s *session) idleRTT() time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	return cmp.Or(s.idle, s.window.Base())
}

func (s *session) over() bool {
	select {
	case <-s.ended:
		return true
	default:
		return false
	}
}

// describe fills in p from the session's state.
func (s *session) describe(p *Peer) {
	now := s.status()
	p.State = Connected
	if now.suspected {
		p.State = Suspected
	}
	p.RTT = now.rtt
	p.DiskOK = now.health.DiskOK
	p.Draining = now.health.Draining
	p.Hears = now.hears
	p.Ahead = now.ahead
	if !now.date.IsZero() {
		p.Date = now.date.Add(time.Since(now.datedAt))
	}
	a := s.Conn().RemoteMultiaddr()
	p.Addr = a.String()
	p.Near = netaddr.IsNear(a)
	p.Relayed = netaddr.IsRelayed(a)
	p.Via = relayOf(a)
}

// serve runs the session until the stream ends. hello is nil if the peer's hello has not been read yet.
func (s *session) serve(hello *wire.Hello) {
	var others sync.WaitGroup
	others.Go(func() {
		defer s.cancel()
		if err := s.read(hello); err != nil {
			s.k.refuse(s.device, err)
			s.k.log.Debug("stream ends", "peer", s.link.id, "err", err)
		}
	})
	others.Go(s.watch)
	if err := s.write(); err != nil {
		s.k.log.Debug("stream ends", "peer", s.link.id, "err", err)
	}
	s.cancel()
	others.Wait()
}

// read handles incoming frames until the stream ends. It returns nil after a Leaving frame.
func (s *session) read(hello *wire.Hello) (err error) {
	if hello == nil {
		hello, err = s.awaitHello()
		if err != nil {
			return err
		}
	}
	if err = s.SetReadDeadline(time.Time{}); err != nil {
		return err
	}
	s.greet(hello)
	s.announce(hello)
	s.reportRTT()
	for refusals := 0; ; {
		f, err := s.r.Read()
		if _, leaves := f.(*wire.Leaving); leaves {
			s.mu.Lock()
			s.state.down = Left
			s.mu.Unlock()
			return nil
		}
		if err == nil {
			err = s.handleFrame(f)
		}
		switch {
		case err == nil || errors.Is(err, ordering.ErrUnknown): // skip frames from newer versions
		case errors.Is(err, ordering.ErrMalformed) && refusals < maxRefusals:
			refusals++
			s.k.refuse(s.device, err)
		default:
			return err
		}
	}
}

// greet records the peer's hello, before the session is reported to the Handler.
func (s *session) greet(hello *wire.Hello) {
	s.mu.Lock()
	s.state.hello = hello
	s.mu.Unlock()
	p := s.k.peers
	p.mu.Lock()
	defer p.mu.Unlock()
	s.link.last = *hello
	if rooms := p.shares[s.device]; len(rooms) > 0 {
		s.out.Share(p.shared(rooms))
	}
	p.updateReachable()
}

// named records the name and version that a peer reveals once it shares a room with this node.
func (s *session) named(f *wire.Rooms) {
	if f.Name == "" {
		return
	}
	s.k.peers.mu.Lock()
	defer s.k.peers.mu.Unlock()
	s.link.last.Name = f.Name
	s.link.last.Version = f.Version
}

// announce tells the Handler that the peer is up.
func (s *session) announce(hello *wire.Hello) {
	l, h := s.link, s.k.cfg.Handler
	l.deliver.Lock()
	if old := l.told; old != nil {
		l.told = nil
		h.PeerDown(s.device, old.status().down)
	}
	if s.ctx.Err() == nil {
		l.told = s
		s.busy.Store(true)
		h.PeerUp(s.device, *hello)
		s.note((*election.Detector).Heard)
		s.busy.Store(false)
	}
	l.deliver.Unlock()
	close(s.up)
	s.link.retry.Wake()
	s.k.records.changed.Wake()
	s.k.migrateToDirect(s)
}

// handleFrame handles one frame. It returns ErrMalformed for a frame type that is not allowed on a session.
func (s *session) handleFrame(f wire.Frame) error {
	switch f := f.(type) {
	case *wire.Heartbeat:
		s.handleHeartbeat(f)
	case *wire.Rooms:
		s.note((*election.Detector).Alive)
		s.named(f)
		if s.shared == nil || !slices.Equal(s.shared.IDs, f.IDs) {
			if wasStranger := s.shared == nil || len(s.shared.IDs) == 0; wasStranger && len(f.IDs) > 0 {
				s.resendRecords()
			}
			s.shared = f
			s.callHandlerFromReader(func(h Handler) { h.SharedRooms(s.device, f.IDs, f.Name) })
		}
	case *wire.Room:
		s.noteTraffic(f, (*election.Detector).Heard)
		s.callHandlerFromReader(func(h Handler) { h.Message(s.device, f.Room, f.Msg) })
	case *wire.PeerRecords:
		s.note((*election.Detector).Alive)
		// Spend no signature checks on a stranger. A peer whose departure has just arrived is an exception, because
		// its entries may have brought new members.
		if _, sharesRoom := s.k.peers.access(s.device); sharesRoom || s.byMember {
			s.k.records.learnAll(s.device, f.Envelopes)
		}
	default:
		return misplaced(f)
	}
	return nil
}

// callHandler calls f with the Handler, but only between this session's PeerUp and PeerDown.
func (s *session) callHandler(f func(Handler)) {
	s.link.deliver.Lock()
	defer s.link.deliver.Unlock()
	if s.link.told == s {
		f(s.k.cfg.Handler)
	}
}

// callHandlerFromReader is like [session.callHandler], for the reader goroutine. It pauses failure detection during the call, because
// nothing is read from the peer meanwhile.
func (s *session) callHandlerFromReader(f func(Handler)) {
	s.busy.Store(true)
	s.callHandler(f)
	s.note((*election.Detector).Alive)
	s.busy.Store(false)
}

// Write splits b into chunks that the link can deliver quickly. Over TCP, the peer sees a write only once it
// has arrived completely, so a large write would look like silence.
func (s *session) Write(b []byte) (written int, err error) {
	s.mu.Lock()
	step := s.window.Step(time.Now())
	s.mu.Unlock()
	for part := range slices.Chunk(b, step) {
		n, err := s.conn.Write(part)
		written += n
		if err != nil {
			return written, err
		}
	}
	return written, nil
}

// write sends frames until the session ends or Run stops.
func (s *session) write() error {
	if err := s.w.Send(s.k.helloTo(s.device)); err != nil {
		return err
	}
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		s.wait = writeWait + s.replyLag()
		if err := s.drain(); err != nil {
			return err
		}
		timer.Reset(time.Until(s.beatDue()))
		select {
		case <-s.ctx.Done():
			return nil
		case <-s.k.ctx.Done():
			return s.sayGoodbye()
		case <-s.parting:
			return s.sayGoodbye()
		case <-s.out.Ready:
		case <-timer.C:
		}
	}
}

// drain sends the queued frames, and a heartbeat whenever one is due. Short frames share one write.
func (s *session) drain() error {
	for {
		if now := time.Now(); !now.Before(s.beatDue()) {
			if err := s.w.Write(s.heartbeat(now)); err != nil {
				return err
			}
		}
		f := s.next()
		if f == nil {
			return s.w.Flush()
		}
		err := s.w.Write(f)
		if errors.Is(err, ordering.ErrOversize) {
			s.k.log.Error("frame not sent", "peer", s.link.id, "err", err)
			continue
		}
		if err != nil {
			return err
		}
		if r, ok := f.(*wire.Room); ok {
			s.sent(r)
		}
	}
}

// next dequeues the next frame, or returns nil before the peer's hello. While the send window is full, bulk
// frames stay in the outbox, where other frames can overtake them.
func (s *session) next() wire.Frame {
	s.mu.Lock()
	greeted, full := s.state.hello != nil, s.window.Room(time.Now()) <= 0
	s.mu.Unlock()
	switch {
	case !greeted:
		return nil
	case full:
		// Request an acknowledgement. The window may have shrunk, and the next regular heartbeat may be far
		// off.
		if s.unasked {
			s.asks.Store(true)
		}
		return s.out.TakeUrgent()
	}
	return s.out.Take()
}

// sayGoodbye sends the queued frames and Leaving, then waits briefly for the peer to close the stream.
func (s *session) sayGoodbye() error {
	s.wait = stopGrace
	defer time.AfterFunc(2*stopGrace, s.cancel).Stop() // a slow link could otherwise take minutes
	for f := s.out.Take(); f != nil && s.status().hello != nil; f = s.out.Take() {
		if err := s.w.Write(f); err != nil {
			return err
		}
	}
	if err := errors.Join(s.w.Send(&wire.Leaving{}), s.CloseWrite()); err != nil {
		return fmt.Errorf("p2p: say goodbye: %w", err)
	}
	select {
	case <-s.ctx.Done():
	case <-time.After(stopGrace):
	}
	return nil
}
