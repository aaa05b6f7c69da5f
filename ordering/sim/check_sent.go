package sim

import "tertulia/ordering"

// checkSent checks that an outgoing message claims only state that n has persisted.
func (c *canon) checkSent(n *node, m ordering.Message) {
	w := n.w
	d := n.disk
	switch m := m.(type) {
	case *ordering.Push:
		if last := m.Run.Last(); d.have[last.Origin] < last.Seq {
			w.failf(n.i, "U12", "pushes %s before it is on disk", w.id(last.ID()))
		}
	case *ordering.Have:
		if !d.have.Covers(m.Vector) {
			w.failf(n.i, "U12", "claims more than is on its disk: %s", w.vector(m.Vector))
		}
	case *ordering.ReplicaStatus:
		c.checkStatus(n, m)
		c.checkPledge(n, m.Pledge)
	case *ordering.Raft:
		c.checkRaft(n, m.Data)
		c.checkPledge(n, m.Pledge)
	case *ordering.Relay:
		s, err := ordering.DecodeSignal(m.Data)
		if err == nil && m.From == n.self.Device {
			c.checkSent(n, s)
		}
	case *ordering.Ack:
		c.checkAck(n, m)
		c.checkPledge(n, m.Pledge)
	case *ordering.SealOK:
		c.checkSealOK(n, m)
		c.checkPledge(n, m.Pledge)
	case *ordering.CutHave:
		c.checkTips(n, m.Epoch, m.Have)
		c.checkPledge(n, m.Pledge)
	case *ordering.Attestation:
		if m.FinalIndex > d.finalCount {
			w.failf(n.i, "M14", "sends an attestation of final %d with %d on disk", m.FinalIndex, d.finalCount)
		}
		if m.From == n.self && m.Ack != nil {
			c.checkAck(n, m.Ack)
		}
	case *ordering.Votes:
		for _, p := range m.Pledges {
			if p.Origin == n.self && !n.isLiar {
				c.checkPledge(n, p)
			}
		}
	case *ordering.Digest, *ordering.Bully, *ordering.SealAsk, *ordering.CutWant:
	}
}

// checkStatus checks that the status which n sends claims no more than n has persisted.
func (c *canon) checkStatus(n *node, m *ordering.ReplicaStatus) {
	w := n.w
	d := n.disk
	hard := d.control.Hard
	switch {
	case m.FinalIndex > d.finalCount || m.Applied > d.applied:
		w.failf(n.i, "U6", "claims final %d, record %d with %d, %d on disk",
			m.FinalIndex, m.Applied, d.finalCount, d.applied)
	case m.FinalIndex > 0 && m.OrderHash != c.order[m.FinalIndex-1].order:
		w.failf(n.i, "U6", "claims another order hash at %d", m.FinalIndex)
	case m.Term > hard.Term || m.Commit > hard.Commit || d.behind(m.LastTerm, m.LastIndex):
		w.failf(n.i, "P-2", "claims term %d, commit %d, last %d@%d with %+v, %d on disk",
			m.Term, m.Commit, m.LastIndex, m.LastTerm, hard, d.lastIndex())
	case m.Clock > d.clock:
		w.failf(n.i, "L-2", "claims clock %d with %d on disk", m.Clock, d.clock)
	}
}

// checkRaft checks that n persisted the vote or records that a Raft response confirms (P7).
func (c *canon) checkRaft(n *node, b []byte) {
	w := n.w
	d := n.disk
	kind, term, index, refused := parseRaftHeader(b)
	switch kind {
	case raftAppResp:
		// Within one commit, a leader's records may be appended and then overwritten by a later leader's.
		// Acknowledging the overwritten records is harmless: a majority elected the later leader without
		// them, so they cannot be committed.
		if !refused && index > d.lastIndex() && term >= d.term {
			w.failf(n.i, "P-4", "acknowledges record %d with %d on disk", index, d.lastIndex())
		}
	case raftVoteResp:
		// If the disk is in a later term, the vote has no effect and need not be stored.
		voteMissing := d.term < term || (d.term == term && d.vote == 0)
		if !refused && voteMissing {
			w.failf(n.i, "P-1", "votes in term %d with term %d, vote %x on disk", term, d.term, d.vote)
		}
	case raftTimeoutNow:
		n.transferredAt = w.now
	}
}

// checkPledge checks that n has persisted the hard state that it signed in p.
func (c *canon) checkPledge(n *node, p *ordering.SignedHardState) {
	if p == nil {
		return
	}
	w := n.w
	d := n.disk
	hard := d.control.Hard
	switch {
	case p.Term > hard.Term || !n.voteMatches(p):
		w.failf(n.i, "P-1", "signs term %d, vote %x with %+v on disk", p.Term, p.Vote, hard)
	case p.Term == hard.Term && p.Match > d.lastIndex():
		w.failf(n.i, "P-4", "signs record %d with %d on disk", p.Match, d.lastIndex())
	case p.Epoch > d.openEpoch || p.Clock > d.clock:
		w.failf(n.i, "L-1", "signs epoch %d, clock %d with %d, %d on disk", p.Epoch, p.Clock, d.openEpoch, d.clock)
	}
	for i, o := range c.epochs.views[p.Epoch].members {
		if p.Have[i] > d.have[o] {
			w.failf(n.i, "L-6", "signs %s/%d with %d on disk", w.originName(o), p.Have[i], d.have[o])
		}
	}
	seal, _ := parseSeal(d.seal)
	if p.Sealed && seal.epoch < p.Epoch {
		w.failf(n.i, "L-5", "signs that epoch %d is sealed, but its disk has a seal of epoch %d", p.Epoch, seal.epoch)
	}
}

// lastIndex returns the index of the last record.
func (d *disk) lastIndex() uint64 {
	if n := len(d.control.Log); n > 0 {
		return d.control.Log[n-1].Index
	}
	return d.control.Snapshot.Index
}

// lastTerm returns the term of the last record.
func (d *disk) lastTerm() uint64 {
	if k := len(d.control.Log); k > 0 {
		return d.control.Log[k-1].Term
	}
	return d.control.Snapshot.Term
}

// behind reports whether the log on the disk is less up to date than a log with this end
// (section 5.4.1 of the Raft paper). The log on the disk may be shorter and yet more up to
// date, if a later leader has replaced its end.
func (d *disk) behind(term, index uint64) bool {
	own := d.lastTerm()
	return term > own || (term == own && index > d.lastIndex())
}
