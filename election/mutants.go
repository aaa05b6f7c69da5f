package election

import (
	"cmp"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// This file holds the hooks for the deliberate bugs that package mutant describes. In a real node, every
// mutantX hook returns false and no mutateX hook has any effect. Keep the hooks small enough to inline.

func (c *Config) mutantCoordinatorBelieved() bool { return c.Mutant == mutant.CoordinatorBelieved }
func (c *Config) mutantElectsDespiteLeader() bool { return c.Mutant == mutant.ElectsDespiteLeader }
func (c *Config) mutantFixedLagGrace() bool       { return c.Mutant == mutant.FixedLagGrace }
func (c *Config) mutantFollowsFormer() bool       { return c.Mutant == mutant.FollowsFormer }
func (c *Config) mutantNamesAsStrings() bool      { return c.Mutant == mutant.NamesAsStrings }
func (c *Config) mutantStandsForever() bool       { return c.Mutant == mutant.StandsForever }
func (c *Config) mutantTakesOverAtOnce() bool     { return c.Mutant == mutant.TakesOverAtOnce }
func (c *Config) mutantTakesOverBehind() bool     { return c.Mutant == mutant.TakesOverBehind }
func (c *Config) mutantWakesBlind() bool          { return c.Mutant == mutant.WakesBlind }

func (b *Bully) mutateHear(s *Input, from ordering.Origin, m *ordering.Bully) {
	if b.cfg.Mutant == mutant.CoordinatorBelieved {
		b.believeCoordinator(s, from, m)
	}
}

// believeCoordinator accepts the sender of a COORDINATOR message as the leader, whatever its term.
func (b *Bully) believeCoordinator(s *Input, from ordering.Origin, m *ordering.Bully) {
	if m.Kind != ordering.Coordinator {
		return
	}
	b.believedLeader = from
	if s.Role == Leader {
		b.act(Transfer{from})
	}
}

// hearsBelievedLeader reports whether the sender of the last COORDINATOR message is reachable.
func (b *Bully) hearsBelievedLeader(s *Input) bool {
	v := s.voter(b.believedLeader)
	return v != nil && v.Heard
}

// outranksLeader reports whether this replica ranks above the leader, which may be nil.
func (b *Bully) outranksLeader(s *Input, leader *Voter) bool {
	self := s.voter(b.cfg.Self)
	return leader != nil && self != nil && b.compare(self, leader) > 0
}

// abandonLeader forgets a working leader if a higher-ranking voter calls an election, and reports whether it
// did so.
func (b *Bully) abandonLeader(s *Input, from, self *Voter) bool {
	if s.Role != Follower || b.compare(from, self) <= 0 {
		return false
	}
	b.act(Forget{})
	return true
}

// compareNamesAsStrings is like Rank.Compare, but compares names byte by byte.
func compareNamesAsStrings(v, w Rank) int {
	if v.Priority == w.Priority && v.Name != w.Name {
		return cmp.Compare(v.Name, w.Name)
	}
	return v.Compare(w)
}

// mutantAsksOnce reports whether the current phase never ends, so that no second round starts.
func (b *Bully) mutantAsksOnce() bool {
	return b.cfg.Mutant == mutant.AsksOnce && b.phase != campaigning
}
