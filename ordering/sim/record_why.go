package sim

import (
	"math/bits"

	"tertulia/internal/lab/timeline"
	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/room"
)

// waits returns the reasons why the i-th entry of n's hold-back queue is not final.
func (n *node) waits(o *room.Order, in *room.Inspection, i int, logs leaderLogs) (list []timeline.Wait) {
	add := func(reason timeline.Reason, origins []ordering.Origin) {
		if len(origins) > 0 {
			list = append(list, timeline.Wait{Reason: reason, Nodes: n.w.labels(n.w.bits(origins))})
		}
	}
	x := &in.Queue.Entries[i]
	add(timeline.LowClock, x.LowClock)
	add(timeline.Gap, x.Gap)
	add(timeline.NotStored, x.NotStored)
	switch {
	case o.Mode == ordering.Leader:
		list = append(list, n.leaderWait(o, x.Hash(), logs))
	case x.Outside:
		list = append(list, timeline.Wait{Reason: timeline.Outside})
	case in.Queue.Sealed:
		list = append(list, timeline.Wait{Reason: timeline.ViewChange})
	case len(list) == 0 && i > 0:
		list = append(list, timeline.Wait{Reason: timeline.Behind})
	case len(list) == 0:
		list = append(list, timeline.Wait{Reason: timeline.Saving})
	}
	add(timeline.NoMajority, in.MissingVoters)
	return list
}

// leaderWait returns the step at which an entry waits in leader mode: election, proposal, replication or commit.
func (n *node) leaderWait(o *room.Order, entry ordering.Hash, logs leaderLogs) timeline.Wait {
	w := n.w
	leader := w.nodeByOrigin(o.Leader)
	if leader == nil || leader.core == nil || leader.core.Order().Role != control.Leader {
		return n.electionWait()
	}
	st := logs.of(leader).status
	index := logs.of(leader).index[entry]
	switch {
	case index == 0:
		return timeline.Wait{Reason: timeline.NotProposed, Leader: leader.label()}
	case index <= st.Commit && leader != n:
		return timeline.Wait{Reason: timeline.NotTold, Leader: leader.label()}
	}
	stored := []ordering.Origin{leader.self}
	for _, p := range st.Progress {
		if p.Match >= index {
			stored = append(stored, p.Origin)
		}
	}
	return leader.majorityWait(timeline.Replication, st.Conf.Voters, stored, timeline.Saving)
}

// electionWait names the voters that have not voted for a candidate that n can reach.
func (n *node) electionWait() timeline.Wait {
	for _, candidate := range n.w.nodes {
		isCandidate := candidate.core != nil && candidate.core.Order().Role == control.Candidate
		if !isCandidate || !n.w.reaches(candidate.i, n.i) {
			continue
		}
		var voted []ordering.Origin
		for _, m := range n.w.nodes {
			if m.disk.term == candidate.disk.term && m.disk.vote == candidate.disk.vote {
				voted = append(voted, m.self)
			}
		}
		return candidate.majorityWait(timeline.Votes, candidate.core.Order().Voters, voted, timeline.NoLeader)
	}
	return timeline.Wait{Reason: timeline.NoLeader}
}

// majorityWait returns a Wait for the voters that n needs for a majority, beyond those in done. If n has a majority
// already, it returns a Wait with the reason otherwise.
func (n *node) majorityWait(
	reason timeline.Reason,
	voters, done []ordering.Origin,
	otherwise timeline.Reason,
) timeline.Wait {
	all := n.w.bits(voters)
	have := n.w.bits(done)
	need := len(voters)/2 + 1 - bits.OnesCount32(all&have)
	if need <= 0 {
		return timeline.Wait{Reason: otherwise}
	}
	return timeline.Wait{Reason: reason, Leader: n.label(), Nodes: n.w.labels(all &^ have), Need: need}
}

// leaderLogs caches the decoded logs of the leaders during one step.
type leaderLogs map[*node]*leaderLog

// leaderLog is the decoded Raft log of one leader.
type leaderLog struct {
	status control.Status
	index  map[ordering.Hash]uint64 // the last record that proposes each entry
}

// of returns the log of the leader n, and decodes it on first use.
func (logs leaderLogs) of(n *node) *leaderLog {
	if logs[n] != nil {
		return logs[n]
	}
	logs[n] = &leaderLog{status: n.core.Inspect().Log, index: make(map[ordering.Hash]uint64)}
	for _, record := range n.disk.control.Log {
		command, _ := ordering.DecodeCommand(record.Data) // fails for Raft's own records
		if batch, ok := command.(*ordering.Batch); ok {
			for _, run := range batch.Runs {
				for _, e := range run.Entries {
					logs[n].index[e.Hash()] = record.Index
				}
			}
		}
	}
	return logs[n]
}
