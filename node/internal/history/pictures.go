package history

import (
	"context"

	"tertulia/node/internal/filecache"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// FileOf returns the file of a line, or nil. An earlier version stored a picture without its size, blur and
// album. The sealed entry still has them.
func (h *History) FileOf(ctx context.Context, r *replica.Room, row *storage.Row) *ordering.File {
	f := row.Line.File
	if f == nil || f.Picture != (ordering.Picture{}) || !filecache.IsPicture(f) || r.IsArchive() {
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
