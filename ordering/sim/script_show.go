package sim

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"tertulia/ordering"
)

// finals shows the final list.
func (s *script) finals([]string) error {
	s.flush(0)
	for i := range s.w.canon.order {
		fmt.Fprintf(&s.out, "  %s\n", s.formatFinals(s.w.canon, uint64(i), uint64(i)+1))
	}
	return nil
}

// stateTexts describes each process state for the status command.
var stateTexts = [...]string{
	notStarted: "has not joined",
	running:    "runs",
	frozen:     "is stopped",
	asleep:     "sleeps",
	dead:       "is dead",
	gone:       "is gone",
}

// status shows the state of all nodes.
func (s *script) status([]string) error {
	s.flush(0)
	for _, n := range s.w.nodes {
		if !n.hasRunningCore() {
			fmt.Fprintf(&s.out, "  %s %s: %d finals\n", n.title(), stateTexts[n.state], n.disk.finalCount)
			continue
		}
		o := n.core.Order()
		lead := "has no leader"
		switch {
		case o.Leading:
			lead = "leads"
		case o.Leader != (ordering.Origin{}):
			lead = "follows " + s.name(o.Leader)
		}
		waits := ""
		if w := s.names(o.WaitingFor); w != "" {
			waits = ", waits for " + w
		}
		fmt.Fprintf(&s.out, "  %s %s in term %d: %d finals, %d tentative%s\n",
			n.title(), lead, o.Term, o.FinalIndex, o.Tentative, waits)
	}
	return nil
}

// disk shows what nodes have on disk.
func (s *script) disk(args []string) error {
	s.flush(0)
	list, err := s.nodeList(strings.Join(args, ","))
	for _, n := range list {
		d := n.disk
		var chains []string
		for _, o := range d.have.Origins() {
			chains = append(chains, fmt.Sprintf("%s:%d", s.name(o), d.have[o]))
		}
		slices.Sort(chains)
		hard := d.control.Hard
		fmt.Fprintf(&s.out, "  %s holds %s with clock %d;", n.title(), strings.Join(chains, " "), d.clock)
		fmt.Fprintf(&s.out, " log to %d@%d, term %d, commit %d,", d.lastIndex(), d.lastTerm(), hard.Term, hard.Commit)
		fmt.Fprintf(&s.out, " seats as of %d, list as of %d; %d finals\n",
			d.control.RaftApplied, d.applied, d.finalCount)
	}
	return err
}

// electionFrames is a regular expression that matches election messages in the trace.
const electionFrames = "ELECTION|OK |ALIVE|COORDINATOR|PROBE|vote|timeoutnow"

// setFrames chooses which messages between nodes the trace shows: frames on, frames off,
// frames election, or a regular expression.
func (s *script) setFrames(args []string) error {
	what := strings.Join(args, " ")
	s.w.opt.Trace = nil
	s.frames = nil
	switch what {
	case "off":
		return nil
	case "on":
		what = "."
	case "election":
		what = electionFrames
	}
	var err error
	s.frames, err = regexp.Compile(what)
	if err == nil {
		s.w.opt.Trace = &Trace{}
	}
	return err
}
