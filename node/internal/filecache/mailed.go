package filecache

import (
	"maps"
	"slices"

	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage/files"
)

// NoteMailed takes which files of a room a mailbox has whole. Nobody may change the set afterwards.
func (c *Cache) NoteMailed(r *replica.Room, mailbox ordering.DeviceKey, whole map[files.ID]bool) {
	old, _ := c.mailed.Swap([2][32]byte{r.ID, mailbox}, whole)
	if before, _ := old.(map[files.ID]bool); !maps.Equal(before, whole) {
		c.tell(r)
	}
}

// IsMailed reports whether a mailbox of a room has said that it has all of a file.
func (c *Cache) IsMailed(v *roomview.View, f *ordering.File) bool {
	return slices.ContainsFunc(v.Mailboxes, func(b dag.Mailbox) bool {
		whole, known := c.mailed.Load([2][32]byte{v.Meta.ID, b.Device})
		return known && !b.Former && whole.(map[files.ID]bool)[files.ID(f.ID)]
	})
}
