package storage

import (
	"context"

	"tertulia/storage/internal/packed"
	"tertulia/storage/internal/query"
)

// What an earlier version stored is converted in the background, a transaction at a time. All of it can be read meanwhile.

// convertSome is the job that takes one step. Search gains more from it than the disk does, so the index comes first.
func convertSome(t *writer) {
	if t.words.Renewing {
		t.words.Renewing = t.words.Renew()
	} else if t.converting = t.packer.Convert(); !t.converting {
		t.scrub = true // the file gets shorter when the log is emptied
	}
}

// Unconverted returns how many percent of the conversion are left: 0 if it is over.
func (s *Store) Unconverted(ctx context.Context) (int, error) {
	return query.First(ctx, s.asIs, "progress of the conversion", `SELECT (50 * ((`+packed.Unconverted+`) + min(last, iif(folding = folding(), old_up_to, last))) + last - 1) / last
		FROM converted, searchable WHERE done < last`, nil, query.Itself[int])
}
