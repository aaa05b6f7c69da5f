package room

import (
	"slices"

	"tertulia/election"
	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/sequencer"
)

// elect runs the election logic if its input changed or its deadline passed.
func (f *finality) elect() {
	deadline := f.bully.Deadline()
	deadlinePassed := !deadline.IsZero() && !f.now.Before(deadline)
	due := f.electDue || deadlinePassed
	if f.rolledBack || !due {
		return
	}
	for range 4 { // repeat, because the actions may change the input
		f.electDue = false
		f.bully.Update(f.electionInput())
		if !f.act() {
			return
		}
	}
}

// act performs the election's queued actions and reports whether there were any.
func (f *finality) act() bool {
	actions := f.bully.Actions()
	for _, a := range actions {
		switch a := a.(type) {
		case election.Send:
			f.peers.signal(a.To.Device, a.Msg)
		case election.Forget:
			f.log.ForgetLeader()
		case election.Campaign:
			f.log.Campaign()
		case election.Depose:
			f.log.Depose()
		case election.Transfer:
			f.log.Transfer(a.To)
		}
		f.refresh()
	}
	return len(actions) > 0
}

func (f *finality) handleBully(d ordering.DeviceKey, m *ordering.Bully) {
	from, ok := f.peers.live[d]
	if !ok {
		return
	}
	if k := f.peers.known[from]; k != nil && k.status != nil && m.Kind != ordering.Coordinator {
		s := *k.status
		s.Term = m.Term
		s.LastTerm, s.LastIndex = m.LastTerm, m.LastIndex
		k.status = &s
	}
	if p := f.peers.connected[d]; p != nil && m.Kind == ordering.Probe {
		p.lastSent.resend = true
	}
	if m.Kind == ordering.Election || m.Kind == ordering.Probe {
		f.leader.keepTicking(quiesceAfterWork) // the sender has forgotten its leader, and only a Raft message restores that
		f.peers.knownOf(from).electsAt = f.now
		f.feedDue = true
	}
	f.bully.Hear(f.electionInput(), from, m)
	f.act()
	f.electDue = true
}

// becameLeader announces the new leadership (B7) and requeues all runs that are not final for proposal (P2).
func (f *finality) becameLeader() {
	f.queue.Lead()
	f.inheritUnspread()
	f.leader.epochAt, f.leader.checked = 0, f.list.Index()
	for _, p := range f.peers.all() {
		if f.leader.isSettling() && !f.peers.hasSeat(p.device) {
			continue // an observer learns of the leader from its status
		}
		f.peers.signal(p.device, &ordering.Bully{
			Kind:      ordering.Coordinator,
			Term:      f.status.Term,
			LastTerm:  f.status.LastTerm,
			LastIndex: f.status.LastIndex,
			Leader:    f.cfg.Self,
		})
	}
	f.wake()
}

// electionInput builds the input for the election logic.
func (f *finality) electionInput() election.Input {
	st := &f.status
	changingSeats := st.ConfPending || st.Conf.Joint()
	changingEpoch := f.leader.epochAt > 0
	transferring := st.Transferring != ordering.Origin{}
	s := election.Input{
		Now:         f.now,
		Role:        role(st.Role),
		Term:        st.Term,
		LastTerm:    st.LastTerm,
		LastIndex:   st.LastIndex,
		Voted:       st.Voted,
		Leader:      st.Leader,
		LeaderHeard: f.peers.heard[st.Leader],
		Leading:     st.Leading,
		Busy:        changingSeats || changingEpoch || transferring,
		Draining:    !f.peers.own.DiskOK || f.peers.departs() || f.frozen(),
	}
	for _, v := range f.voters() {
		s.Voters = append(s.Voters, f.voter(v))
	}
	return s
}

func role(r control.Role) election.Role {
	switch r {
	case control.PreCandidate:
		return election.PreCandidate
	case control.Candidate:
		return election.Candidate
	case control.Leader:
		return election.Leader
	case control.Follower:
	}
	return election.Follower
}

// voter builds the election's description of voter v.
func (f *finality) voter(v ordering.Origin) election.Voter {
	x := election.Voter{Origin: v, Rank: f.peers.rank(v), Former: f.peers.hasGone(v)}
	if v == f.cfg.Self {
		x.Heard = true
		x.CaughtUp = true
		x.LastTerm, x.LastIndex = f.status.LastTerm, f.status.LastIndex
		weReach := func(w ordering.Origin) bool { return w == v || f.peers.reachable(w) && !f.followsRefusedLog(w) }
		x.Eligible = f.peers.own.healthy() && f.isQuorum(weReach)
		return x
	}
	if s := f.peers.statusOf(v); s != nil {
		x.LastTerm, x.LastIndex = s.LastTerm, s.LastIndex
	}
	p := f.peers.connected[v.Device]
	if p == nil || f.peers.live[v.Device] != v || f.followsRefusedLog(v) {
		return x
	}
	x.Heard = p.handshakeDone && !p.health.Suspected && p.health.DiskOK // a replica with a failed disk cannot take part
	peerReaches := func(w ordering.Origin) bool { return w == v || p.reaches[w.Device] && !f.peers.isReplaced(w) }
	x.Eligible = p.health.healthy() && f.peers.doubleVoters[v] == nil && f.isQuorum(peerReaches)
	x.RTT = p.health.RTT
	if g := f.progress(v); g.Origin == v {
		// Raft replicates the remainder before a transfer.
		nearCommit := g.Active && !g.SnapshotPending && g.Match+sequencer.InFlight >= f.status.Commit
		lacksOldRecords := g.Match < f.status.Commit && x.LastTerm < f.status.Term
		x.CaughtUp = nearCommit && !lacksOldRecords && !f.peers.catchingUp(v.Device)
		x.LastTerm, x.LastIndex = f.status.LastTerm, max(x.LastIndex, g.Match)
	}
	return x
}

// isReplaced reports whether a voter's device now runs as another instance, for example after a restore. The new
// instance cannot cast the old instance's vote.
func (ps *peers) isReplaced(voter ordering.Origin) bool {
	if voter.Device == ps.cfg.Self.Device {
		return voter != ps.cfg.Self
	}
	live, isKnown := ps.live[voter.Device]
	return isKnown && live != voter && ps.connected[voter.Device] != nil
}

// voters returns the replicas that vote, on either side of a joint configuration.
func (l *ledger) voters() []ordering.Origin {
	all := slices.Concat(l.status.Conf.Voters, l.status.Conf.Outgoing)
	slices.SortFunc(all, ordering.Origin.Compare)
	return slices.Compact(all)
}

// isQuorum reports whether the voters for which the predicate holds can elect a leader. In a joint configuration, they must
// be a majority of the old voters too (P13).
func (l *ledger) isQuorum(holds func(ordering.Origin) bool) bool {
	conf := &l.status.Conf
	hasOldMajority := !conf.Joint() || majority(conf.Outgoing, holds)
	return hasOldMajority && majority(conf.Voters, holds)
}

// progress returns the leader's replication progress for v, or the zero value if there is none.
func (l *ledger) progress(v ordering.Origin) control.Progress {
	if i := slices.IndexFunc(l.status.Progress, func(g control.Progress) bool { return g.Origin == v }); i >= 0 {
		return l.status.Progress[i]
	}
	return control.Progress{}
}

// majority reports whether the predicate holds for more than half of the given replicas.
func majority(of []ordering.Origin, holds func(ordering.Origin) bool) bool {
	n := 0
	for _, v := range of {
		if holds(v) {
			n++
		}
	}
	return 2*n > len(of)
}
