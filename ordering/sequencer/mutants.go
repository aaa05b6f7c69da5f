package sequencer

import (
	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// This file holds the hooks for the deliberate bugs that package mutant describes. In a real node, every
// mutantX hook returns false and no mutateX hook has any effect. Keep the hooks small enough to inline.

func (c *Config) mutantKeepProposed() bool { return c.Mutant == mutant.KeepProposed }
func (c *Config) mutantLostTail() bool     { return c.Mutant == mutant.LostTail }

// mutateDropped treats a rejected batch as proposed, so that it is never retried.
func (q *Queue) mutateDropped(b *ordering.Batch) {
	if q.cfg.Mutant == mutant.ForwardAndForget {
		q.markProposed(b)
	}
}
