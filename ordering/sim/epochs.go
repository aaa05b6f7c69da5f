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
	return Ordering(newRand(seed, streamOrdering).IntN(len(orderingNames)))
}

// Further stream IDs for [newRand].
const (
	streamOrdering = 2000 + iota
	streamEpochs
	streamOldVersions
	streamMailboxes
)

// epochPlan configures the faults specific to Lamport epochs, which are injected in the second phase.
type epochPlan struct {
	rng           *rand.Rand
	initialMode   ordering.Mode // the mode in which the room is created
	switches      int           // number of mode switches
	redeliverRate float64       // probability that an epoch message is redelivered late
	crashRate     float64       // probability of a crash or freeze at a step of a view change
	phase         int           // the phase in which these faults are active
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
	e.initialMode = ordering.Leader
	e.phase = -1
	if w.opt.Ordering == Led {
		return
	}
	r := newRand(w.opt.Seed, streamEpochs)
	e.rng = r
	e.initialMode = ordering.Lamport
	if w.opt.Ordering == Mixed {
		e.switches = 1 + r.IntN(6)
		if r.IntN(3) == 0 {
			e.initialMode = ordering.Leader
		}
	}
	if r.IntN(2) == 0 {
		e.redeliverRate = r.Float64() / 4
	}
	if r.IntN(2) == 0 {
		e.crashRate = r.Float64() / 5
	}
	if r.IntN(4) > 0 && w.plan.waits != (room.Waits{}) { // more view changes
		w.plan.waits.Evict = randomDuration(r, 50*time.Millisecond, time.Second)
		w.plan.waits.Readmit = randomDuration(r, 50*time.Millisecond, w.plan.waits.Stable)
	}
	w.plan.messages *= 1 + r.IntN(3)
}

// planEpochs enables the epoch faults and schedules the mode switches.
func (w *World) planEpochs() {
	e := &w.epochs
	if w.opt.Ordering == Led {
		return
	}
	e.phase = w.phase
	for range e.switches {
		mode := ordering.Mode(1 + e.rng.IntN(2))
		w.afterInPhase(time.Duration(e.rng.Int64N(int64(w.plan.faultTime))), func() { w.switchTo(mode) })
	}
}

// epochFaults reports whether epoch faults are currently enabled.
func (w *World) epochFaults() bool { return w.opt.Ordering != Led && w.epochs.phase == w.phase }

// switchTo makes the creator request an ordering mode.
func (w *World) switchTo(mode ordering.Mode) {
	w.creator().post("switch", room.Draft{Kind: ordering.LineSwitch, Body: ordering.Switch{Mode: mode}.Encode()})
}

// maybeRedeliver randomly schedules a late duplicate of an epoch message, which may arrive in a later session.
func (w *World) maybeRedeliver(from, to *node, m ordering.Message) {
	e := &w.epochs
	if !w.epochFaults() || !aboutEpoch(m) {
		return
	}
	if e.redeliverRate == 0 || e.rng.Float64() > e.redeliverRate {
		return
	}
	fromInstance, toInstance := from.instance, to.instance
	w.afterInPhase(randomDuration(e.rng, redeliverMin, redeliverMax), func() {
		if from.instance != fromInstance {
			return
		}
		to.input(func() {
			if to.core == nil || to.instance != toInstance {
				return
			}
			if w.tracing() {
				w.note(to.i, "<- n%d late: %s", from.i, w.describe(m))
			}
			to.deliverSignal(from, m)
		})
	})
}

