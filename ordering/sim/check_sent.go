package sim

import "tertulia/ordering"

// checkSent checks that an outgoing message claims only state that n has persisted.
func (c *canon) checkSent(n *node, m ordering.Message) {
	w, d := n.w, n.disk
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
		switch {
		case m.FinalIndex > d.index || m.Applied > d.applied:
			w.failf(n.i, "U6", "claims final %d, record %d with %d, %d on disk", m.FinalIndex, m.Applied, d.index, d.applied)
		case m.FinalIndex > 0 && m.OrderHash != c.order[m.FinalIndex-1].order:
			w.failf(n.i, "U6", "claims another order hash at %d", m.FinalIndex)
		case m.Term > d.control.Hard.Term || m.Commit > d.control.Hard.Commit || d.behind(m.LastTerm, m.LastIndex):
			w.failf(n.i, "P-2", "claims term %d, commit %d, last %d@%d with %+v, %d on disk", m.Term, m.Commit, m.LastIndex, m.LastTerm, d.control.Hard, d.last())
		case m.Clock > d.clock:
			w.failf(n.i, "L-2", "claims clock %d with %d on disk", m.Clock, d.clock)
		}
		c.checkPledge(n, m.Pledge)
	case *ordering.Raft:
		c.checkRaft(n, m.Data)
		c.checkPledge(n, m.Pledge)
	case *ordering.Relay:
		if s, err := ordering.DecodeSignal(m.Data); err == nil && m.From == n.self.Device {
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
		if m.FinalIndex > d.index {
			w.failf(n.i, "M14", "sends an attestation of final %d with %d on disk", m.FinalIndex, d.index)
		}
		if m.From == n.self && m.Ack != nil {
			c.checkAck(n, m.Ack)
		}
	case *ordering.Votes:
		for _, p := range m.Pledges {
			if p.Origin == n.self && !n.lies {
				c.checkPledge(n, p)
			}
		}
	case *ordering.Digest, *ordering.Bully, *ordering.SealAsk, *ordering.CutWant:
	}
}

// checkRaft checks that n persisted the vote or records that a Raft response confirms (P7).
func (c *canon) checkRaft(n *node, b []byte) {
	w, d := n.w, n.disk
	kind, term, number, refused := parseRaftHeader(b)
	switch kind {
	case raftAppResp:
		// Within one commit, a leader's records may be appended and then overwritten by a later leader's.
		// Acknowledging the overwritten records is harmless: a majority elected the later leader without
		// them, so they cannot be committed.
		if !refused && number > d.last() && term >= d.term {
			w.failf(n.i, "P-4", "acknowledges record %d with %d on disk", number, d.last())
		}
	case raftVoteResp:
		if !refused && (d.term < term || d.term == term && d.vote == 0) { // in a later term, the vote has no effect
			w.failf(n.i, "P-1", "votes in term %d with term %d, vote %x on disk", term, d.term, d.vote)
		}
	case raftTimeoutNow:
		n.gaveUp = w.now
	}
}

// checkPledge checks that n has persisted the hard state that it signed in p.
func (c *canon) checkPledge(n *node, p *ordering.SignedHardState) {
	if p == nil {
		return
	}
	w, d := n.w, n.disk
	hard := d.control.Hard
	switch {
	case p.Term > hard.Term || p.Term == hard.Term && p.Vote != 0 && p.Vote != hard.Vote:
		w.failf(n.i, "P-1", "signs term %d, vote %x with %+v on disk", p.Term, p.Vote, hard)
	case p.Term == hard.Term && p.Match > d.last():
		w.failf(n.i, "P-4", "signs record %d with %d on disk", p.Match, d.last())
	case p.Epoch > d.open || p.Clock > d.clock:
		w.failf(n.i, "L-1", "signs epoch %d, clock %d with %d, %d on disk", p.Epoch, p.Clock, d.open, d.clock)
	}
	for i, o := range c.epochs.views[p.Epoch].members {
		if p.Have[i] > d.have[o] {
			w.failf(n.i, "L-6", "signs %s/%d with %d on disk", w.who(o), p.Have[i], d.have[o])
		}
	}
	if seal, _ := parseSeal(d.seal); p.Sealed && seal.epoch < p.Epoch {
		w.failf(n.i, "L-5", "signs that epoch %d is sealed, but its disk has a seal of epoch %d", p.Epoch, seal.epoch)
	}
}

// last returns the index of the last record.
func (d *disk) last() uint64 {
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
	return term > own || term == own && index > d.last()
}
