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
	"tertulia/ordering"
	"tertulia/p2p/internal/bulk"
	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/internal/outbox"
	"tertulia/p2p/internal/wake"
	"tertulia/p2p/wire"
)

// Limits of a session.
const (
	writeWait   = 10 * time.Second // for the peer to take any written bytes; longer than longestPause
	freeBytes   = 8 << 10          // of bulk, that may always be on their way
	maxRefusals = 16               // malformed frames, then the stream is closed
)

// session is one long-lived stream. Its reader tells the Handler what comes. Its writer
// sends what waits, and heartbeats. Its watch judges the silence, also while the writer
// waits for a peer that takes nothing.
type session struct {
	*conn
	k       *keeper
	device  ordering.DeviceKey
	link    *link // once it is claimed
	opened  bool  // by this side
	out     *outbox.Queue
	ctx     context.Context
	cancel  context.CancelFunc
	up      chan struct{} // closed when both have said hello
	ended   chan struct{} // closed when all is over
	look    wake.Signal   // the watch is to judge at once
	parting wake.Signal   // the writer is to say goodbye
	busy    atomic.Bool   // the reader waits for the Handler
	asked   atomic.Bool   // the peer waits for a heartbeat
	asks    atomic.Bool   // the next heartbeat asks for one

	beat    beat        // the writer's
	unasked bool        // the writer's: bulk was sent since a heartbeat asked for one
	shared  *wire.Rooms // the reader's: the last that the Handler was told; nil: none

	toldSuspected bool // as the Handler knows it; link.deliver guards it

	mu       sync.Mutex
	state    status
	detector *election.Detector
	window   bulk.Window   // of the bulk among the messages; heartbeats are its probes
	idle     time.Duration // the average round trip while this node answered nobody with bulk
	peerCalm bool          // it said so in its last heartbeat
	echo     uint64        // SentNS of the peer's last heartbeat
	echoAt   time.Time     // when it came
	told     map[ordering.DeviceKey]telling
	toldAt   time.Time // when signed addresses were queued last
}

// status is what is known of the peer.
type status struct {
	hello     *wire.Hello // nil until the peer has said it
	suspected bool
	rtt       time.Duration // 0: not measured yet
	ahead     time.Duration // its wall clock, of ours
	health    Health
	hears     []ordering.DeviceKey
	down      DownReason // if it ended now
}

func (k *keeper) newSession(d ordering.DeviceKey, stream network.Stream, opened bool) *session {
	// Its context is no child of Run's: a session outlives that one by its goodbye.
	ctx, cancel := context.WithCancel(context.Background())
	s := &session{
		conn: newConn(ctx, stream, writeWait), k: k, device: d, opened: opened, out: outbox.New(), ctx: ctx, cancel: cancel,
		up: make(chan struct{}), ended: make(chan struct{}), look: wake.New(), parting: wake.New(),
		state: status{health: Health{DiskOK: true}, down: Lost}, detector: election.NewDetector(time.Now()),
		told: map[ordering.DeviceKey]telling{}, window: bulk.Window{Least: freeBytes},
	}
	s.w = wire.NewWriter(s)
	s.came = func(bytes int, _ time.Duration) {
		if bytes > 0 { // a long frame may take seconds
			s.note((*election.Detector).Alive)
		}
	}
	s.Moved = func() { s.tell(func(h Handler) { h.PeerMoved(d) }) }
	return s
}

func (s *session) status() status {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.state
}

// idleRTT returns the round trip of the empty link, or 0 if it is not known yet. A link gets longer when people walk
// away from the router, so the shortest one that was ever measured counts only if there is no other.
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

// describe fills in what a session knows of its peer.
func (s *session) describe(p *Peer) {
	now := s.status()
	p.State = Connected
	if now.suspected {
		p.State = Suspected
	}
	p.RTT, p.DiskOK, p.Draining, p.Hears = now.rtt, now.health.DiskOK, now.health.Draining, now.hears
	p.Ahead = now.ahead
	a := s.Conn().RemoteMultiaddr()
	p.Addr, p.Near, p.Relayed, p.Via = a.String(), netaddr.IsNear(a), netaddr.IsRelayed(a), relayOf(a)
}

// serve reads and writes until the stream ends. hello is nil if the peer has not said it yet.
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

