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
	for _, n := range nodes {
		if !n.hasRunningCore() {
			return fmt.Sprintf("n%d has no core", n.i)
		}
		if n.core.Graph().Have()[n.self] > n.disk.have[n.self] {
			return fmt.Sprintf("n%d has written an entry that its disk has not taken yet", n.i)
		}
	}
	want := w.expectedFinals(nodes)
	for _, n := range nodes {
		d := n.disk
		reference := nodes[0].disk
		for _, o := range want.Origins() {
			excused := n.mayLag() && d.have[o] >= want[o]
			if d.emitted[o].Seq < want[o] && !excused {
				return fmt.Sprintf("n%d has made %s final up to %d of %d (holds %d)%s",
					n.i, w.originName(o), d.emitted[o].Seq, want[o], d.have[o], w.describeNodes())
			}
		}
		differs := d.finalCount != reference.finalCount || len(d.emitted) != len(reference.emitted)
		if differs && !n.mayLag() {
			return fmt.Sprintf("n%d has %d finals, n%d has %d%s",
				n.i, d.finalCount, nodes[0].i, reference.finalCount, w.describeNodes())
		}
	}
	return ""
}

// expectedFinals returns, for each chain of a remaining member, the seq up to which nodes must make it final.
// That covers all content that any of them stores. All nodes must have a core.
func (w *World) expectedFinals(nodes []*node) ordering.Vector {
	want := make(ordering.Vector)
	for _, n := range nodes {
		for o, seq := range n.disk.have {
			if w.hasForked(o) {
				continue // only one branch becomes final
			}
			if w.mayFork(o) && slices.Contains(n.core.Graph().Forks(), o) {
				seq = n.disk.emitted[o].Seq // the longer branch may be the discarded one
			}
			if author := w.nodeByDevice(o.Device); author != nil && !author.leaving {
				want[o] = max(want[o], n.disk.lastWithContent(o, seq), n.disk.emitted[o].Seq)
			}
		}
	}
	return want
}

// lastWithContent returns the seq of o's last entry up to seq that is not empty, or 0. The empty entries after it need
// no place (L8).
func (d *disk) lastWithContent(o ordering.Origin, seq uint64) uint64 {
	for _, run := range slices.Backward(d.runs) {
		for _, e := range slices.Backward(run.Entries()) {
			if e.Origin == o && e.Seq <= seq && e.Kind != ordering.KindNull {
				return e.Seq
			}
		}
	}
	return 0
}

// describeNodes describes the state of all nodes, for the text of a failure.
func (w *World) describeNodes() string {
	var b strings.Builder
	for _, n := range w.nodes {
		fmt.Fprintf(&b, "\n  n%d %s state %d, holds %s, finals %d",
			n.i, n.name(), n.state, w.vector(n.disk.have), n.disk.finalCount)
		if n.core == nil {
			b.WriteString(", no core")
			continue
		}
		o := n.core.Order()
		f := decodeConf(n.disk.control.Conf)
		fmt.Fprintf(&b, ", term %d leader %s leading %t", o.Term, w.originName(o.Leader), o.Leading)
		fmt.Fprintf(&b, " applied %d commit %d last %d", o.Applied, n.disk.control.Hard.Commit, n.disk.lastIndex())
		fmt.Fprintf(&b, " voters %s outgoing %s learners %s",
			w.originNames(f.voters), w.originNames(f.outgoing), w.originNames(f.learners))
		var peers []string
		for j := range w.nodes {
			if s := n.peerStates[j]; s.session != 0 {
				mark := ""
				if s.suspected {
					mark = "?"
				}
				peers = append(peers, fmt.Sprintf("n%d%s", j, mark))
			}
		}
		fmt.Fprintf(&b, " connected %v", peers)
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
		if n.disk.finalCount != uint64(len(c.order)) {
			w.failf(n.i, "U7", "%d finals were shown, but it has %d", len(c.order), n.disk.finalCount)
		}
		a, b := n.core.Graph(), nodes[0].core.Graph()
		sameEntries := a.Sync().Hash() == b.Sync().Hash() && !w.faults.Has(Fork)
		sameVersion := n.oldVersion == nodes[0].oldVersion
		if sameEntries && a.Clock() != b.Clock() {
			w.failf(n.i, "U9", "equal entries, but clocks %d and %d", a.Clock(), b.Clock())
		}
		if sameEntries && sameVersion && !slices.Equal(a.Known(), b.Known()) {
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
		m := w.nodeByOrigin(o)
		if m == nil || m.leaving || !slices.Contains(nodes, m) {
			continue
		}
		if highest == nil || m.compareRank(highest) > 0 {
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
		o := n.core.Order()
		if o.Leader != highest.self && !n.mayLag() {
			return fmt.Sprintf("n%d follows %s, not n%d, which is %s%s",
				n.i, w.originName(o.Leader), highest.i, highest.name(), w.describeNodes())
		}
	}
	return ""
}

// maxTakeover returns the time allowed for the highest-ranking voter to become leader. The voter set must
// stabilize first, and the takeover delay T_hold backs off to 10 min on a flapping link.
func (w *World) maxTakeover() time.Duration {
	harmless := Faults(0).With(Walls, Repeat, Join, Double, Unruly, Stall) // these never disconnect nodes
	mayHaveFlapped := w.extraFaults || w.faults&^harmless != 0
	if mayHaveFlapped {
		return 11 * time.Minute
	}
	return 5*time.Second + w.holdWait() + 2*w.stableWait()
}
