package sim

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
	"tertulia/ordering/room"
)

// Ordering selects the ordering modes that a simulation uses.
type Ordering uint8

// The orderings.
const (
	Led        Ordering = iota // leader mode
	Leaderless                 // Lamport mode
	Mixed                      // the creator switches modes during the fault phase
)

var orderingNames = [...]string{"leader", "lamport", "mixed"}

// String returns the name of an ordering.
func (o Ordering) String() string { return orderingNames[o] }

// ParseOrdering is the inverse of Ordering.String.
func ParseOrdering(s string) (Ordering, error) {
	i := slices.Index(orderingNames[:], s)
	if i < 0 {
		return 0, fmt.Errorf("sim: unknown ordering %q", s)
	}
	return Ordering(i), nil
}

// OrderingOf returns the ordering that a seed chooses.
func OrderingOf(seed uint64) Ordering {
	return Ordering(newRand(seed, ofOrdering).IntN(len(orderingNames)))
}

// Further stream IDs for [newRand].
const (
	ofOrdering = 2000 + iota
	ofEpochs
	ofOlder
	ofMailboxes
)

// epochs configures the faults specific to Lamport epochs, which are injected in the second phase.
type epochs struct {
	rng           *rand.Rand
	begins        ordering.Mode
	switches      int     // number of mode switches
	redeliverRate float64 // probability that an epoch message is redelivered late
	crashRate     float64 // probability of a crash or freeze at a step of a view change
	act           int     // the phase in which these faults are active
}

// Range of delays for a redelivered message.
const (
	redeliverMin = 20 * time.Millisecond
	redeliverMax = 4 * time.Second
)

// chooseOrdering chooses the mode of the room and the faults of its epochs. In leader mode
// it draws no random number.
func (w *World) chooseOrdering() {
	e := &w.epochs
	e.begins, e.act = ordering.Leader, -1
	if w.opt.Ordering == Led {
		return
	}
	r := newRand(w.opt.Seed, ofEpochs)
	e.rng, e.begins = r, ordering.Lamport
	if w.opt.Ordering == Mixed {
		e.switches = 1 + r.IntN(6)
		if r.IntN(3) == 0 {
			e.begins = ordering.Leader
		}
	}
	if r.IntN(2) == 0 {
		e.redeliverRate = r.Float64() / 4
	}
	if r.IntN(2) == 0 {
		e.crashRate = r.Float64() / 5
	}
	if r.IntN(4) > 0 && w.plan.waits != (room.Waits{}) { // more view changes
		w.plan.waits.Evict = within(r, 50*time.Millisecond, time.Second)
		w.plan.waits.Readmit = within(r, 50*time.Millisecond, w.plan.waits.Stable)
	}
	w.plan.messages *= 1 + r.IntN(3)
}

// planEpochs enables the epoch faults and schedules the mode switches.
func (w *World) planEpochs() {
	e := &w.epochs
	if w.opt.Ordering == Led {
		return
	}
	e.act = w.act
	for range e.switches {
		mode := ordering.Mode(1 + e.rng.IntN(2))
		w.during(time.Duration(e.rng.Int64N(int64(w.plan.safety))), func() { w.switchTo(mode) })
	}
}

// epochFaults reports whether epoch faults are currently enabled.
func (w *World) epochFaults() bool { return w.opt.Ordering != Led && w.epochs.act == w.act }

// switchTo makes the creator request an ordering mode.
func (w *World) switchTo(mode ordering.Mode) {
	w.creator().post("switch", room.Draft{Kind: ordering.LineSwitch, Body: ordering.Switch{Mode: mode}.Encode()})
}

// maybeRedeliver randomly schedules a late duplicate of an epoch message, which may arrive in a later session.
func (w *World) maybeRedeliver(from, to *node, m ordering.Message) {
	e := &w.epochs
	if !w.epochFaults() || e.redeliverRate == 0 || !aboutEpoch(m) || e.rng.Float64() > e.redeliverRate {
		return
	}
	instance, receiver := from.instance, to.instance
	w.during(within(e.rng, redeliverMin, redeliverMax), func() {
		if from.instance != instance {
			return
		}
		to.input(func() {
			if to.core != nil && to.instance == receiver {
				if w.tracing() {
					w.note(to.i, "<- n%d late: %s", from.i, w.describe(m))
				}
				to.deliverSignal(from, m)
			}
		})
	})
}

func aboutEpoch(m ordering.Message) bool {
	switch m.(type) {
	case *ordering.Ack, *ordering.SealAsk, *ordering.SealOK, *ordering.CutWant, *ordering.CutHave:
		return true
	}
	return false
}