// read takes in frames until the stream ends. It returns nil after a goodbye.
func (s *session) read(hello *wire.Hello) (err error) {
	if hello == nil {
		if hello, err = s.awaitHello(); err != nil {
			return err
		}
	}
	if err = s.SetReadDeadline(time.Time{}); err != nil {
		return err
	}
	s.greet(hello)
	s.announce(hello)
	for refusals := 0; ; {
		f, err := s.r.Read()
		if _, leaves := f.(*wire.Leaving); leaves {
			s.mu.Lock()
			s.state.down = Left
			s.mu.Unlock()
			return nil
		}
		if err == nil {
			err = s.take(f)
		}
		switch {
		case err == nil || errors.Is(err, ordering.ErrUnknown): // of a later version
		case errors.Is(err, ordering.ErrMalformed) && refusals < maxRefusals:
			refusals++
			s.k.refuse(s.device, err)
		default:
			return err
		}
	}
}

// greet keeps the peer's hello, before the Handler knows of the session.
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
	p.renewHears()
}

// named notes what the peer tells of itself since it shares a room.
func (s *session) named(f *wire.Rooms) {
	if f.Name == "" {
		return
	}
	s.k.peers.mu.Lock()
	defer s.k.peers.mu.Unlock()
	s.link.last.Name, s.link.last.Version = f.Name, f.Version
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
	s.k.straighten(s)
}

// take handles one frame. A frame that has no place on this stream is an ErrMalformed.
func (s *session) take(f wire.Frame) error {
	switch f := f.(type) {
	case *wire.Heartbeat:
		s.beaten(f)
	case *wire.Rooms:
		s.note((*election.Detector).Alive)
		s.named(f)
		if s.shared == nil || !slices.Equal(s.shared.IDs, f.IDs) {
			s.shared = f
			s.pass(func(h Handler) { h.SharedRooms(s.device, f.IDs, f.Name) })
		}
	case *wire.Room:
		if traffic(f) {
			s.note((*election.Detector).Heard)
		}
		s.pass(func(h Handler) { h.Message(s.device, f.Room, f.Msg) })
	case *wire.PeerRecords:
		s.note((*election.Detector).Alive)
		s.k.records.learnAll(s.device, f.Envelopes)
	default:
		return misplaced(f)
	}
	return nil
}

// tell calls the Handler, unless it was told that the peer is down.
func (s *session) tell(f func(Handler)) {
	s.link.deliver.Lock()
	defer s.link.deliver.Unlock()
	if s.link.told == s {
		f(s.k.cfg.Handler)
	}
}

// pass is tell for the reader. While the Handler works, nothing is read, so the peer is not
// suspected for that silence.
func (s *session) pass(f func(Handler)) {
	s.busy.Store(true)
	s.tell(f)
	s.note((*election.Detector).Alive)
	s.busy.Store(false)
}

// Write writes in steps that the link carries soon. A peer on TCP gets a write only when it is whole, and would
// hear nothing meanwhile.
func (s *session) Write(b []byte) (written int, err error) {
	s.mu.Lock()
	step := s.window.Step(time.Now())
	s.mu.Unlock()
	for part := range slices.Chunk(b, step) {
		n, err := s.conn.Write(part)
		if written += n; err != nil {
			return written, err
		}
	}
	return written, nil
}

// write sends until the stream ends or Run does.
func (s *session) write() error {
	if err := s.w.Send(s.k.helloTo(s.device)); err != nil {
		return err
	}
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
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

// drain sends all that waits, and a heartbeat whenever one is due.
func (s *session) drain() error {
	for {
		if now := time.Now(); !now.Before(s.beatDue()) {
			if err := s.w.Send(s.heartbeat(now)); err != nil {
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

// next takes a frame that waits, once the peer has said hello. Bulk stays in the outbox while the link is
// full: there, other frames can overtake it.
func (s *session) next() wire.Frame {
	s.mu.Lock()
	greeted, full := s.state.hello != nil, s.window.Room(time.Now()) <= 0
	s.mu.Unlock()
	switch {
	case !greeted:
		return nil
	case full:
		if s.unasked { // the window may have shrunk since, and the next heartbeat may be far
			s.asks.Store(true)
		}
		return s.out.TakeUrgent()
	}
	return s.out.Take()
}

// sayGoodbye sends what waits and Leaving, and lets the peer close the stream.
func (s *session) sayGoodbye() error {
	s.wait = stopGrace
	defer time.AfterFunc(2*stopGrace, s.cancel).Stop() // on a slow link, bytes might move for minutes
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
