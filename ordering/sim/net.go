package sim

import (
	"errors"
	"math/rand/v2"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

// maxHeld limits how many messages a blocked link buffers. Further messages are dropped.
const maxHeld = 512

// link carries messages from node i to node j.
type link struct {
	i, j           int
	cuts           int // number of active faults that cut the link
	jams           int // number of active faults that stall the link
	delay          time.Duration
	jitter         time.Duration
	slow           time.Duration // extra delay from a fault
	loss           float64       // probability that a message is lost
	duplication    float64       // probability that a message is duplicated
	reorders       bool          // messages may be reordered
	lastArrival    time.Duration // arrival time of the last message sent
	held           []func()      // deliveries that are buffered until the link opens
	usable         bool          // the sender runs, and the link is open
	heartbeatsPass bool          // heartbeats get through
}

// newLink returns a link from node i to node j with a random delay and jitter.
func (w *World) newLink(i, j int, r *rand.Rand) *link {
	l := &link{i: i, j: j}
	l.delay = 200*time.Microsecond + time.Duration(r.Int64N(int64(w.plan.delay)))
	l.jitter = time.Duration(r.Int64N(int64(l.delay) + 1))
	return l
}

// open reports whether no fault blocks the link.
func (l *link) open() bool { return l.cuts == 0 && l.jams == 0 }

// transitTime returns a random transit time for one message on l.
func (w *World) transitTime(l *link) time.Duration {
	d := l.delay + l.slow
	if l.jitter > 0 {
		d += time.Duration(w.netRand.Int64N(int64(l.jitter)))
	}
	return d
}

// send checks m against the invariants and sends it over the simulated link.
func (n *node) send(m room.Envelope) {
	w := n.w
	to := w.nodeByDevice(m.To)
	if to == nil || to == n {
		w.failf(n.i, "U14", "sends to an unknown node: %s", w.describe(m.Msg))
		return
	}
	w.stats.Messages++
	n.history().checkSent(n, m.Msg)
	session := n.peerStates[to.i].session
	if w.tracing() {
		remark := ""
		if session == 0 {
			remark = " (not connected)"
		}
		w.note(n.i, "  -> n%d %s%s", to.i, w.describe(m.Msg), remark)
	}
	if session == 0 || n.withholds(m) || n.withholdsPush(m.Msg) {
		return
	}
	if _, isAttestation := m.Msg.(*ordering.Attestation); isAttestation && w.losesAttestations {
		return
	}
	n.sendOverLink(to, session, n.forgeFor(to, m.Msg))
}

// sendOverLink transmits m, subject to the link's loss and duplication. A signal is encoded and decoded first, to
// test its wire format.
func (n *node) sendOverLink(to *node, session int, m ordering.Message) {
	w := n.w
	l := w.links[n.i][to.i]
	copies := 1
	if l.loss > 0 && w.netRand.Float64() < l.loss {
		return
	}
	if l.duplication > 0 && w.netRand.Float64() < l.duplication {
		copies = 2
	}
	if signal, ok := m.(ordering.Signal); ok {
		decoded, err := ordering.DecodeSignal(ordering.EncodeSignal(signal))
		if err != nil {
			w.failf(n.i, "U14", "sends a signal that cannot be decoded: %s: %v", w.describe(m), err)
			return
		}
		m = decoded
	}
	for range copies {
		n.transmit(to, session, m)
	}
	if n.isLiar && len(n.replayable) < maxReplayable {
		n.replayable = append(n.replayable, m)
	}
	w.maybeRedeliver(n, to, m)
}

// transmit puts one copy of m on the link to a peer.
func (n *node) transmit(to *node, session int, m ordering.Message) {
	p := n.w.rec.sendMessage(n, to, m)
	arrive := p.intercept(func() { to.deliver(n, session, m, p) }, nil)
	if !n.w.carry(n.w.links[n.i][to.i], arrive) {
		p.lose()
	}
}

// carry calls arrive when a message sent now gets through the link. It returns false if the message is lost.
func (w *World) carry(l *link, arrive func()) bool {
	if !l.open() {
		buffered := (l.jams > 0 || w.plan.stream) && len(l.held) < maxHeld
		if buffered {
			l.held = append(l.held, arrive)
		}
		return buffered
	}
	at := w.now + w.transitTime(l)
	if !l.reorders {
		at = max(at, l.lastArrival)
		l.lastArrival = at
	}
	w.after(at-w.now, arrive)
	return true
}

// deliver delivers an incoming message to n, unless its session has ended.
func (n *node) deliver(from *node, session int, m ordering.Message, p *packet) {
	w := n.w
	if n.peerStates[from.i].session != session {
		return
	}
	n.input(func() {
		if n.core == nil || n.peerStates[from.i].session != session || n.refuses(m) {
			return
		}
		if w.tracing() {
			w.note(n.i, "<- n%d %s", from.i, w.describe(m))
		}
		if push, ok := m.(*ordering.Push); ok {
			p.receive(func() { n.receive(from.self.Device, push.Run) })
			return
		}
		if n.isLiar {
			m = n.stripEvidence(m)
		}
		p.receive(func() { n.deliverSignal(from, m) })
	})
}

// deliverSignal passes a protocol message to the core, and checks that the core does not reject an honest peer's
// message as malformed.
func (n *node) deliverSignal(from *node, m ordering.Message) {
	err := n.core.Hear(n.clock(), from.self.Device, m)
	if err == nil {
		return
	}
	n.w.note(n.i, "refuses %s: %v", n.w.describe(m), err)
	n.w.stats.Refused++
	// After a node restarts as a new instance, some peers still talk to the old one.
	faults := n.w.faults
	mayBeRenewed := n.instance > 0 || faults.Has(Wipe) || faults.Has(OldImage) || faults.Has(Fork)
	if from.isLiar || mayBeRenewed {
		return
	}
	if rejectsAsInvalid(err) {
		n.w.failf(n.i, "U8", "refuses the signal of an honest replica: %s: %v", n.w.describe(m), err)
	}
}

// rejectsAsInvalid reports whether err refuses a message that no correct replica could have sent.
func rejectsAsInvalid(err error) bool {
	var refusal *ordering.Refusal
	if !errors.As(err, &refusal) {
		return false
	}
	reason := refusal.Reason
	return reason == ordering.Malformed || reason == ordering.Oversize || reason == ordering.BadSignature
}

// receive hands a run to the core. It was verified when it was written.
func (n *node) receive(from ordering.DeviceKey, r ordering.Run) {
	v, ok := n.w.runs[r.Last().Hash()]
	if !ok {
		n.w.failf(n.i, "U3", "%s was written by nobody", n.w.id(r.Last().ID()))
		return
	}
	if !n.interceptRemoval(r) && !n.mailboxFull {
		n.checkRefusal(n.core.Receive(n.clock(), from, v))
	}
}

// checkRefusal fails the world if the core has refused a run that it should accept.
func (n *node) checkRefusal(err error) {
	if err == nil {
		return
	}
	if refusal, ok := errors.AsType[*ordering.Refusal](err); ok {
		mayFork := n.w.faults.Has(OldImage) || n.w.faults.Has(Fork)
		expectedFork := refusal.Reason == ordering.Fork && mayFork
		if refusal.Reason == ordering.Duplicate || expectedFork {
			return
		}
	}
	n.w.failf(n.i, "U8", "refuses an honest run: %v", err)
}

// nodeByDevice returns the node of a device, or nil.
func (w *World) nodeByDevice(d ordering.DeviceKey) *node {
	for _, n := range w.nodes {
		if n.self.Device == d {
			return n
		}
	}
	return nil
}

// flushLink sends the messages that a link held back, if it is open now.
func (w *World) flushLink(l *link) {
	if !l.open() {
		return
	}
	held := l.held
	l.held = nil
	for _, f := range held {
		w.carry(l, f)
	}
}

// cut cuts the link from i to j. Calls nest, and each is undone by [World.uncut].
func (w *World) cut(i, j int) {
	l := w.links[i][j]
	w.adjustFaultCount(l, &l.cuts, 1)
}

// uncut undoes one call of cut.
func (w *World) uncut(i, j int) {
	l := w.links[i][j]
	w.adjustFaultCount(l, &l.cuts, -1)
}

// jam makes the link from i to j buffer its messages. Calls nest, and each is undone by unjam.
func (w *World) jam(i, j int) {
	l := w.links[i][j]
	w.adjustFaultCount(l, &l.jams, 1)
}

// unjam undoes one call of jam.
func (w *World) unjam(i, j int) {
	l := w.links[i][j]
	w.adjustFaultCount(l, &l.jams, -1)
}

// adjustFaultCount adds by to one of l's fault counters, and applies the effect on buffered messages and heartbeats.
func (w *World) adjustFaultCount(l *link, faults *int, by int) {
	*faults = max(0, *faults+by)
	w.flushLink(l)
	w.refresh(l.i, l.j)
}

// publish simulates gossip: it delivers r to most nodes that n can reach directly or indirectly.
func (n *node) publish(r ordering.Run) {
	w := n.w
	for _, to := range w.nodes {
		if !n.gossipsTo(to) {
			continue
		}
		if w.netRand.IntN(3) == 0 { // gossip is unreliable
			continue
		}
		p := w.rec.sendMessage(n, to, &ordering.Push{Run: r})
		w.after(w.transitTime(w.links[n.i][to.i]), p.intercept(func() {
			to.input(func() {
				if to.core != nil {
					p.receive(func() { to.receive(n.self.Device, r) })
				}
			})
		}, nil))
	}
}

// gossipsTo reports whether n's gossip can reach the node to.
func (n *node) gossipsTo(to *node) bool {
	if to == n || to.core == nil {
		return false
	}
	excluded := n.seesAsFormer(to) || (to.mailbox && !n.connectsTo(to))
	return !excluded && n.w.reaches(n.i, to.i)
}

// nodeByOrigin returns the node whose current origin is o, or nil.
func (w *World) nodeByOrigin(o ordering.Origin) *node {
	if n := w.nodeByDevice(o.Device); n != nil && n.self == o {
		return n
	}
	return nil
}
