package storage

import (
	"context"
	"slices"
	"sync"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// maxCausalAnswers is the size at which a causalCache is emptied.
const maxCausalAnswers = 4096

// HappenedBefore reports whether the line a is in the causal past of the line b. The answer never changes, and is
// cached. Finding it may read all the entries that were stored between the two lines.
func (s *Store) HappenedBefore(ctx context.Context, room ordering.RoomID, a, b *Row) (bool, error) {
	switch {
	case a.ID.Origin == b.ID.Origin:
		return a.TS < b.TS, nil
	case a.TS >= b.TS, a.Arrival >= b.Arrival:
		return false, nil
	}
	pair := [2]ordering.Hash{a.Hash, b.Hash}
	if before, known := s.causal.get(pair); known {
		return before, nil
	}
	before, err := s.searchDescendants(ctx, room, a, b)
	if err == nil {
		s.causal.put(pair, before)
	}
	return before, err
}

// storedEntry is an entry with its row number.
type storedEntry struct {
	num   uint64
	entry *ordering.Entry
}

// searchDescendants follows the descendants of a through the stored entries, until b links to one of them. One pass is
// enough, because an entry is stored after its causal past.
func (s *Store) searchDescendants(ctx context.Context, room ordering.RoomID, a, b *Row) (bool, error) {
	const forks = `SELECT NOT ` + noFork + ` FROM rooms r WHERE id = ?`
	hasFork, err := query.First(ctx, s.stmts, "forks", forks, args{room[:]}, query.OneColumn[bool])
	if err != nil {
		return false, err
	}
	target, err := s.entriesBetween(ctx, room, b.Arrival-1, b.Arrival+1)
	if err != nil || len(target) == 0 {
		return false, err
	}
	found := descendants{first: make(ordering.Vector)}
	if hasFork {
		found.hashes = make(map[ordering.Hash]bool)
	}
	found.add(ordering.Ref{EntryID: a.ID, Hash: a.Hash})
	for after := a.Arrival; !found.includeParentOf(target[0].entry); {
		page, err := s.entriesBetween(ctx, room, after, b.Arrival)
		if err != nil || len(page) == 0 {
			return false, err
		}
		for _, x := range page {
			if found.includeParentOf(x.entry) {
				found.add(x.entry.Ref())
			}
			after = x.num
		}
	}
	return true, nil
}

// entriesBetween returns the first chat.MaxPage entries whose row numbers are strictly between after and before.
func (s *Store) entriesBetween(ctx context.Context, room ordering.RoomID, after, before uint64) ([]storedEntry, error) {
	const text = `SELECT num, ` + packed.Bytes + ` FROM entries e INDEXED BY entries_room
		WHERE room = ` + roomNum + ` AND num > ?2 AND num < ?3 ORDER BY num LIMIT ?4`
	values := args{room[:], query.Number(after), query.Number(before), chat.MaxPage}
	columns := func(x *storedEntry) []any { return []any{&x.num, query.Entry(&x.entry)} }
	return query.All(ctx, s.stmts, "causal past", text, values, columns)
}

// descendants is a set of entries: one entry, and those that have it in their causal past.
type descendants struct {
	// first has the lowest seq of each chain in the set. The rest of the chain belongs to the set too, even if it has not
	// been read yet. That usually ends a search early.
	first ordering.Vector
	// hashes replaces first in a room with a fork, where a seq does not identify an entry.
	hashes map[ordering.Hash]bool
}

func (d descendants) add(r ordering.Ref) {
	if d.hashes != nil {
		d.hashes[r.Hash] = true
	} else if d.first[r.Origin] == 0 {
		d.first[r.Origin] = r.Seq
	}
}

func (d descendants) include(r ordering.Ref) bool {
	first := d.first[r.Origin]
	return d.hashes[r.Hash] || first > 0 && r.Seq >= first
}

// includeParentOf reports whether the set has the entry before e in its chain, or an entry that e links to.
func (d descendants) includeParentOf(e *ordering.Entry) bool {
	previous := ordering.Ref{EntryID: ordering.EntryID{Origin: e.Origin, Seq: e.Seq - 1}, Hash: e.Prev}
	return d.include(previous) || slices.ContainsFunc(e.Deps, d.include)
}

// causalCache holds the answers of [Store.HappenedBefore] by the hashes of the two lines. The zero value is empty.
type causalCache struct {
	mu      sync.Mutex
	answers map[[2]ordering.Hash]bool
}

func (c *causalCache) get(pair [2]ordering.Hash) (before, known bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	before, known = c.answers[pair]
	return before, known
}

func (c *causalCache) put(pair [2]ordering.Hash, before bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.answers == nil || len(c.answers) == maxCausalAnswers {
		c.answers = make(map[[2]ordering.Hash]bool)
	}
	c.answers[pair] = before
}
