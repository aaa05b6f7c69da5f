package history

import (
	"context"

	"tertulia/node/internal/filecache"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// FileOf returns a line's attachment, or nil. An older version stored pictures without dimensions, blur and
// album, and voice messages without duration and waveform, so FileOf recovers those from the encrypted entry.
func (h *History) FileOf(ctx context.Context, r *replica.Room, row *storage.Row) *ordering.File {
	f := row.Line.File
	if f == nil || !filecache.MayLackDetails(f) || r.IsArchive() {
		return f
	}
	e, _, err := h.host.Store.Entry(ctx, r.ID, row.ID)
	if err != nil {
		return f
	}
	if p, err := r.Keyring().Read(e); err == nil && p.File != nil && p.File.ID == f.ID {
		return p.File
	}
	return f
}
