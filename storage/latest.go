package storage

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"tertulia/ordering"
)

// This file decides which of several changes to one value is the latest (docs/protocol/changes.md#latest). Positions
// play no part, so the result is the same for tentative and final lines.

// Latest returns the change that counts among changes to one value, or nil if there are none. Of the changes that are
// in the causal past of no other, it is the one with the latest wall clock.
func (s *Store) Latest(ctx context.Context, room ordering.RoomID, changes []Row) (*Row, error) {
	chains := chainsOf(changes)
	if len(chains) == 0 {
		return nil, nil
	}
	i, err := s.latestChain(ctx, room, chains)
	if err != nil {
		return nil, err
	}
	return chains[i].last(), nil
}

// SortChanges sorts changes to one value so that each is the [Store.Latest] of itself and those before it. After an
// error, changes is unchanged.
func (s *Store) SortChanges(ctx context.Context, room ordering.RoomID, changes []Row) error {
	chains := chainsOf(changes)
	sorted := make([]Row, len(changes))
	for at := range slices.Backward(sorted) {
		i, err := s.latestChain(ctx, room, chains)
		if err != nil {
			return err
		}
		sorted[at] = *chains[i].last()
		chains[i] = chains[i][:len(chains[i])-1]
		if len(chains[i]) == 0 {
			chains = slices.Delete(chains, i, i+1)
		}
	}
	copy(changes, sorted)
	return nil
}

// changeChain holds the changes by one origin, oldest first. It is not empty.
type changeChain []*Row

func (c changeChain) last() *Row { return c[len(c)-1] }

// chainsOf groups changes by origin.
func chainsOf(changes []Row) []changeChain {
	byOrigin := make(map[ordering.Origin]changeChain)
	for i := range changes {
		c := &changes[i]
		byOrigin[c.ID.Origin] = append(byOrigin[c.ID.Origin], c)
	}
	chains := make([]changeChain, 0, len(byOrigin))
	for _, chain := range byOrigin {
		slices.SortFunc(chain, compareKeys)
		chains = append(chains, chain)
	}
	return chains
}

// compareKeys compares lines by their Lamport keys. The hash tells the branches of a fork apart.
func compareKeys(a, b *Row) int {
	return cmp.Or(a.Key().Compare(b.Key()), bytes.Compare(a.Hash[:], b.Hash[:]))
}

// latestChain reorders chains, and returns the index of the chain that ends with the latest change. It reads from the
// disk only if a change has a later wall clock and a lower Lamport timestamp than another.
func (s *Store) latestChain(ctx context.Context, room ordering.RoomID, chains []changeChain) (int, error) {
	slices.SortFunc(chains, func(a, b changeChain) int {
		return cmp.Or(cmp.Compare(b.last().WallMS, a.last().WallMS), compareKeys(b.last(), a.last()))
	})
	for i, chain := range chains[:len(chains)-1] {
		replaced, err := s.isReplaced(ctx, room, chain.last(), chains)
		if err != nil || !replaced {
			return i, err
		}
	}
	return len(chains) - 1, nil // the causal order has no cycle, so one chain is not replaced
}

// isReplaced reports whether change is in the causal past of the last change of one of chains.
func (s *Store) isReplaced(ctx context.Context, room ordering.RoomID, change *Row, chains []changeChain) (bool, error) {
	for _, other := range chains {
		before, err := s.HappenedBefore(ctx, room, change, other.last())
		if err != nil || before {
			return before, err
		}
	}
	return false, nil
}
