package control

import (
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"

	"tertulia/ordering"
)

// Role is the state of a replica in Raft.
type Role uint8

// The roles.
const (
	Follower Role = iota
	PreCandidate
	Candidate
	Leader
)

// String returns the name of a role.
func (r Role) String() string {
	return [...]string{"follower", "pre-candidate", "candidate", "leader"}[r]
}

// Status is the state of a replica.
type Status struct {
	Role         Role
	Term         uint64
	Leader       ordering.Origin // zero if unknown
	Vote         uint64          // a raft id; 0 if it has not voted
	Voted        bool            // voted for another replica in this term
	Commit       uint64
	LastIndex    uint64 // index of the last record returned by a Ready
	LastTerm     uint64
	RaftApplied  uint64
	Leading      bool // is leader and has applied a record from its own term (P6)
	Conf         Conf
	ConfPending  bool            // a Raft membership change is not applied yet, or Conf is joint
	Transferring ordering.Origin // target of the current leadership transfer, or zero
	Progress     []Progress      // the other replicas, sorted by origin; set only on a leader
}

// Progress is the leader's view of another replica's log.
type Progress struct {
	Origin          ordering.Origin
	Match, Next     uint64
	Learner         bool
	Active          bool // the replica responded within the last electionTicks
	SnapshotPending bool
}

// Status returns the state of this replica.
func (l *Log) Status() Status {
	st := l.node.BasicStatus()
	s := Status{
		Term:        st.GetTerm(),
		Commit:      l.commitIndex(),
		LastIndex:   l.store.last(),
		RaftApplied: l.applied,
		Vote:        st.GetVote(),
		Leading:     l.leading(),
		Conf:        l.conf,
		ConfPending: l.confPending(),
	}
	s.Voted = s.Vote != raft.None && s.Vote != l.self
	s.LastTerm, _ = l.store.termOf(s.LastIndex)
	switch st.RaftState {
	case raft.StateFollower:
		s.Role = Follower
	case raft.StatePreCandidate:
		s.Role = PreCandidate
	case raft.StateCandidate:
		s.Role = Candidate
	case raft.StateLeader:
		s.Role = Leader
	}
	s.Leader, s.Transferring = l.origin(st.Lead), l.origin(st.LeadTransferee)
	if s.Role == Leader {
		l.node.WithProgress(func(id uint64, kind raft.ProgressType, p tracker.Progress) {
			if o, ok := l.seats.owner(id); ok && id != l.self {
				s.Progress = append(s.Progress, Progress{
					Origin:          o,
					Match:           p.Match,
					Next:            p.Next,
					Learner:         kind == raft.ProgressTypeLearner,
					Active:          p.RecentActive,
					SnapshotPending: p.State == tracker.StateSnapshot,
				})
			}
		})
		slices.SortFunc(s.Progress, func(a, b Progress) int { return a.Origin.Compare(b.Origin) })
	}
	return s
}

// Promised returns the term and vote as of the latest Ready, and the index of the last record if it is from
// that term. Such a record cannot be truncated during the term, so peers may rely on all three values.
func (l *Log) Promised() (term, vote, match uint64) {
	if last := l.store.last(); last > 0 {
		if t, ok := l.store.termOf(last); ok && t == l.hard.Term {
			match = last
		}
	}
	return l.hard.Term, l.hard.Vote, match
}

// commitIndex returns the commit index as of the last Ready. After a Raft membership change, raft may
// already have a higher one.
func (l *Log) commitIndex() uint64 { return min(l.node.BasicStatus().GetCommit(), l.hard.Commit) }

// origin returns the origin with a raft id; zero if it is unknown.
func (l *Log) origin(id uint64) ordering.Origin {
	if id == l.self {
		return l.cfg.Self
	}
	o, _ := l.seats.owner(id)
	return o
}
