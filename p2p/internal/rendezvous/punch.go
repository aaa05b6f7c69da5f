package rendezvous

import (
	"context"
	"math/rand/v2"
	"net/netip"
	"slices"
	"time"

	"tertulia/internal/async/backoff"
	"tertulia/internal/async/wake"
	"tertulia/p2p/internal/mainline"
)

// Some routers record an unsolicited packet, and then give the computer behind them another public port for that
// sender. So no probe may reach a router before the computer behind it has sent one. The caller therefore first sends
// probes with a low TTL, which open its own router and expire on the way. Only a node that knows that the other router
// is open sends normal probes.

const (
	maxPunches   = 128 // concurrent
	queueRecords = 4   // records that wait for a punch's goroutine

	answerTimeout = 10 * time.Second // before a call is repeated
	maxUnanswered = 4                // calls after which a device counts as gone
	// callSpread bounds a random addition to answerTimeout. An inbox holds about four calls, and concurrent writers
	// overwrite each other, so the guests of a group that arrives together must not repeat their calls together.
	callSpread = 8 * time.Second

	probeInterval = 500 * time.Millisecond
	probeDuration = 15 * time.Second // after a call or an answer; then the device counts as out of reach
	restInterval  = 5 * time.Second  // between rounds, how often to notice a connection that came another way

	// Bounds of the delay between two rounds. A router forgets an unsolicited packet after about 30 s.
	minRoundDelay = sweepDelay + sweepDuration + 30*time.Second
	maxRoundDelay = 4 * time.Minute

	// provingTime is how long a new connection must last. Devices that did not know each other have no other way to meet
	// again until they have introduced themselves.
	provingTime = 15 * time.Second

	dialTimeout   = 15 * time.Second
	dialsPerRound = 2
	dialBytes     = 20_000 // estimated traffic of a dial that fails
)

// openingTTLs are used in successive rounds. The higher values also pass a second router, such as the provider's.
var openingTTLs = []int{2, 3, 4}

// punch is the attempt to open a path to one device. It lasts until the device stays connected or stops answering.
type punch struct {
	f       *Finder
	stop    context.CancelFunc
	records chan record         // from the device
	probed  chan netip.AddrPort // the source of a probe from the device
	callNow wake.Signal

	// Finder.mu guards these fields.
	latest     record
	expected   probe // what the device sends
	outOfReach bool
	heard      time.Time // see Sighting

	// Only the punch's goroutine uses these fields.
	peer       record
	inbox      *mainline.Slot // of peer
	peerIsOpen bool           // the device has opened its router for this node's address
	unanswered int            // calls since the device was last heard
	rounds     int            // failed rounds of probing
	dials      int            // in this round
	nextCall   time.Time
	roundEnds  time.Time // zero between rounds
	stopSweep  context.CancelFunc
}

// deliver passes a record to the punch for its author, and starts that punch if necessary. The caller must hold f.mu.
func (f *Finder) deliver(ctx context.Context, r record) {
	p := f.punches[r.device]
	if p == nil {
		if r.kind == answer || len(f.punches) >= maxPunches || r.device == deviceOf(f.cfg.Key) {
			return
		}
		p = &punch{
			f:         f,
			records:   make(chan record, queueRecords),
			probed:    make(chan netip.AddrPort, 1),
			callNow:   wake.New(),
			stopSweep: func() {},
		}
		ctx, p.stop = context.WithCancel(ctx)
		f.punches[r.device] = p
		f.tasks.Go(func() { p.run(ctx, r) })
		return
	}
	select {
	case p.records <- r:
	default: // the device repeats a call that gets no answer
	}
}

