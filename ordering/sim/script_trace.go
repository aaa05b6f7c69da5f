package sim

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/linear"
	"tertulia/ordering/room"
)

const (
	joinWithin = 50 * time.Millisecond // identical events within this time share a trace line
	maxParts   = 6                     // ranges of the final list shown per trace line
)

// scriptTrace is the trace of a script.
type scriptTrace struct {
	out        strings.Builder
	began      time.Duration  // the trace counts its times from here
	lines      []traceLine    // buffered, not yet written to out
	onlyLeader bool           // show only changes of the leader
	shown      []nodeView     // by node
	undecided  []ordering.Ref // posted messages that are not emitted yet
	frames     *regexp.Regexp // the messages between nodes to show; nil means none
}

// traceLine is a buffered trace line, to which more nodes with the same event can be added.
type traceLine struct {
	at   time.Duration
	who  []string
	what string
}

// nodeView is a node's state as last shown in the trace.
type nodeView struct {
	forks    int // number of forks it has detected
	state    state
	instance int
	core     bool
	leading  bool
	term     uint64
	leader   ordering.Origin
	stood    uint64 // the last term in which it was a candidate
	index    uint64
	epoch    uint64
	seats    string
	waits    string
}

// traceChanges adds to the trace what has changed. A recorded script has no trace.
func (s *script) traceChanges() {
	if s.rec != nil {
		return
	}
	s.flush(joinWithin)
	s.showFrames()
	for of, run := range s.w.forged {
		s.texts[run.Run().Last().Hash()] = s.texts[of] + ", as half hear it"
	}
	for i, n := range s.w.nodes {
		s.traceNode(n, &s.shown[i])
	}
	s.undecided = slices.DeleteFunc(s.undecided, func(r ordering.Ref) bool {
		f, known := s.w.canon.fates[r.EntryID]
		switch {
		case !known:
			return false
		case f.fate == linear.Repeat:
			s.traceEvent(fmt.Sprintf("%q of %s is a repeat, and takes no place", s.texts[r.Hash], s.name(r.Origin)), "")
		case f.fate == linear.Void:
			s.traceEvent(fmt.Sprintf("%q of %s is void", s.texts[r.Hash], s.name(r.Origin)), "")
		}
		return true
	})
}

// traceNode adds to the trace what has changed at a node.
func (s *script) traceNode(n *node, was *nodeView) {
	me := n.title()
	if n.instance != was.instance {
		s.traceEvent(fmt.Sprintf("goes on as %s", me), strings.TrimSuffix(me, "'"))
		*was = nodeView{instance: n.instance, state: was.state}
	}
	if n.state != was.state {
		s.traceEvent(map[state]string{
			running: fmt.Sprintf("runs, with %d finals", n.disk.index),
			frozen:  "is stopped",
			asleep:  "sleeps",
			dead:    "is dead",
			gone:    "is gone",
		}[n.state], me)
		if n.state == dead || was.state == dead || was.state == notStarted {
			*was = nodeView{instance: n.instance, core: true, index: n.disk.index, epoch: was.epoch, seats: was.seats}
		}
		was.state = n.state
	}
	if !n.runs() {
		return
	}
	if core := n.core != nil; core != was.core {
		s.traceEvent(map[bool]string{true: "has a disk that takes writes again", false: "has a disk that takes no writes"}[core], me)
		was.core, was.leading, was.leader = core, false, ordering.Origin{}
	}
	if n.core == nil {
		return
	}
	o := n.core.Order()
	if len(o.Forks) > was.forks {
		s.traceEvent(fmt.Sprintf("has the proof that %s forked", s.name(o.Forks[len(o.Forks)-1])), me)
	}
	was.forks = len(o.Forks)
	s.traceLeader(n, was, &o)
	if was.index < n.disk.index {
		s.traceEvent("final "+s.formatFinals(n.history(), was.index, n.disk.index), me)
		was.index = n.disk.index
	}
	if seats := s.seatsOf(conf{o.Voters, o.Outgoing, o.Learners}); seats != was.seats && len(o.Voters) > 0 {
		s.traceEvent("seats: "+seats, me)
		was.seats = seats
	}
	if o.Epoch != was.epoch && o.Epoch > 0 {
		s.traceEvent(fmt.Sprintf("epoch %d with %s", o.Epoch, s.names(o.View)), me)
		was.epoch = o.Epoch
	}
	if waits := s.names(o.WaitingFor); waits != was.waits {
		s.traceEvent("waits for "+cmp.Or(waits, "nobody"), me)
		was.waits = waits
	}
}

// traceLeader adds to the trace how a node's view of the leader has changed.
func (s *script) traceLeader(n *node, was *nodeView, o *room.Order) {
	me := n.title()
	if o.Role == control.Candidate && o.Term != was.stood {
		s.traceEvent(fmt.Sprintf("stands in term %d", o.Term), me)
		was.stood = o.Term
	}
	switch leading := n.leading; {
	case leading && (!was.leading || was.term != n.term):
		s.traceEvent(fmt.Sprintf("leads term %d", n.term), me)
	case !leading && was.leading:
		s.traceEvent(fmt.Sprintf("leads term %d no more", was.term), me)
	}
	was.leading, was.term = n.leading, n.term
	if o.Leader == was.leader {
		return
	}
	was.leader = o.Leader
	switch {
	case o.Leader == ordering.Origin{}:
		s.traceEvent("has no leader", me)
	case o.Leader != n.self:
		s.traceEvent(fmt.Sprintf("follows %s in term %d", s.name(o.Leader), o.Term), me)
	}
}

