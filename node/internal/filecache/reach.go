package filecache

import (
	"context"
	"slices"

	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage/files"
)

// IsWithinReach reports whether a file is here, or has been on offer to this node. It is false while a download is
// pending. If no peer is known to have the file, it asks the connected ones, and [Cache.Arrivals] counts a positive answer.
func (c *Cache) IsWithinReach(ctx context.Context, r *replica.Room, author ordering.DeviceKey, f *ordering.File) bool {
	id, connected := files.ID(f.ID), r.View().FileSources(author)
	switch {
	case c.Store.Has(id):
		return true
	case c.IsPending(id):
		return false
	case slices.Contains(connected, author), len(c.Deliveries.holders.of(ctx, id)) > 0:
		return true
	}
	for _, d := range connected {
		c.Deliveries.probe(ctx, r, d, id, false)
	}
	return false
}

// Arrivals returns a number that grows whenever a download ends, or a peer confirms that it has a file.
func (c *Cache) Arrivals() uint64 { return c.Deliveries.arrivals.Load() }
