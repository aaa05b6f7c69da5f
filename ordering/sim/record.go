package sim

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"tertulia/internal/lab/timeline"
	"tertulia/ordering"
	"tertulia/ordering/linear"
	"tertulia/ordering/mutant"
	"tertulia/ordering/room"
)

// These limits stop scenes that compute a lot without reaching a limit of package timeline.
const (
	maxRecordedInstants = 3 * timeline.MaxEvents
	maxRecordedEntries  = 3 * timeline.MaxWrites
)

// Record runs a script and returns its events, for the lab. rules gives further names to mutants.
//
// A broken invariant is an event and not an error. Unlike in a test, the run continues until an invariant
// about the final lists breaks (U1 to U15), so that the consequences become visible.
func Record(text string, rules map[string]mutant.Mutant) (timeline.Run, error) {
	s := NewLab().newScript()
	r := &recorder{s: s, entries: make(map[ordering.Hash]timeline.Entry), originals: make(map[contentKey]*packet)}
	s.rec = r
	s.mutantNames = rules
	var lines []scriptLine
	for _, b := range splitScript(text) {
		for _, l := range b.commands {
			if len(l.words) > 0 {
				lines = append(lines, l)
			}
		}
	}
	if len(lines) == 0 {
		return r.run, errors.New(`line 1: the scene has no commands; begin with "nodes 3"`)
	}
	for _, l := range lines {
		if err := r.play(l); err != nil {
			return timeline.Run{}, fmt.Errorf("line %d: %w", l.number, err)
		}
	}
	r.emit(nil, timeline.Event{Kind: timeline.End})
	r.run.Steps = append(r.run.Steps, r.step)
	r.run.Stopped = s.w.fail != nil
	return r.run, nil
}

// recorder turns what happens in a world into a timeline. It records nothing while the room is being created.
// The methods that the world calls do nothing on a nil recorder.
type recorder struct {
	s    *script
	run  timeline.Run
	step timeline.Step // the step that is being recorded
	line int           // number of the script line that is being run

	nodes     []recordedNode // nil until the room exists
	entries   map[ordering.Hash]timeline.Entry
	inFlight  []*packet
	originals map[contentKey]*packet // the packet that later ones with the same content repeat
	violated  []string               // invariants

	events, instants, packets, writes int   // counts so far
	limitErr                          error // set when a count exceeds its limit
}

// active reports whether events are being recorded.
func (r *recorder) active() bool { return r != nil && r.nodes != nil }

// play runs one command of the script.
func (r *recorder) play(l scriptLine) (err error) {
	defer func() { // a core with a deliberate bug, or a check that continues after a violation, may panic
		p := recover()
		if p == nil {
			return
		}
		if len(r.violated) > 0 {
			r.s.w.fail = &Failure{Invariant: "panic"}
		} else {
			err = fmt.Errorf("the simulator cannot run this command here: %v", p)
		}
	}()
	r.line = l.number
	err = r.s.execute(l)
	unmetExpectation := errors.Is(err, errConditionFailed) || errors.Is(err, errNoPacket)
	switch {
	case r.limitErr != nil:
		return r.limitErr
	case unmetExpectation && len(r.violated) > 0: // a consequence of the violation, not a mistake in the script
	case err != nil:
		return err
	case !r.active():
		r.start()
	}
	if r.s.w.plan.teaching {
		r.s.w.finishInstant()
	}
	if l.words[0] == "run" && !r.s.failed() {
		r.emit(nil, timeline.Event{Kind: timeline.Waited})
	}
	r.endStep()
	return r.limitErr
}

// start begins the timeline, once the room exists.
func (r *recorder) start() {
	w := r.s.w
	r.run.Ordering = modeNames[w.epochs.initialMode]
	r.run.Rule = string(w.opt.Mutant)
	for name, m := range r.s.mutantNames {
		if m == w.opt.Mutant {
			r.run.Rule = name
		}
	}
	for h, e := range w.canon.entries {
		r.entries[h] = r.describeEntry(e)
	}
	for _, n := range w.nodes {
		r.run.Nodes = append(r.run.Nodes, n.label())
		r.nodes = append(r.nodes, recordedNode{condition: conditionOf(n)})
	}
	nonVoters := ^w.bits(w.canon.newestConfs(1)[0].voters)
	r.emit(nil, timeline.Event{Kind: timeline.Start, Peers: w.labels(nonVoters)})
}

// limit stops the run with an error if count exceeds maximum.
func (r *recorder) limit(count, maximum int, what string) {
	if count > maximum && r.limitErr == nil {
		r.limitErr = fmt.Errorf("a run can have at most %d %s", maximum, what)
		r.s.w.fail = &Failure{Invariant: "limit"}
	}
}

// checkWrite returns an error if n cannot write a text the given number of times in the lab.
func (r *recorder) checkWrite(n *node, text string, times, size int) error {
	switch {
	case r == nil:
		return nil
	case n.state == dead:
		return fmt.Errorf("%s has crashed and cannot write", n.label())
	case max(utf8.RuneCountInString(text), size) > timeline.MaxText:
		return fmt.Errorf("a message can have at most %d characters", timeline.MaxText)
	}
	r.writes += times
	r.limit(r.writes, timeline.MaxWrites, "messages")
	return r.limitErr
}