// traceEvent adds an event to the trace, merging it with an identical buffered event of other nodes. who may be
// empty.
func (s *script) traceEvent(what, who string) {
	if s.onlyLeader && !strings.HasPrefix(what, "leads") && !strings.HasPrefix(what, "stands") {
		return
	}
	for i := range s.lines {
		if t := &s.lines[i]; t.what == what && !slices.Contains(t.who, who) {
			t.who = append(t.who, who)
			return
		}
	}
	s.lines = append(s.lines, traceLine{s.w.now, []string{who}, what})
}

// flush writes the buffered lines whose age exceeds older, or all of them if older is 0.
func (s *script) flush(older time.Duration) {
	for len(s.lines) > 0 && (older == 0 || s.lines[0].at+older < s.w.now) {
		t := s.lines[0]
		s.lines = s.lines[1:]
		slices.Sort(t.who)
		who := strings.Join(t.who, ",")
		if who != "" {
			who += " "
		}
		fmt.Fprintf(&s.out, "%8.3f %s%s\n", (t.at - s.began).Seconds(), who, t.what)
	}
}

// showFrames adds the messages between nodes to the trace, if the script asks for them.
func (s *script) showFrames() {
	if s.frames == nil {
		return
	}
	for _, line := range s.w.opt.Trace.line {
		at, what, _ := strings.Cut(strings.TrimSpace(line), " ")
		if !strings.Contains(what, "  -> ") || !s.frames.MatchString(what) {
			continue
		}
		s.flush(0)
		seconds, err := strconv.ParseFloat(at, 64)
		if err != nil {
			continue // not a line of the world's trace
		}
		fmt.Fprintf(&s.out, "%8.3f   %s\n", seconds-s.began.Seconds(), s.renumber(strings.Replace(what, "   -> ", " > ", 1)))
	}
	s.w.opt.Trace.line = nil
}

// renumber replaces the node indexes in text with the script's node names.
func (s *script) renumber(text string) string {
	return regexp.MustCompile(`\bn\d+\b`).ReplaceAllStringFunc(text, func(name string) string {
		i, _ := strconv.Atoi(name[1:]) // the pattern matches only digits
		return s.w.nodes[i].label()
	})
}

// formatFinals formats the final list in the index range (after, upTo]. Consecutively numbered messages by one
// author are collapsed into a range.
func (s *script) formatFinals(c *canon, after, upTo uint64) string {
	type part struct {
		from, to, first, last string
		by                    string
		prefix                string
		count                 int
	}
	var parts []part
	for i := after + 1; i <= upTo; i++ {
		x := &c.order[i-1]
		text, by := s.texts[x.hash], s.name(x.id.Origin)
		if c.fates[x.id].late {
			by += ", late"
		}
		prefix, count := text, 0
		if k := strings.LastIndexByte(text, ' '); k > 0 {
			if c, err := strconv.Atoi(text[k+1:]); err == nil {
				prefix, count = text[:k], c
			}
		}
		at := strconv.FormatUint(i, 10)
		if n := len(parts); n > 0 && count > 1 {
			if p := &parts[n-1]; p.prefix == prefix && p.by == by && p.count == count-1 {
				p.to, p.last, p.count = at, text, count
				continue
			}
		}
		parts = append(parts, part{at, at, text, text, by, prefix, count})
	}
	var list []string
	for _, p := range parts {
		if p.from == p.to {
			list = append(list, fmt.Sprintf("%s %q (%s)", p.from, p.first, p.by))
		} else {
			list = append(list, fmt.Sprintf("%s-%s %q to %q (%s)", p.from, p.to, p.first, p.last, p.by))
		}
	}
	if k := len(list); k > maxParts {
		list = append(list[:maxParts-1:maxParts-1], fmt.Sprintf("%d more", k-maxParts), list[k-1])
	}
	return strings.Join(list, ", ")
}

// title returns the name of a node in a script, with a prime for each later instance.
func (n *node) title() string { return fmt.Sprintf("n%d", n.number) + strings.Repeat("'", n.instance) }

func (s *script) name(o ordering.Origin) string {
	n := s.w.find(o.Device)
	if n == nil {
		return o.Tag()
	}
	return fmt.Sprintf("n%d", n.number) + strings.Repeat("'", int(o.Instance[0])-1)
}

func (s *script) names(os []ordering.Origin) string {
	var list []string
	for _, o := range os {
		list = append(list, s.name(o))
	}
	slices.Sort(list)
	return strings.Join(list, ",")
}

func (s *script) seatsOf(f conf) string {
	text := "voters " + s.names(f.voters)
	if len(f.outgoing) > 0 {
		text += " and still " + s.names(f.outgoing)
	}
	if len(f.learners) > 0 {
		text += ", learners " + s.names(f.learners)
	}
	return text
}
