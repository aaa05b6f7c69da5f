package sim

import (
	"crypto/sha256"
	"encoding/binary"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

// A liar is a Byzantine member. It runs a correct core, so the invariants hold for its own disk, but it also
// sends forged messages. A liar that may vote is limited to false claims about its peers and double votes,
// because other lies by a voter can break the order (docs/protocol.md#liars).

// lie is one kind of forged message. build returns the message, or nil if the lie does not apply.
type lie struct {
	name  string
	build func(n, to *node) ordering.Message
}

const voterLies = 3 // a liar that may vote uses only lies[:voterLies]

const impossiblyHigh = 1 << 40 // an unreachably high seq, clock or index

// lies lists the messages that a liar can forge. Scripts select them by name, and random worlds by index.
var lies = []lie{
	{"claim", func(n, to *node) ordering.Message { // overstates what the receiver has written
		return &ordering.ReplicaStatus{
			Origin:   n.self,
			Priority: n.priority,
			Clock:    n.disk.clock,
			Seen:     ordering.Seen{Origin: to.self, Seq: impossiblyHigh, Hash: ordering.Hash{1}},
		}
	}},
	{"promise", func(n, to *node) ordering.Message { // overstates the receiver's signed hard state
		seen := ordering.Seen{Origin: to.self, Seq: to.disk.have[to.self]}
		lastEntry := ordering.Want{Origin: to.self, After: max(seen.Seq, 1) - 1}
		if runs := to.disk.page([]ordering.Want{lastEntry}, 1); len(runs) > 0 {
			seen.Hash = runs[0].Run().Last().Hash()
		}
		seen.Pledge = &ordering.SignedHardState{
			Origin: to.self,
			Term:   impossiblyHigh,
			Match:  impossiblyHigh,
			Epoch:  impossiblyHigh,
		}
		seen.Pledge.Sign(n.w.lab.devices[n.i], n.w.room) // signed with the wrong key
		return &ordering.ReplicaStatus{Origin: n.self, Priority: n.priority, Clock: n.disk.clock, Seen: seen}
	}},
	{"twice", func(n, _ *node) ordering.Message { // a second vote in the same term
		hard := n.disk.control.Hard
		if hard.Vote == 0 {
			return nil
		}
		p := &ordering.SignedHardState{Origin: n.self, Term: hard.Term, Vote: hard.Vote + 1, Epoch: n.disk.openEpoch}
		p.Sign(n.w.lab.devices[n.i], n.w.room)
		return &ordering.Votes{Pledges: []*ordering.SignedHardState{p}}
	}},
	{"order", func(n, _ *node) ordering.Message { // a wrong order hash
		return &ordering.ReplicaStatus{
			Origin:     n.self,
			Priority:   n.priority,
			Clock:      n.disk.clock,
			FinalIndex: max(n.disk.finalCount, 1),
			OrderHash:  ordering.Hash{1},
			CheckIndex: ordering.CheckpointEvery,
		}
	}},
	{"feed", func(n, to *node) ordering.Message { return n.forgeRecord(to, raftFeed, 0) }},
	{"lead", func(n, to *node) ordering.Message { return n.forgeRecord(to, raftApp, 1) }},
	{"vote", func(n, to *node) ordering.Message { // forces an election despite a live leader
		return n.forgeRaft(to, raftVote, 3, func(e *ordering.Encoder) {
			e.U64(impossiblyHigh)
			e.U64(to.disk.lastTerm() + 1)
			e.Flag(true)
		})
	}},
	{"handover", func(n, to *node) ordering.Message {
		return n.forgeRaft(to, raftTimeoutNow, 0, func(*ordering.Encoder) {})
	}},
	{"heartbeat", func(n, to *node) ordering.Message {
		return n.forgeRaft(to, raftHeartbeat, 1, func(e *ordering.Encoder) { e.U64(to.disk.lastIndex()) })
	}},
	{"seal", func(_, to *node) ordering.Message {
		return &ordering.SealAsk{Epoch: to.disk.openEpoch, Term: to.disk.control.Hard.Term + 1}
	}},
	{"sealed", func(n, to *node) ordering.Message { // claims that the epoch is sealed
		return n.forgeAck(to, func(a *ordering.Ack, _ int) { a.Sealed = true })
	}},
	{"phantom", func(n, to *node) ordering.Message { // claims own entries that do not exist
		return n.forgeAck(to, func(a *ordering.Ack, own int) {
			a.Have[own] = ordering.Tip{Seq: impossiblyHigh, Hash: [8]byte{1}}
		})
	}},
	{"branch", func(n, to *node) ordering.Message { // claims different hashes for the others' entries
		return n.forgeAck(to, func(a *ordering.Ack, own int) {
			for i := range a.Have {
				if i != own && a.Have[i].Seq > 0 {
					a.Have[i].Hash = [8]byte{1}
				}
			}
		})
	}},
	{"coordinator", func(n, _ *node) ordering.Message {
		return &ordering.Bully{
			Kind:      ordering.Coordinator,
			Term:      impossiblyHigh,
			LastTerm:  impossiblyHigh,
			LastIndex: impossiblyHigh,
			Leader:    n.self,
		}
	}},
}

// sendLie sends a lie to another node, if they are connected.
func (n *node) sendLie(l lie, to *node) {
	session := n.peerStates[to.i].session
	if session == 0 || !n.isRunning() {
		return
	}
	m := l.build(n, to)
	if m == nil {
		return
	}
	n.w.note(n.i, "lies to n%d (%s): %s", to.i, l.name, n.w.describe(m))
	n.transmit(to, session, m)
}

// forgeRaft builds a Raft message whose term is the receiver's term plus above. rest encodes the fields that
// follow the header.
func (n *node) forgeRaft(to *node, kind uint8, above uint64, rest func(*ordering.Encoder)) ordering.Message {
	e := ordering.Encoder{B: []byte{1, kind}}
	e.Raw(n.self.Instance[:])
	e.U64(n.w.raftID(to.self))
	e.U64(to.disk.control.Hard.Term + above)
	rest(&e)
	return &ordering.Raft{Data: e.B}
}

// forgeRecord returns a record that nobody has committed: an epoch with the liar alone in its view.
func (n *node) forgeRecord(to *node, kind uint8, above uint64) ordering.Message {
	d := to.disk
	return n.forgeRaft(to, kind, above, func(e *ordering.Encoder) {
		e.U64(d.lastIndex())               // index of the previous record
		e.U64(d.lastTerm())                // its term
		e.U64(d.lastIndex() + 1)           // commit index
		e.U32(1)                           // number of records
		e.U64(d.control.Hard.Term + above) // the record's term
		e.U8(1)                            // its kind
		e.Bytes(ordering.EncodeCommand(&ordering.Epoch{
			N:      d.openEpoch + 1,
			Base:   d.openEpoch,
			Mode:   ordering.Leader,
			View:   []ordering.Origin{n.self},
			Reason: "lie",
		}))
	})
}

// raftID returns the raft id of an origin, as package control does.
func (w *World) raftID(o ordering.Origin) uint64 {
	h := sha256.Sum256(slices.Concat([]byte("tertulia seat v1\x00"), w.room[:], o.Bytes()))
	return binary.BigEndian.Uint64(h[:]) >> 1
}

// forgeAck builds an Ack for the receiver's current epoch and lets change falsify it. own is n's index in the
// view. It returns nil if n is not in a Lamport view or the receiver lacks some of n's entries.
func (n *node) forgeAck(to *node, change func(a *ordering.Ack, own int)) ordering.Message {
	v := n.w.canon.epochs.views[to.disk.openEpoch]
	own := slices.Index(v.members, n.self)
	inLamportView := v.mode == ordering.Lamport && own >= 0
	if !inLamportView || to.disk.have[n.self] != n.disk.have[n.self] {
		return nil
	}
	// The liar must not hide entries below the clock it acknowledges, since that lie can break the order
	// (docs/protocol.md#liars).
	clock := min(n.disk.clock, to.disk.clock)
	a := &ordering.Ack{
		Instance: n.self.Instance,
		Epoch:    to.disk.openEpoch,
		Clock:    clock,
		Have:     make([]ordering.Tip, len(v.members)),
	}
	for i, o := range v.members {
		id := ordering.EntryID{Origin: o, Seq: to.disk.have[o]}
		if h, ok := n.w.canon.firstAt[id]; ok {
			a.Have[i] = ordering.TipOf(id.Seq, h)
		}
	}
	change(a, own)
	return a
}

// chooseLiars picks up to one liar, or two in a larger room. Most opt out of voting. In a room that is a
// class from the start, they instead claim the highest rank, which must not earn them a vote.
func (w *World) chooseLiars() {
	if !w.faults.Has(Liar) {
		return
	}
	r := newRand(w.opt.Seed, int(Liar)+1000)
	for range 1 + len(w.nodes)/6 {
		n := pick(r, w.nodes)
		if n.creator {
			continue
		}
		n.isLiar = true
		if r.IntN(4) > 0 {
			n.priority = room.NoSeat
		}
	}
	if w.faults.Has(Class) && r.IntN(2) == 0 {
		w.alwaysClass = true
		for _, n := range w.nodes {
			if n.isLiar {
				n.priority = math.MaxInt32
			}
		}
	}
}

// isLiar reports whether o belongs to a node that sends forged messages.
func (w *World) isLiar(o ordering.Origin) bool {
	n := w.nodeByDevice(o.Device)
	return n != nil && n.isLiar
}

// injectLie makes a liar misbehave until the phase ends. It repeats one kind of lie, replays old messages, or
// withholds Acks from some or all peers.
func (w *World) injectLie(r *rand.Rand) {
	liars := slices.DeleteFunc(slices.Clone(w.nodes), func(n *node) bool { return !n.isLiar })
	if len(liars) == 0 {
		return
	}
	n := pick(r, liars)
	k := r.IntN(len(lies) + 2) // an index in lies, or one of the two further kinds of misbehavior
	mayVote := n.priority != room.NoSeat && !w.alwaysClass
	if mayVote {
		k %= voterLies
	}
	switch {
	case k < len(lies):
		n.repeatLie(r, lies[k])
	case k == len(lies):
		n.ackMuted = uint32(1)<<len(w.nodes) - 1 // all nodes
		if r.IntN(2) == 0 {
			n.ackMuted &= r.Uint32()
		}
		w.note(n.i, "acknowledges nothing to %b", n.ackMuted)
	default:
		n.repeatLie(r, replayLie(r))
	}
}

// replayLie returns a lie that resends a random earlier message of the liar.
func replayLie(r *rand.Rand) lie {
	return lie{"again", func(n, _ *node) ordering.Message {
		if len(n.replayable) == 0 {
			return nil
		}
		return n.replayable[r.IntN(len(n.replayable))]
	}}
}

// repeatLie makes n send l to most of its peers, now and then periodically until the phase ends.
func (n *node) repeatLie(r *rand.Rand, l lie) {
	w := n.w
	every := randomDuration(r, 5*time.Millisecond, 2*time.Second)
	var again func()
	again = func() {
		for _, to := range w.nodes {
			if to != n && r.IntN(4) > 0 {
				n.sendLie(l, to)
			}
		}
		w.afterInPhase(every, again)
	}
	again()
}

// stripEvidence strips evidence of the liar n's double vote from an incoming message, so that its core does not
// restart as a new instance.
func (n *node) stripEvidence(m ordering.Message) ordering.Message {
	switch m := m.(type) {
	case *ordering.Relay:
		inner, err := ordering.DecodeSignal(m.Data)
		isForUs := err == nil && m.To == n.self.Device
		if isForUs && n.stripEvidence(inner) != inner {
			return &ordering.Votes{}
		}
	case *ordering.ReplicaStatus:
		if p := m.Seen.Pledge; p != nil && !n.voteMatches(p) {
			s := *m
			s.Seen.Pledge = nil
			return &s
		}
	case *ordering.Votes:
		isEvidence := func(p *ordering.SignedHardState) bool { return p.Origin == n.self && !n.voteMatches(p) }
		if slices.ContainsFunc(m.Pledges, isEvidence) {
			return &ordering.Votes{}
		}
	}
	return m
}

// voteMatches reports whether the vote in p is consistent with n's persisted vote.
func (n *node) voteMatches(p *ordering.SignedHardState) bool {
	hard := n.disk.control.Hard
	return p.Term != hard.Term || p.Vote == 0 || p.Vote == hard.Vote
}

const maxReplayable = 1000 // sent messages that a liar keeps for replay

// withholds reports whether the liar n suppresses the outgoing message m.
func (n *node) withholds(m room.Envelope) bool {
	switch m.Msg.(type) {
	case *ordering.Raft:
		return n.withholdsRaft
	case *ordering.Ack:
		to := n.w.nodeByDevice(m.To)
		return to != nil && n.ackMuted&(1<<to.i) != 0
	}
	return false
}
