package sim

import (
	"bytes"
	"cmp"
	"maps"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/control"
)

// An encoded ordering.Command begins with a version byte and one of these kinds.
const (
	commandEpoch      = 1
	commandBatch      = 2
	commandCheckpoint = 3
)

// isCommand reports whether data begins like an encoded command of the given kind.
func isCommand(data []byte, kind byte) bool { return len(data) > 1 && data[1] == kind }

// logPos identifies a control log record by its Raft index and term.
type logPos struct{ index, term uint64 }

// record is a record of the control log.
type record struct {
	logPos
	kind     control.RecordKind
	data     []byte
	storedBy uint64 // bit set of the origins that ever stored the record

	recovery bool // written by a forced recovery, so it needs no quorum (P11)
}

// conf is a Raft configuration. outgoing holds the old voters during a joint configuration.
type conf struct{ voters, outgoing, learners []ordering.Origin }

// confAt is a configuration with the log index at which it took effect.
type confAt struct {
	index uint64
	conf
}

// checkLog checks the control log changes s that n has just persisted.
func (c *canon) checkLog(n *node, s *control.Save) {
	w := n.w
	d := n.disk
	recovery := n.recovering && c.commitsNewRecords(s)
	if len(s.Append) > 0 && s.Append[0].Index <= d.checkedCommit {
		c.checkOverwrite(n, s.Append[0].Index, recovery)
	}
	mine := c.bit(n.self)
	if recovery {
		n.recovering = false
	}
	for i := range s.Append {
		r := &s.Append[i]
		x := c.checkRecord(n, r, recovery)
		x.storedBy |= mine
		if batchBy(r) == n.self {
			c.checkProposal(n, r)
		}
	}
	if s.Conf != nil {
		c.noteConf(w, s.RaftApplied, decodeConf(s.Conf))
	}
	if h := s.Hard; h != nil {
		if d.contradictsVote(h.Term, h.Vote) {
			w.failf(n.i, "P-1", "its disk has term %d, vote %x after term %d, vote %x", h.Term, h.Vote, d.term, d.vote)
		}
		d.term, d.vote = h.Term, h.Vote
	}
	c.checkCommitIndex(n)
}

// commitsNewRecords reports whether s appends a record that no log has had, and commits the record at once, as a
// recovery does. A replica that catches up before its recovery also commits what it appends, but those records are known.
func (c *canon) commitsNewRecords(s *control.Save) bool {
	if len(s.Append) == 0 || s.Hard == nil {
		return false
	}
	last := s.Append[len(s.Append)-1]
	return s.Hard.Commit == last.Index && c.records[logPos{last.Index, last.Term}] == nil
}

// checkRecord checks a record that n has appended to its log, and returns the canonical copy. Records with the
// same index and term must be equal in all logs (P-2).
func (c *canon) checkRecord(n *node, r *control.Record, isRecovery bool) *record {
	at := logPos{index: r.Index, term: r.Term}
	if known := c.records[at]; known != nil {
		if known.kind != r.Kind || !bytes.Equal(known.data, r.Data) {
			n.w.failf(n.i, "P-2", "record %d of term %d differs between two logs", r.Index, r.Term)
		}
		return known
	}
	c.records[at] = &record{logPos: at, kind: r.Kind, data: r.Data, recovery: isRecovery}
	if !isRecovery {
		c.checkEpoch(n, r)
	}
	return c.records[at]
}

// contradictsVote reports whether storing term and vote would lower d's term, or change its vote within a term.
func (d *disk) contradictsVote(term, vote uint64) bool {
	changesVote := term == d.term && d.vote != 0 && vote != d.vote
	return term < d.term || changesVote
}

// checkCommitIndex checks the records that n has marked as committed since the last call.
func (c *canon) checkCommitIndex(n *node) {
	w := n.w
	d := n.disk
	if commit := d.control.Hard.Commit; commit > d.checkedCommit {
		d.commits = append(d.commits, commitAt{w.now, commit})
	}
	log := d.control.Log
	if len(log) == 0 {
		d.checkedCommit = max(d.checkedCommit, d.control.Hard.Commit)
		return
	}
	for i := max(d.checkedCommit+1, log[0].Index); i <= d.control.Hard.Commit; i++ {
		k := i - log[0].Index
		if k >= uint64(len(log)) {
			w.failf(n.i, "P-2", "the commit index is %d, behind the end of the log", d.control.Hard.Commit)
			return
		}
		c.checkCommitted(n, logPos{i, log[k].Term})
	}
	d.checkedCommit = max(d.checkedCommit, d.control.Hard.Commit)
}

// checkOverwrite checks that n may replace its committed records from index on, and forgets them. Only a recovery may
// do that, and only if no other replica with the same history has applied them (P11).
func (c *canon) checkOverwrite(n *node, index uint64, isRecovery bool) {
	hasApplied := func(m *node) bool {
		sameHistory := m != n && m.history() == c
		return sameHistory && m.core != nil && m.core.Order().Applied >= index
	}
	if !isRecovery || slices.ContainsFunc(n.w.nodes, hasApplied) {
		n.w.failf(n.i, "P-2", "overwrites record %d, which was committed", index)
	}
	maps.DeleteFunc(c.committed, func(i uint64, _ *record) bool { return i >= index })
	n.disk.checkedCommit = index - 1
}

// checkProposal checks that a leader proposes a batch only after a record of its term is
// committed (P6).
func (c *canon) checkProposal(n *node, r *control.Record) {
	log := n.disk.control.Log
	for i := range log {
		if log[i].Term == r.Term {
			if log[i].Index > n.disk.control.Hard.Commit {
				n.w.failf(n.i, "P-2", "proposes record %d before a record of term %d is committed", r.Index, r.Term)
			}
			return
		}
	}
}