// emit adds an event at n, which may be nil, to the current step.
func (r *recorder) emit(n *node, e timeline.Event) {
	r.events++
	r.limit(r.events, timeline.MaxEvents, "events")
	r.step.Time = float64(r.s.w.now-r.s.began) / float64(time.Millisecond)
	r.step.Line = r.line
	e.Step = len(r.run.Steps)
	e.Time = r.step.Time
	if n != nil {
		e.Node = n.label()
		e.Clock = cmp.Or(e.Clock, n.lamportClock())
	}
	r.step.Events = append(r.step.Events, e)
}

// endStep completes the current step. It is called after each command, and before time advances.
func (r *recorder) endStep() {
	if r == nil {
		return
	}
	r.instants++
	r.limit(r.instants, maxRecordedInstants, "steps")
	elapsed := r.s.w.now - r.s.began
	minutes := int((elapsed + time.Minute - 1) / time.Minute) // rounded up
	r.limit(minutes, timeline.MaxMinutes, "simulated minutes")
	if !r.active() {
		return
	}
	for _, n := range r.s.w.nodes {
		r.noteChanges(n)
	}
	r.sweepPackets()
	if len(r.step.Events) > 0 {
		r.noteStates()
		r.run.Steps = append(r.run.Steps, r.step)
		r.step = timeline.Step{}
	}
}

func (r *recorder) describeEntry(e *ordering.Entry) timeline.Entry {
	return timeline.Entry{
		ID:        fmt.Sprintf("%s/%d", r.s.name(e.Origin), e.Seq),
		Author:    r.s.w.label(e.Origin),
		Timestamp: e.TS,
		Text:      r.s.texts[e.Hash()],
	}
}

// entry describes e. The first call for an entry records that its author wrote it.
func (r *recorder) entry(e *ordering.Entry) timeline.Entry {
	x, known := r.entries[e.Hash()]
	if !known {
		x = r.describeEntry(e)
		r.entries[e.Hash()] = x
		r.limit(len(r.entries), maxRecordedEntries, "entries")
		r.emit(r.s.w.nodeByDevice(e.Origin.Device), timeline.Event{Kind: timeline.Write, Entry: new(x), Clock: e.TS})
	}
	return x
}

// commit records the entries that n stores and makes final. It is called before the invariants are checked.
func (r *recorder) commit(n *node, ready *room.Ready) {
	if !r.active() {
		return
	}
	r.noteChanges(n)
	for _, a := range ready.Persist {
		for _, e := range a.Entries() {
			r.entry(e)
		}
	}
	for _, f := range ready.Final {
		if f.Fate == linear.Shown {
			r.noteFinal(n, f.Hash, f.Index, f.Late)
		}
	}
	if in := ready.Install; in != nil {
		for i, listed := range in.Order {
			r.noteFinal(n, in.Entries[i], in.First+uint64(i), listed.Source.Late)
		}
	}
}

// noteFinal records that an entry has become final at n.
func (r *recorder) noteFinal(n *node, entry ordering.Hash, index uint64, late bool) {
	x := r.entries[entry]
	r.emit(n, timeline.Event{Kind: timeline.Final, Entry: &x, Position: index, Late: late})
	rn := &r.nodes[n.i]
	rn.divergence = cmp.Or(rn.divergence, r.divergence(n, x, int(index)))
	kept := min(len(rn.final), int(index)-1) // a mutant may use a position again
	rn.final = append(rn.final[:kept], x)
}

// divergence finds another node whose final list has a different entry than x at the given position.
func (r *recorder) divergence(n *node, x timeline.Entry, position int) *timeline.Divergence {
	for _, m := range r.s.w.nodes {
		if m == n || m.doomed != n.doomed {
			continue
		}
		list := r.nodes[m.i].final
		if len(list) >= position && list[position-1] != x {
			return &timeline.Divergence{
				Position: uint64(position),
				Nodes:    [2]string{m.label(), n.label()},
				Entries:  [2]timeline.Entry{list[position-1], x},
			}
		}
	}
	return nil
}

// violation records the first violation of each invariant, and reports whether the run continues.
func (r *recorder) violation(f *Failure) bool {
	if r == nil {
		return false
	}
	fatal := strings.HasPrefix(f.Invariant, "U")
	if r.active() && !slices.Contains(r.violated, f.Invariant) {
		r.violated = append(r.violated, f.Invariant)
		e := timeline.Event{Kind: timeline.Violation, Invariant: f.Invariant, Detail: r.readable(f.Detail)}
		var n *node
		if f.Node >= 0 {
			n = r.s.w.nodes[f.Node]
			e.Divergence = r.nodes[n.i].divergence
		}
		r.emit(n, e)
	}
	return !fatal
}

// readable rewrites a checker's finding with the scene's node names, and with texts instead of entry IDs.
func (r *recorder) readable(detail string) string {
	entryOrEpoch := regexp.MustCompile(`n\d+/\d+| in epoch \d+`)
	return entryOrEpoch.ReplaceAllStringFunc(r.s.renumber(detail), func(found string) string {
		if found[0] == ' ' {
			return "" // the lab shows views, but not their numbers
		}
		for _, n := range r.nodes {
			if i := slices.IndexFunc(n.final, func(x timeline.Entry) bool { return x.ID == found }); i >= 0 {
				return strconv.Quote(n.final[i].Text)
			}
		}
		return found
	})
}
