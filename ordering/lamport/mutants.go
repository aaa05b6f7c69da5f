package lamport

import (
	"math"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// This file holds the hooks for the deliberate bugs that package mutant describes. In a real node, every
// mutantX hook returns false and no mutateX hook has any effect. Keep the hooks small enough to inline.

func (c *Change) mutantLonelyCut() bool      { return c.mutant == mutant.LonelyCut }
func (c *Change) mutantNoQuorum() bool       { return c.mutant == mutant.NoQuorum }
func (c *Change) mutantNoViewMember() bool   { return c.mutant == mutant.NoViewMember }
func (c *Config) mutantBackdate() bool       { return c.Mutant == mutant.Backdate }
func (c *Config) mutantBelieveSeal() bool    { return c.Mutant == mutant.BelieveSeal }
func (c *Config) mutantBlindClock() bool     { return c.Mutant == mutant.BlindClock }
func (c *Config) mutantNoAdoption() bool     { return c.Mutant == mutant.NoAdoption }
func (c *Config) mutantNoFreeze() bool       { return c.Mutant == mutant.NoFreeze }
func (c *Config) mutantOwnClock() bool       { return c.Mutant == mutant.OwnClock }
func (c *Config) mutantSilentObserver() bool { return c.Mutant == mutant.SilentObserver }
func (c *Config) mutantUncovered() bool      { return c.Mutant == mutant.Uncovered }
func (c *Config) mutantWaitForever() bool    { return c.Mutant == mutant.WaitForever }

func (q *Queue) mutateOwnAck(a *ordering.Ack) {
	if q.cfg.Mutant == mutant.OwnAckMoves {
		q.unfreeze(a)
	}
}

// unfreeze replaces the sealed values in a by the current ones.
func (q *Queue) unfreeze(a *ordering.Ack) {
	if q.seal != nil {
		a.Clock, a.Have = q.clock, q.Tips(q.have)
	}
}

// unlimitedAck replaces a peer's Ack under mutant.OwnClock. Its clock holds back no entry.
func unlimitedAck() ordering.Ack { return ordering.Ack{Clock: math.MaxUint64} }

func (q *Queue) mutateLink(r *ordering.Ref) {
	if q.cfg.Mutant == mutant.ForkWins {
		q.linkFirstBranch(r)
	}
}

// linkFirstBranch points r at the branch that was stored first.
func (q *Queue) linkFirstBranch(r *ordering.Ref) {
	r.Hash, _ = q.cfg.Chains.HashOf(r.EntryID)
}

func (q *Queue) mutateAcked(have *ordering.Vector, clock *uint64) {
	if q.cfg.Mutant == mutant.AckEarly {
		q.includePending(have, clock)
	}
}

// includePending extends have and clock to the entries that are not on disk yet.
func (q *Queue) includePending(have *ordering.Vector, clock *uint64) {
	v := have.Clone()
	for _, m := range q.pending {
		v[m.origin], *clock = max(v[m.origin], m.seq), max(*clock, m.ts)
	}
	*have = v
}

// mutateAckEpoch makes an Ack of another epoch count for the open one.
func (q *Queue) mutateAckEpoch(a *ordering.Ack) {
	if q.cfg.Mutant == mutant.AnyAck && a.Epoch != q.epoch && len(a.Have) == len(q.view) {
		a.Epoch = q.epoch
	}
}

// mutateTie moves the insertion point i behind the queued entries that have the same timestamp as x.
func (q *Queue) mutateTie(i *int, x *entry) {
	for q.cfg.Mutant == mutant.TiesByArrival && *i < len(q.viewEntries) && q.viewEntries[*i].TS == x.TS {
		*i++
	}
}