// batchBy returns the leader that proposed the batch in a record; zero if the record has
// none.
func batchBy(r *control.Record) (o ordering.Origin) {
	const head = 2 + 8 // version, kind, epoch
	isBatch := r.Kind == control.KindNormal && isCommand(r.Data, commandBatch)
	if isBatch && len(r.Data) >= head+ordering.OriginSize {
		copy(o.Device[:], r.Data[head:])
		copy(o.Instance[:], r.Data[head+ordering.DeviceSize:])
	}
	return o
}

// checkCommitted checks a record that n has persisted as committed.
func (c *canon) checkCommitted(n *node, at logPos) {
	w := n.w
	x := c.records[at]
	if x == nil {
		return // the first record of the room, or part of a snapshot
	}
	if y := c.committed[at.index]; y != nil {
		if y.term != at.term {
			w.failf(n.i, "P-3", "record %d is committed with term %d here and %d elsewhere", at.index, at.term, y.term)
		}
		return
	}
	if x.kind == control.KindNormal && isCommand(x.data, commandCheckpoint) {
		if m, err := ordering.DecodeCommand(x.data); err == nil {
			c.applyCheckpoint(n, m.(*ordering.Checkpoint))
		}
	}
	c.committed[at.index] = x
	needsQuorum := !x.recovery && !n.recovering // a recovery also commits records of uncertain status
	if needsQuorum && !c.onMajority(x) {
		w.failf(n.i, "P-4", "record %d of term %d is committed, but only on the disks of %s",
			at.index, at.term, c.holders(w, x))
	}
}

// applyCheckpoint compares a committed order hash with the canonical one. On a mismatch it marks all disks as
// frozen, so any further final is a failure.
func (c *canon) applyCheckpoint(n *node, m *ordering.Checkpoint) {
	if m.Index <= uint64(len(c.order)) && c.order[m.Index-1].order == m.Hash {
		return
	}
	for _, x := range n.w.nodes {
		x.disk.frozen = true
	}
}

// onMajority reports whether a majority of the voters has stored x. A leader may apply a configuration change
// after committing later records, so the two preceding configurations also count.
func (c *canon) onMajority(x *record) bool {
	k, _ := c.searchConfs(x.index)
	for _, a := range c.confs[max(0, k-2):min(len(c.confs), k+1)] {
		if a.majority(func(o ordering.Origin) bool { return x.storedBy&c.bit(o) != 0 }) {
			return true
		}
	}
	return false
}

// searchConfs returns the position in c.confs at which a configuration with the given log index is, or belongs.
func (c *canon) searchConfs(index uint64) (position int, found bool) {
	return slices.BinarySearchFunc(c.confs, index, func(a confAt, i uint64) int { return cmp.Compare(a.index, i) })
}

// holders formats the origins that have ever stored x.
func (c *canon) holders(w *World, x *record) string {
	var on []ordering.Origin
	for o := range c.origins {
		if x.storedBy&c.bit(o) != 0 {
			on = append(on, o)
		}
	}
	slices.SortFunc(on, ordering.Origin.Compare)
	return w.originNames(on)
}

// noteConf records the Raft configuration at index and checks that the replicas agree on it.
func (c *canon) noteConf(w *World, index uint64, f conf) {
	k, known := c.searchConfs(index)
	if known {
		if !c.confs[k].equal(f) {
			w.failf(-1, "P-3", "the seats at %d differ between two replicas", index)
		}
		return
	}
	if k > 0 && c.confs[k-1].equal(f) {
		return // unchanged
	}
	c.confs = slices.Insert(c.confs, k, confAt{index, f})
	w.checkSeats(f)
	w.note(-1, "seats at %d: voters %s outgoing %s learners %s",
		index, w.originNames(f.voters), w.originNames(f.outgoing), w.originNames(f.learners))
}

func (f conf) equal(g conf) bool {
	return slices.Equal(f.voters, g.voters) &&
		slices.Equal(f.outgoing, g.outgoing) &&
		slices.Equal(f.learners, g.learners)
}

// changing reports whether a change of the voters is in progress.
func (f conf) changing() bool { return len(f.outgoing) > 0 || len(f.learners) > 0 }

// majority reports whether a condition holds for a majority of the voters. In a joint
// configuration, it must hold for both majorities.
func (f conf) majority(holds func(ordering.Origin) bool) bool {
	return isMajorityOf(f.voters, holds) && isMajorityOf(f.outgoing, holds)
}

// isMajorityOf reports whether a condition holds for more than half of a list, or the list is
// empty.
func isMajorityOf(list []ordering.Origin, holds func(ordering.Origin) bool) bool {
	n := 0
	for _, o := range list {
		if holds(o) {
			n++
		}
	}
	return len(list) == 0 || 2*n > len(list)
}

// newestConfs returns the last k configurations.
func (c *canon) newestConfs(k int) []conf {
	var list []conf
	for _, a := range c.confs[max(0, len(c.confs)-k):] {
		list = append(list, a.conf)
	}
	return list
}

// decodeConf decodes a Raft configuration in the format of package control: a version byte and three
// length-prefixed lists.
func decodeConf(b []byte) (f conf) {
	if len(b) == 0 {
		return f
	}
	b = b[1:]
	for _, list := range []*[]ordering.Origin{&f.voters, &f.outgoing, &f.learners} {
		n := int(b[0])
		b = b[1:]
		for range n {
			var o ordering.Origin
			copy(o.Device[:], b)
			copy(o.Instance[:], b[ordering.DeviceSize:])
			*list = append(*list, o)
			b = b[ordering.OriginSize:]
		}
	}
	return f
}
