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
	forks         int // number of forks it has detected
	state         state
	instance      int
	core          bool // it has a core, so its disk takes writes
	leading       bool
	term          uint64
	leader        ordering.Origin
	candidateTerm uint64 // the last term in which it was a candidate
	index         uint64 // length of its final list
	epoch         uint64
	seats         string
	waits         string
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

// traceNode adds to the trace how n differs from was, its state as last shown, and updates was.
func (s *script) traceNode(n *node, was *nodeView) {
	s.traceProcess(n, was)
	if n.hasRunningCore() {
		s.traceOrder(n, was)
	}
}

// traceProcess adds to the trace how n's instance, process state and disk have changed.
func (s *script) traceProcess(n *node, was *nodeView) {
	me := n.title()
	if n.instance != was.instance {
		s.traceEvent(fmt.Sprintf("goes on as %s", me), strings.TrimSuffix(me, "'"))
		*was = nodeView{instance: n.instance, state: was.state}
	}
	if n.state != was.state {
		texts := map[state]string{
			running: fmt.Sprintf("runs, with %d finals", n.disk.finalCount),
			frozen:  "is stopped",
			asleep:  "sleeps",
			dead:    "is dead",
			gone:    "is gone",
		}
		s.traceEvent(texts[n.state], me)
		startedOrEnded := n.state == dead || was.state == dead || was.state == notStarted
		if startedOrEnded {
			*was = nodeView{
				instance: n.instance,
				core:     true,
				index:    n.disk.finalCount,
				epoch:    was.epoch,
				seats:    was.seats,
			}
		}
		was.state = n.state
	}
	hasCore := n.core != nil
	if !n.isRunning() || hasCore == was.core {
		return
	}
	if hasCore {
		s.traceEvent("has a disk that takes writes again", me)
	} else {
		s.traceEvent("has a disk that takes no writes", me)
	}
	was.core = hasCore
	was.leading = false
	was.leader = ordering.Origin{}
}

// traceOrder adds to the trace how the state of n's core has changed.
func (s *script) traceOrder(n *node, was *nodeView) {
	me := n.title()
	o := n.core.Order()
	if len(o.Forks) > was.forks {
		s.traceEvent(fmt.Sprintf("has the proof that %s forked", s.name(o.Forks[len(o.Forks)-1])), me)
	}
	was.forks = len(o.Forks)
	s.traceLeader(n, was, &o)
	if was.index < n.disk.finalCount {
		s.traceEvent("final "+s.formatFinals(n.history(), was.index, n.disk.finalCount), me)
		was.index = n.disk.finalCount
	}
	seats := s.seatsOf(conf{voters: o.Voters, outgoing: o.Outgoing, learners: o.Learners})
	if seats != was.seats && len(o.Voters) > 0 {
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
	if o.Role == control.Candidate && o.Term != was.candidateTerm {
		s.traceEvent(fmt.Sprintf("stands in term %d", o.Term), me)
		was.candidateTerm = o.Term
	}
	switch {
	case n.leading && (!was.leading || was.term != n.term):
		s.traceEvent(fmt.Sprintf("leads term %d", n.term), me)
	case !n.leading && was.leading:
		s.traceEvent(fmt.Sprintf("leads term %d no more", was.term), me)
	}
	was.leading = n.leading
	was.term = n.term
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
	aboutLeader := strings.HasPrefix(what, "leads") || strings.HasPrefix(what, "stands")
	if s.onlyLeader && !aboutLeader {
		return
	}
	for i := range s.lines {
		if t := &s.lines[i]; t.what == what && !slices.Contains(t.who, who) {
			t.who = append(t.who, who)
			return
		}
	}
	s.lines = append(s.lines, traceLine{at: s.w.now, who: []string{who}, what: what})
}

// flush writes the buffered lines whose age exceeds minAge, or all of them if minAge is 0.
func (s *script) flush(minAge time.Duration) {
	for len(s.lines) > 0 && (minAge == 0 || s.lines[0].at+minAge < s.w.now) {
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
		frame := s.renumber(strings.Replace(what, "   -> ", " > ", 1))
		fmt.Fprintf(&s.out, "%8.3f   %s\n", seconds-s.began.Seconds(), frame)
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
	var ranges []finalRange
	for i := after + 1; i <= upTo; i++ {
		next := s.rangeAt(c, i)
		if last := len(ranges) - 1; last >= 0 && ranges[last].continuesWith(next) {
			ranges[last].extend(next)
		} else {
			ranges = append(ranges, next)
		}
	}
	var list []string
	for _, r := range ranges {
		list = append(list, r.String())
	}
	if len(list) > maxParts { // keep the first ranges and the last one
		omitted := fmt.Sprintf("%d more", len(list)-maxParts)
		list = slices.Concat(list[:maxParts-1], []string{omitted, list[len(list)-1]})
	}
	return strings.Join(list, ", ")
}

// finalRange is a part of the final list with consecutively numbered messages by one author, such as "hi 1" to
// "hi 9".
type finalRange struct {
	from, to            uint64 // indexes in the final list
	firstText, lastText string
	author              string // followed by ", late" for late messages
	prefix              string // the texts without their numbers
	number              int    // the number in lastText; 0 if it has none
}

// rangeAt returns the range that consists of the message at index in c's final list.
func (s *script) rangeAt(c *canon, index uint64) finalRange {
	x := &c.order[index-1]
	text := s.texts[x.hash]
	r := finalRange{from: index, to: index, firstText: text, lastText: text, author: s.name(x.id.Origin), prefix: text}
	if c.fates[x.id].late {
		r.author += ", late"
	}
	if space := strings.LastIndexByte(text, ' '); space > 0 {
		if number, err := strconv.Atoi(text[space+1:]); err == nil {
			r.prefix = text[:space]
			r.number = number
		}
	}
	return r
}

// continuesWith reports whether next is the message that follows r in its numbered series.
func (r *finalRange) continuesWith(next finalRange) bool {
	sameSeries := next.prefix == r.prefix && next.author == r.author
	return sameSeries && next.number > 1 && next.number == r.number+1
}

// extend adds next to the end of r.
func (r *finalRange) extend(next finalRange) {
	r.to = next.to
	r.lastText = next.lastText
	r.number = next.number
}

// String formats the range for the trace.
func (r *finalRange) String() string {
	if r.from == r.to {
		return fmt.Sprintf("%d %q (%s)", r.from, r.firstText, r.author)
	}
	return fmt.Sprintf("%d-%d %q to %q (%s)", r.from, r.to, r.firstText, r.lastText, r.author)
}

// title returns the name of a node in a script, with a prime for each later instance.
func (n *node) title() string { return fmt.Sprintf("n%d", n.number) + strings.Repeat("'", n.instance) }

// name returns the name of an origin in a script, such as n2 or n2'.
func (s *script) name(o ordering.Origin) string {
	n := s.w.nodeByDevice(o.Device)
	if n == nil {
		return o.Tag()
	}
	return fmt.Sprintf("n%d", n.number) + strings.Repeat("'", int(o.Instance[0])-1)
}

// names returns the sorted names of origins, separated by commas.
func (s *script) names(os []ordering.Origin) string {
	var list []string
	for _, o := range os {
		list = append(list, s.name(o))
	}
	slices.Sort(list)
	return strings.Join(list, ",")
}

// seatsOf formats a Raft configuration for a script's trace.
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
