package sim

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"tertulia/ordering"
)

// disagreement describes why nodes have not yet converged with all their entries final. It returns "" if they
// have.
func (w *World) disagreement(nodes []*node) string {
	want := make(ordering.Vector)
	for _, n := range nodes {
		if !n.runs() || n.core == nil {
			return fmt.Sprintf("n%d has no core", n.i)
		}
		if n.core.Graph().Have()[n.self] > n.disk.have[n.self] {
			return fmt.Sprintf("n%d has written an entry that its disk has not taken yet", n.i)
		}
		for o, seq := range n.disk.have {
			if w.forger(o) {
				continue // only one branch becomes final
			}
			if w.mayFork(o) && slices.Contains(n.core.Graph().Forks(), o) {
				seq = n.disk.emitted[o].Seq // the longer branch may be the discarded one
			}
			if m := w.find(o.Device); m != nil && !m.leaving {
				want[o] = max(want[o], seq)
			}
		}
	}
	for _, n := range nodes {
		for _, o := range want.Origins() {
			if n.disk.emitted[o].Seq < want[o] && (!n.mayLag() || n.disk.have[o] < want[o]) {
				return fmt.Sprintf("n%d has made %s final up to %d of %d (holds %d)%s", n.i, w.who(o), n.disk.emitted[o].Seq, want[o], n.disk.have[o], w.describeNodes())
			}
		}
		if !n.mayLag() && (n.disk.index != nodes[0].disk.index || len(n.disk.emitted) != len(nodes[0].disk.emitted)) {
			return fmt.Sprintf("n%d has %d finals, n%d has %d%s", n.i, n.disk.index, nodes[0].i, nodes[0].disk.index, w.describeNodes())
		}
	}
	return ""
}

// describeNodes describes the state of all nodes, for the text of a failure.
func (w *World) describeNodes() string {
	var b strings.Builder
	for _, n := range w.nodes {
		fmt.Fprintf(&b, "\n  n%d %s state %d, holds %s, finals %d", n.i, n.name(), n.state, w.vector(n.disk.have), n.disk.index)
		if n.core == nil {
			b.WriteString(", no core")
			continue
		}
		o := n.core.Order()
		f := decodeConf(n.disk.control.Conf)
		fmt.Fprintf(&b, ", term %d leader %s leading %t applied %d commit %d last %d voters %s outgoing %s learners %s",
			o.Term, w.who(o.Leader), o.Leading, o.Applied, n.disk.control.Hard.Commit, n.disk.last(), w.whoAll(f.voters), w.whoAll(f.outgoing), w.whoAll(f.learners))
		var with []string
		for j := range w.nodes {
			if s := n.peerStates[j]; s.session != 0 {
				mark := ""
				if s.suspected {
					mark = "?"
				}
				with = append(with, fmt.Sprintf("n%d%s", j, mark))
			}
		}
		fmt.Fprintf(&b, " connected %v", with)
	}
	return b.String()
}

// checkAgreement checks replicas that agree: each has the whole canonical list (U7), and
// equal sets of entries give equal graphs (U9).
func (c *canon) checkAgreement(w *World, nodes []*node) {
	for _, n := range nodes {
		if n.mayLag() {
			continue
		}
		if n.disk.index != uint64(len(c.order)) {
			w.failf(n.i, "U7", "%d finals were shown, but it has %d", len(c.order), n.disk.index)
		}
		a, b := n.core.Graph(), nodes[0].core.Graph()
		if a.Sync().Hash() == b.Sync().Hash() && !w.faults.Has(Fork) && a.Clock() != b.Clock() {
			w.failf(n.i, "U9", "equal entries, but clocks %d and %d", a.Clock(), b.Clock())
		}
		if a.Sync().Hash() == b.Sync().Hash() && !w.faults.Has(Fork) && n.older == nodes[0].older && !slices.Equal(a.Known(), b.Known()) {
			w.failf(n.i, "U9", "equal entries, but members %v and %v", a.Known(), b.Known())
		}
		c.checkMembers(n)
		c.checkAdmins(n)
	}
}

// wrongLeader returns "" if all nodes follow the highest-ranking voter, and otherwise describes the problem.
func (w *World) wrongLeader(nodes []*node) string {
	confs := w.canon.newestConfs(1)
	if len(confs) == 0 {
		return "nobody votes"
	}
	var highest *node
	for _, o := range confs[0].voters {
		m := w.owner(o)
		if m == nil || m.leaving || !slices.Contains(nodes, m) {
			continue
		}
		if highest == nil || m.rank(highest) > 0 {
			highest = m
		}
	}
	if highest == nil {
		return "no voter is left"
	}
	for _, n := range nodes {
		if n.core == nil {
			return fmt.Sprintf("n%d has no core", n.i)
		}
		if o := n.core.Order(); o.Leader != highest.self && !n.mayLag() {
			return fmt.Sprintf("n%d follows %s, not n%d, which is %s%s", n.i, w.who(o.Leader), highest.i, highest.name(), w.describeNodes())
		}
	}
	return ""
}

// maxTakeover returns the time allowed for the highest-ranking voter to become leader. The voter set must
// stabilize first, and the takeover delay T_hold backs off to 10 min on a flapping link.
func (w *World) maxTakeover() time.Duration {
	mayHaveFlapped := w.troubled || w.faults&^Faults(0).With(Walls, Repeat, Join, Double, Unruly, Stall) != 0
	if mayHaveFlapped {
		return 11 * time.Minute
	}
	return 5*time.Second + w.hold() + 2*w.stable()
}
