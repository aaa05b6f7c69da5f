package sim

import (
	"reflect"
	"slices"
	"strconv"

	"tertulia/internal/lab/timeline"
	"tertulia/ordering"
	"tertulia/ordering/control"
)

// recordedNode is a node's state as recorded in the timeline so far.
type recordedNode struct {
	condition  condition
	state      timeline.State
	final      []timeline.Entry
	divergence *timeline.Divergence // the first position at which final contradicts another node
}

// condition is the part of a node's state whose changes are events.
type condition struct {
	status, role        string
	term                uint64
	cut, suspects, view uint32 // bit sets of node indexes
}

// conditionOf returns n's current condition.
func conditionOf(n *node) condition {
	c := condition{status: "crashed", term: n.disk.control.Hard.Term}
	for j, l := range n.w.links[n.i] {
		if !l.open() {
			c.cut |= 1 << j
		}
		isPeer := j != n.i && n.core != nil
		if isPeer && !n.peerStates[j].trusted() {
			c.suspects |= 1 << j
		}
	}
	if n.core == nil {
		return c
	}
	c.status = "running"
	if !n.isRunning() {
		c.status = "frozen"
	}
	o := n.core.Order()
	c.term = o.Term
	switch {
	case o.Role == control.Leader:
		c.role = "leader"
	case o.Role == control.PreCandidate:
		c.role = "pre-candidate"
	case o.Role == control.Candidate:
		c.role = "candidate"
	case slices.Contains(o.Voters, n.self):
		c.role = "follower"
	default:
		c.role = "observer"
	}
	if o.Mode == ordering.Lamport {
		c.view = n.w.bits(o.View)
	}
	return c
}

// noteChanges records an event for each change in n's condition.
func (r *recorder) noteChanges(n *node) {
	was, is := r.nodes[n.i].condition, conditionOf(n)
	r.nodes[n.i].condition = is
	emitPeers := func(kind timeline.Kind, set uint32) {
		if set != 0 {
			r.emit(n, timeline.Event{Kind: kind, Peers: n.w.labels(set)})
		}
	}
	emitPeers(timeline.Cut, is.cut&^was.cut)
	emitPeers(timeline.Mend, was.cut&^is.cut)
	switch {
	case is.status == was.status:
	case is.status == "crashed":
		r.emit(n, timeline.Event{Kind: timeline.Crash})
		return
	case was.status == "crashed":
		r.emit(n, timeline.Event{Kind: timeline.Restart})
		return
	case is.status == "frozen":
		r.emit(n, timeline.Event{Kind: timeline.Freeze})
	default:
		r.emit(n, timeline.Event{Kind: timeline.Thaw})
	}
	emitPeers(timeline.Suspect, is.suspects&^was.suspects)
	emitPeers(timeline.Trust, was.suspects&^is.suspects)
	newCandidacy := is.role == "candidate" && is.term != was.term
	if is.role != "" && (is.role != was.role || newCandidacy) {
		r.emit(n, timeline.Event{Kind: timeline.Role, Role: is.role, Term: is.term})
	}
	if is.view != was.view {
		emitPeers(timeline.View, is.view)
	}
}

// noteStates adds the states that have changed to the current step.
func (r *recorder) noteStates() {
	logs := make(leaderLogs)
	for _, n := range r.s.w.nodes {
		if s := r.stateOf(n, logs); !reflect.DeepEqual(&s, &r.nodes[n.i].state) {
			r.nodes[n.i].state = s
			r.step.States = append(r.step.States, s)
		}
	}
}

// stateOf returns n's state as the lab displays it.
func (r *recorder) stateOf(n *node, logs leaderLogs) timeline.State {
	w := n.w
	c := r.nodes[n.i].condition
	s := timeline.State{
		Node:     n.label(),
		Status:   c.status,
		Clock:    n.lamportClock(),
		Role:     c.role,
		Term:     c.term,
		Cut:      w.labels(c.cut),
		Suspects: w.labels(c.suspects),
	}
	for _, a := range n.disk.runs {
		for _, e := range a.Entries() {
			if x := r.entry(e); x.Text != "" {
				s.Arrived = append(s.Arrived, x.ID)
			}
		}
	}
	for _, x := range r.finalList(n) {
		s.Final = append(s.Final, x.ID)
	}
	if n.core == nil {
		return s
	}
	o := n.core.Order()
	in := n.core.Inspect()
	s.Leader = w.label(o.Leader)
	for _, m := range w.nodes {
		if c.view&(1<<m.i) != 0 {
			s.Acks = append(s.Acks, timeline.Ack{Node: m.label(), Clock: in.Queue.Clocks[m.self]})
		}
	}
	for i, x := range in.Queue.Entries {
		s.Queue = append(s.Queue, timeline.Queued{ID: r.entry(x.Entry).ID, Waits: n.waits(&o, &in, i, logs)})
	}
	if w.fail != nil {
		s.Queue = append(unsaved(&r.nodes[n.i].state, &s), s.Queue...)
	}
	return s
}

// unsaved returns the messages that have left the queue and are not final on the disk yet. A broken invariant can stop
// a run at that moment.
func unsaved(before, now *timeline.State) (list []timeline.Queued) {
	var waiting []string
	for _, q := range before.Queue {
		waiting = append(waiting, q.ID)
	}
	for _, id := range now.Arrived {
		if !slices.Contains(before.Arrived, id) {
			waiting = append(waiting, id)
		}
	}
	for _, id := range waiting {
		isQueued := slices.ContainsFunc(now.Queue, func(q timeline.Queued) bool { return q.ID == id })
		if slices.Contains(now.Arrived, id) && !isQueued && !slices.Contains(now.Final, id) {
			list = append(list, timeline.Queued{ID: id, Waits: []timeline.Wait{{Reason: timeline.RunStopped}}})
		}
	}
	return list
}

// finalList returns n's final list. A replaced disk changes the list without Final events.
func (r *recorder) finalList(n *node) []timeline.Entry {
	rn := &r.nodes[n.i]
	if n.w.fail == nil && uint64(len(rn.final)) != n.disk.finalCount {
		rn.final = nil
		for _, x := range n.history().order[:n.disk.finalCount] {
			rn.final = append(rn.final, r.entries[x.hash])
		}
	}
	return rn.final
}

// lamportClock returns the clock of n's core, or that on its disk if it has no core.
func (n *node) lamportClock() uint64 {
	if n.core == nil {
		return n.disk.clock
	}
	return n.core.Graph().Clock()
}

// label returns the node's name in a timeline, which is the same for all its instances.
func (n *node) label() string { return "n" + strconv.Itoa(n.number) }

// label returns the timeline's name for the node of o, or "" if there is none.
func (w *World) label(o ordering.Origin) string {
	if n := w.nodeByDevice(o.Device); n != nil {
		return n.label()
	}
	return ""
}

// labels names the nodes in a bit set.
func (w *World) labels(set uint32) (list []string) {
	for _, n := range w.nodes {
		if set&(1<<n.i) != 0 {
			list = append(list, n.label())
		}
	}
	return list
}

// bits returns the nodes of origins as a bit set of node indexes.
func (w *World) bits(origins []ordering.Origin) (set uint32) {
	for _, o := range origins {
		if n := w.nodeByDevice(o.Device); n != nil {
			set |= 1 << n.i
		}
	}
	return set
}
