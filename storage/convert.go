package storage

import (
	"context"

	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// Data stored by an earlier version is converted in the background, one transaction at a time. It stays
// readable throughout.

// convertSome performs one conversion step. It rebuilds the search index before packing entries, because
// better search matters more than the disk space saved.
func convertSome(t *writer) {
	if t.words.Renewing {
		t.words.Renewing = t.words.Renew()
		return
	}
	t.converting = t.packer.Convert()
	if !t.converting {
		t.scrub = true // the database file shrinks once the WAL is truncated
	}
}

// Unconverted returns the percentage of the background conversion that remains, or 0 when it is complete.
func (s *Store) Unconverted(ctx context.Context) (int, error) {
	const unindexed = `min(last, iif(folding = folding(), old_up_to, last))`
	// Packing and indexing count for half each. The result is rounded up.
	const text = `SELECT (50 * ((` + packed.Unconverted + `) + ` + unindexed + `) + last - 1) / last
		FROM converted, searchable WHERE done < last`
	return query.First(ctx, s.noFlush, "progress of the conversion", text, nil, query.OneColumn[int])
}