// maybeCrashInViewChange randomly kills or freezes n if r contains a step of a view change.
func (n *node) maybeCrashInViewChange(r *room.Ready) {
	w := n.w
	e := &w.epochs
	if !w.epochFaults() || e.crashRate == 0 || !changesView(r) || e.rng.Float64() > e.crashRate {
		return
	}
	w.troubled = true
	back := within(e.rng, 10*time.Millisecond, 3*time.Second)
	if e.rng.IntN(4) == 0 {
		w.during(time.Duration(e.rng.Int64N(int64(5*time.Millisecond))), n.freeze)
		w.during(back, n.thaw)
		return
	}
	at := []boundary{duringCommit, afterCommit, betweenSends, beforeAdvance}
	n.dieAt, n.dieIn, n.restartIn = at[e.rng.IntN(len(at))], 1, back
	if n.dieAt == betweenSends {
		n.dieIn += e.rng.IntN(3)
	}
}

// ackEarly injects the bug mutant.AckEarly, which sends Acks before the commit. It lives here because only
// the code that drives the core can make this mistake.
func (n *node) ackEarly(r *room.Ready) {
	if n.w.opt.Mutant != mutant.AckEarly || !r.Durable() {
		return
	}
	for _, m := range r.Send {
		if _, ack := m.Msg.(*ordering.Ack); ack {
			n.send(m)
		}
	}
}

// changesView reports whether a Ready has a step of a view change.
func changesView(r *room.Ready) bool {
	if r.Seal != nil {
		return true
	}
	for i := range r.Control.Append {
		if epochOf(r.Control.Append[i].Data) != nil {
			return true
		}
	}
	for _, m := range r.Send {
		if _, ack := m.Msg.(*ordering.Ack); !ack && aboutEpoch(m.Msg) {
			return true
		}
	}
	return false
}

// epochOf returns the Epoch in a record of the control log, or nil.
func epochOf(data []byte) *ordering.Epoch {
	if len(data) < 2 || data[1] != 1 {
		return nil
	}
	c, err := ordering.DecodeCommand(data)
	if err != nil {
		return nil
	}
	e, _ := c.(*ordering.Epoch)
	return e
}

// meetsViews reports whether the nodes include a member of the open view and of each view
// that may come next. Without one, nobody can close the epoch (L9).
func (w *World) meetsViews(nodes []*node) bool {
	if w.opt.Ordering == Led {
		return true
	}
	open := uint64(0)
	for n := range w.canon.epochs.views {
		open = max(open, n)
	}
	meets := func(e view) bool {
		return e.mode == ordering.Leader || slices.ContainsFunc(nodes, func(n *node) bool { return slices.Contains(e.members, n.self) })
	}
	if e, known := w.canon.epochs.views[open]; known && !meets(e) {
		return false
	}
	for _, x := range w.canon.records {
		if e := epochOf(x.data); e != nil && e.N > open && !meets(view{e.Mode, e.View}) {
			return false
		}
	}
	return true
}

// wrongMode returns "" if all nodes are in the most recently requested mode, and otherwise describes one that
// is not.
func (w *World) wrongMode(nodes []*node) string {
	want := w.epochs.begins
	for i := range w.canon.order {
		e := w.canon.entries[w.canon.order[i].hash]
		if s, err := ordering.DecodeSwitch(e.Body); e.Kind == ordering.LineSwitch && err == nil {
			want = s.Mode
		}
		if d, err := ordering.DecodeDecision(e.Body); e.Kind == ordering.LineDecision && err == nil && d.Deed == ordering.Reorder {
			hadRight := func(n *node) bool { return n.core != nil && n.core.Graph().Decided(e.Ref()) }
			if slices.ContainsFunc(nodes, hadRight) {
				want = d.Mode
			}
		}
	}
	if w.ledByMailbox(w.creator()) {
		want = ordering.Leader
	}
	for _, n := range nodes {
		if n.core == nil {
			return fmt.Sprintf("n%d has no core", n.i)
		}
		if o := n.core.Order(); o.Mode != want {
			return fmt.Sprintf("n%d is in mode %d, not %d, in epoch %d%s", n.i, o.Mode, want, o.Epoch, w.describeNodes())
		}
	}
	return ""
}

// awaitMode waits, after all faults are healed, until the room is in the most recently requested mode.
func (w *World) awaitMode(all []*node) {
	if w.opt.Ordering != Mixed && !w.anySettled() || w.fail != nil {
		return
	}
	w.await("U8", 30*time.Second+2*w.stable(), func() string { return w.wrongMode(all) + w.disagreement(all) })
}
