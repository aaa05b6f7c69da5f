package control

import (
	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// This file holds the hooks for the deliberate bugs that package mutant describes. In a real node, every
// mutantX hook returns false and no mutateX hook has any effect. Keep the hooks small enough to inline.

func (c *Config) mutantBothRecover() bool      { return c.Mutant == mutant.BothRecover }
func (c *Config) mutantCountUnapplied() bool   { return c.Mutant == mutant.CountUnapplied }
func (c *Config) mutantDropAcknowledged() bool { return c.Mutant == mutant.DropAcknowledged }
func (c *Config) mutantFedIsFollowing() bool   { return c.Mutant == mutant.FedIsFollowing }
func (c *Config) mutantForgetTail() bool       { return c.Mutant == mutant.ForgetTail }
func (c *Config) mutantProposeEarly() bool     { return c.Mutant == mutant.ProposeEarly }
func (c *Config) mutantRecoverInTerm() bool    { return c.Mutant == mutant.RecoverInTerm }
func (c *Config) mutantSnapshotOldConf() bool  { return c.Mutant == mutant.SnapshotOldConf }

// mutatePairVoters takes two voters for a majority of five.
func (c *Config) mutatePairVoters(voters int) int {
	if c.Mutant == mutant.PairOfFive {
		voters = 5
	}
	return voters
}

// mutateFeedLimit extends a feed to uncommitted records.
func (l *Log) mutateFeedLimit(commit uint64) uint64 {
	if l.cfg.Mutant == mutant.FeedUncommitted {
		commit = l.store.last()
	}
	return commit
}

// mutateAckIndex acknowledges uncommitted records.
func (l *Log) mutateAckIndex(index uint64) uint64 {
	if l.cfg.Mutant == mutant.AckUncommitted {
		index = l.durable
	}
	return index
}

// mutateSnapshotIndex makes a snapshot's index off by one.
func (l *Log) mutateSnapshotIndex(index uint64) uint64 {
	//exhaustive:ignore
	switch l.cfg.Mutant {
	case mutant.SnapshotAhead:
		index = min(index+1, l.applied)
	case mutant.SnapshotBehind:
		index = max(index-1, l.store.index)
	}
	return index
}

// mutateHeldSnapshot installs s before its entries are fetched.
func (l *Log) mutateHeldSnapshot(s *Snapshot) {
	if l.cfg.Mutant == mutant.InstallAtOnce {
		l.installNow(*s)
	}
}

// installNow implements the deliberate bug mutant.InstallAtOnce.
func (l *Log) installNow(s Snapshot) {
	saved := l.Installed(s)
	fresh, err := Open(l.cfg, saved)
	if err != nil {
		l.ended = false
		return
	}
	*l = *fresh
	l.store.make = l.snapshot
	l.pending = saved.Replace()
}

// mutateSeatOrigin gives all instances of a device the same Raft id.
func (c *Config) mutateSeatOrigin(o *ordering.Origin) {
	if c.Mutant == mutant.SeatOfDevice {
		o.Instance = ordering.Instance{}
	}
}

func (l *Log) mutateHardState(h *Hard) {
	if l.cfg.Mutant != mutant.None && h != nil {
		l.forgetHardState(h)
	}
}

// forgetHardState drops the vote, or the term and the vote, from the state that is about to be saved.
func (l *Log) forgetHardState(h *Hard) {
	//exhaustive:ignore
	switch l.cfg.Mutant {
	case mutant.ForgetTerm:
		h.Term, _ = l.store.termOf(l.store.last())
		h.Vote = 0
	case mutant.ForgetVote:
		h.Vote = 0
	}
}

// mutateCompactLimit lets compaction drop records that the final list has not applied.
func (l *Log) mutateCompactLimit(limit uint64) uint64 {
	if l.cfg.Mutant == mutant.CompactUnapplied {
		limit = l.applied
	}
	return limit
}