// Receive handles an incoming packet, and reports whether the packet was a probe. It does not block.
func (f *Finder) Receive(packet []byte, from netip.AddrPort) bool {
	if len(packet) != len(probe{}) || packet[0] != 0 || probe(packet) == (probe{}) {
		return false
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, p := range f.punches {
		if p.expected == probe(packet) {
			select {
			case p.probed <- from:
			default:
			}
		}
	}
	return true
}

func (p *punch) run(ctx context.Context, first record) {
	defer p.end(first)
	p.handle(ctx, first)
	if p.connect(ctx) && p.breaksEarly(ctx) {
		p.restart()
		p.connect(ctx)
	}
}

// connect calls the device and probes until it is connected. It returns false if the device has stopped answering, or
// ctx is done.
func (p *punch) connect(ctx context.Context) bool {
	for !p.f.cfg.Network.Connected(p.peer.device) {
		if ctx.Err() != nil {
			return false
		}
		if !p.roundEnds.IsZero() && time.Now().After(p.roundEnds) {
			p.roundEnds = time.Time{}
			p.rounds++
			p.setOutOfReach(true)
		}
		if p.callIsDue() {
			if p.unanswered == maxUnanswered {
				return false
			}
			p.call(ctx)
		}
		p.await(ctx)
	}
	return true
}

// breaksEarly reports whether the new connection ends within provingTime.
func (p *punch) breaksEarly(ctx context.Context) bool {
	p.stopSweep()
	p.roundEnds = time.Time{}
	p.setOutOfReach(false)
	for began := time.Now(); ctx.Err() == nil && time.Since(began) < provingTime; {
		p.await(ctx)
		if !p.f.cfg.Network.Connected(p.peer.device) {
			return true
		}
	}
	return false
}

func (p *punch) end(first record) {
	p.stop()
	p.setOutOfReach(false)
	p.f.mu.Lock()
	defer p.f.mu.Unlock()
	if p.f.punches[first.device] == p {
		delete(p.f.punches, first.device)
	}
}

// await handles the next event.
func (p *punch) await(ctx context.Context) {
	probing := !p.roundEnds.IsZero()
	interval := jitter(restInterval)
	if probing {
		interval = probeInterval
	}
	if untilCall := time.Until(p.nextCall); untilCall > 0 {
		interval = min(interval, untilCall)
	}
	select {
	case <-ctx.Done():
	case r := <-p.records:
		p.handle(ctx, r)
	case from := <-p.probed:
		p.dial(ctx, from)
	case <-p.callNow:
		p.restart()
	case <-time.After(interval):
		if probing {
			p.sendProbes()
		}
	}
}

// restart discards the outcome of earlier rounds, because one of the two nodes has moved or restarted.
func (p *punch) restart() {
	p.stopSweep()
	p.setOutOfReach(false)
	p.unanswered = 0
	p.rounds = 0
	p.roundEnds = time.Time{}
	p.nextCall = time.Now()
}

// handle acts on a record from the device.
func (p *punch) handle(ctx context.Context, r record) {
	p.f.cfg.Log.Debug("found a record in the DHT", "kind", r.kind, "addr", r.public)
	hasSameInbox := p.inbox != nil && r.inbox == p.peer.inbox
	// During a round, the call or answer that started it is more recent than any announcement.
	if r.kind == announcement && (hasSameInbox || !p.roundEnds.IsZero()) {
		return
	}
	if !hasSameInbox {
		p.inbox = p.f.cfg.DHT.Slot(r.inbox.slot())
		p.restart()
	}
	p.peer = r
	p.setHeard()
	if r.kind == announcement {
		return
	}
	own := p.f.cfg.DHT.Mapping()
	p.peerIsOpen = r.opened == own.Public || own.RandomPorts // with random ports, waiting would not help
	p.unanswered = 0
	p.dials = 0
	p.sendProbes()
	if r.kind == call {
		p.f.hurry(probeDuration) // a whole group may be arriving, and the inbox holds only a few calls
		p.send(ctx, answer)
	}
	p.roundEnds = time.Now().Add(max(probeDuration, p.startSweep(ctx)))
	p.nextCall = time.Now().Add(jitter(backoff.Delay(minRoundDelay, maxRoundDelay, p.rounds)))
}

// callIsDue reports whether to call the device now. A device that cannot be called for lack of budget may have left,
// so it is no longer reported as online.
func (p *punch) callIsDue() bool {
	if time.Now().Before(p.nextCall) {
		return false
	}
	if p.rounds > 0 && !p.f.budget.hasLeft(reserveForRetries) {
		p.setOutOfReach(false)
		return false
	}
	return true
}

// call opens this node's router, and asks the device to send probes.
func (p *punch) call(ctx context.Context) {
	p.peerIsOpen = false
	p.dials = 0
	p.sendProbes()
	p.send(ctx, call)
	switch p.unanswered {
	case 0:
		p.f.hurry(answerTimeout)
	case 1:
		p.f.rereadInbox()
	}
	p.unanswered++
	p.nextCall = time.Now().Add(answerTimeout + rand.N(callSpread))
}

// send writes a call or an answer into the device's inbox. After a failure, the call is repeated.
func (p *punch) send(ctx context.Context, k kind) {
	if err := p.write(ctx, k); err != nil {
		p.f.cfg.Log.Debug("could not write to an inbox in the DHT", "err", err)
	}
}

func (p *punch) write(ctx context.Context, k kind) error {
	item, err := p.readInbox(ctx)
	if err != nil {
		return err
	}
	own := p.f.ownRecord(k)
	if err := ctx.Err(); err != nil { // own may already have the inbox that the device must not learn
		return err
	}
	own.invite = p.f.inviteOf(p.peer.device)
	own.opened = p.peer.public
	sealed, err := sealForInbox(own, p.f.cfg.Key, p.peer)
	if err != nil {
		return err
	}
	return p.inbox.Write(ctx, pack(slices.Insert(recentCalls(item), 0, sealed)))
}

// readInbox returns the content of the device's inbox. A lookup waits for silent nodes, and misses the calls that
// others write meanwhile. An unanswered call suggests that there are other writers, so the inbox is then read again.
func (p *punch) readInbox(ctx context.Context) (mainline.Item, error) {
	p.inbox.Expect(p.peer.holders)
	item, err := p.inbox.Read(ctx)
	if err != nil || p.unanswered == 0 {
		return item, err
	}
	newer, err := p.inbox.Poll(ctx)
	if newer.Seq > item.Seq {
		item = newer
	}
	return item, err
}

// sendProbes sends one probe to each address of the device, and prepares to recognize the device's probes. Errors
// are expected, for example without a route for IPv6.
func (p *punch) sendProbes() {
	f := p.f
	packet := f.probeFor(p.peer)
	f.mu.Lock()
	p.expected = newProbe(p.peer.device, p.peer.inbox, f.inbox)
	p.latest = p.peer
	f.mu.Unlock()

	targets := slices.Clone(p.peer.direct)
	if !slices.Contains(targets, p.peer.public) {
		targets = append(targets, p.peer.public)
	}
	for _, to := range targets {
		if !p.mayProbe(to.Addr()) || to.Port() == 0 {
			continue
		}
		f.punchBytes.Add(probeBytes)
		if p.peerIsOpen || slices.Contains(p.peer.direct, to) {
			_ = f.cfg.Network.Send(packet[:], to)
		} else {
			_ = f.cfg.Network.SendWithTTL(packet[:], to, openingTTLs[p.rounds%len(openingTTLs)])
		}
	}
}

// probeFor returns the probe that the author of a record expects from this node.
func (f *Finder) probeFor(peer record) probe {
	f.mu.Lock()
	defer f.mu.Unlock()
	return newProbe(deviceOf(f.cfg.Key), f.inbox, peer.inbox)
}

// mayProbe reports whether an address of the device is public, or may be in this node's own network.
func (p *punch) mayProbe(ip netip.Addr) bool {
	ownIP := p.f.cfg.DHT.Mapping().Public.Addr()
	sameSite := ownIP == p.peer.public.Addr() || ownIP.IsPrivate()
	return mainline.IsPublic(ip) || sameSite && ip.IsGlobalUnicast()
}

// dial connects to an address from which a probe has arrived, which shows that the path is open.
func (p *punch) dial(ctx context.Context, at netip.AddrPort) {
	p.stopSweep()
	if p.dials == dialsPerRound {
		return
	}
	p.dials++
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	if err := p.f.cfg.Network.Dial(ctx, p.peer.device, at); err != nil {
		p.f.punchBytes.Add(dialBytes)
		p.f.cfg.Log.Debug("a punched path does not connect", "addr", at, "err", err)
	}
}

// setHeard notes that a new record of the device has just been read.
func (p *punch) setHeard() {
	p.f.mu.Lock()
	p.heard = time.Now()
	isReported := p.outOfReach
	p.f.mu.Unlock()
	if isReported {
		p.f.cfg.Changed()
	}
}

func (p *punch) setOutOfReach(outOfReach bool) {
	p.f.mu.Lock()
	changed := p.outOfReach != outOfReach
	p.outOfReach = outOfReach
	p.f.mu.Unlock()
	if changed {
		p.f.cfg.Changed()
	}
}