// aboutEpoch reports whether m is an Ack or a message of a view change.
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
	if !w.epochFaults() || !changesView(r) {
		return
	}
	if e.crashRate == 0 || e.rng.Float64() > e.crashRate {
		return
	}
	w.extraFaults = true
	downtime := randomDuration(e.rng, 10*time.Millisecond, 3*time.Second)
	if e.rng.IntN(4) == 0 {
		w.afterInPhase(randomDuration(e.rng, 0, 5*time.Millisecond), n.freeze)
		w.afterInPhase(downtime, n.thaw)
		return
	}
	points := []crashPoint{duringCommit, afterCommit, betweenSends, beforeAdvance}
	n.crashAt = points[e.rng.IntN(len(points))]
	n.crashCountdown = 1
	n.restartDelay = downtime
	if n.crashAt == betweenSends {
		n.crashCountdown += e.rng.IntN(3)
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
		_, isAck := m.Msg.(*ordering.Ack)
		if !isAck && aboutEpoch(m.Msg) {
			return true
		}
	}
	return false
}

// epochOf returns the Epoch in a record of the control log, or nil.
func epochOf(data []byte) *ordering.Epoch {
	if !isCommand(data, commandEpoch) {
		return nil
	}
	c, err := ordering.DecodeCommand(data)
	if err != nil {
		return nil
	}
	e, _ := c.(*ordering.Epoch)
	return e
}

// canCloseEpochs reports whether the nodes include a member of the open view and of each view
// that may come next. Without one, nobody can close the epoch (L9).
func (w *World) canCloseEpochs(nodes []*node) bool {
	if w.opt.Ordering == Led {
		return true
	}
	open := uint64(0) // the newest epoch that any replica has entered
	for epoch := range w.canon.epochs.views {
		open = max(open, epoch)
	}
	canClose := func(v view) bool {
		inView := func(n *node) bool { return slices.Contains(v.members, n.self) }
		return v.mode == ordering.Leader || slices.ContainsFunc(nodes, inView)
	}
	if v, known := w.canon.epochs.views[open]; known && !canClose(v) {
		return false
	}
	for _, x := range w.canon.records {
		e := epochOf(x.data)
		isUpcoming := e != nil && e.N > open
		if isUpcoming && !canClose(view{mode: e.Mode, members: e.View}) {
			return false
		}
	}
	return true
}

// wrongMode returns "" if all nodes are in the most recently requested mode, and otherwise describes one that
// is not.
func (w *World) wrongMode(nodes []*node) string {
	want := w.requestedMode(nodes)
	if w.ledByMailbox(w.creator()) {
		want = ordering.Leader
	}
	for _, n := range nodes {
		if n.core == nil {
			return fmt.Sprintf("n%d has no core", n.i)
		}
		if o := n.core.Order(); o.Mode != want {
			return fmt.Sprintf("n%d is in mode %d, not %d, in epoch %d%s",
				n.i, o.Mode, want, o.Epoch, w.describeNodes())
		}
	}
	return ""
}

// requestedMode returns the mode of the last valid request in the final list, or else the room's initial mode.
// An administrator's request is valid if one of nodes has accepted the decision.
func (w *World) requestedMode(nodes []*node) ordering.Mode {
	mode := w.epochs.initialMode
	for i := range w.canon.order {
		e := w.canon.entries[w.canon.order[i].hash]
		if e.Kind == ordering.LineSwitch {
			if s, err := ordering.DecodeSwitch(e.Body); err == nil {
				mode = s.Mode
			}
		}
		d, isDecision := decisionOf(e)
		if !isDecision || d.Deed != ordering.Reorder {
			continue
		}
		accepted := func(n *node) bool { return n.core != nil && n.core.Graph().Decided(e.Ref()) }
		if slices.ContainsFunc(nodes, accepted) {
			mode = d.Mode
		}
	}
	return mode
}

// awaitMode waits, after all faults are healed, until the room is in the most recently requested mode.
func (w *World) awaitMode(all []*node) {
	modeMayChange := w.opt.Ordering == Mixed || w.anySettled()
	if !modeMayChange || w.fail != nil {
		return
	}
	w.await("U8", 30*time.Second+2*w.stableWait(), func() string { return w.wrongMode(all) + w.disagreement(all) })
}
