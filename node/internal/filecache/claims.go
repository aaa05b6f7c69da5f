package filecache

import (
	"slices"

	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// claim is what a message says of a file: where to get it, and how large it is. Several messages may name one file,
// and any of them may lie. So each has its turns, and a fetch fails only when all have failed.
type claim struct {
	room   *replica.Room
	author ordering.DeviceKey
	size   uint64
	failed bool
}

func (cl claim) open() bool { return !cl.failed }

// add notes a claim in the place of its author's last one in that room. The caller holds Cache.mu.
func (x *Fetch) add(cl claim) {
	if i := slices.IndexFunc(x.claims, func(o claim) bool { return o.room.ID == cl.room.ID && o.author == cl.author }); i >= 0 {
		x.claims[i] = cl
		return
	}
	if x.claims = append(x.claims, cl); len(x.claims) == 2 {
		close(x.several)
	}
	x.wake()
}

func (c *Cache) claimsOf(x *Fetch) []claim {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(x.claims)
}

// fail gives up a claim, and reports whether it was the last one.
func (c *Cache) fail(x *Fetch, cl claim) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if i := slices.Index(x.claims, cl); i >= 0 {
		x.claims[i].failed = true
	}
	return !slices.ContainsFunc(x.claims, claim.open)
}

// failedAt reports whether the file could not be fetched at a size. The caller holds Cache.mu.
func (x *Fetch) failedAt(size uint64) bool {
	return slices.ContainsFunc(x.claims, func(cl claim) bool { return cl.failed && cl.size == size })
}

// tellAll tells every room that waits for a file.
func (c *Cache) tellAll(x *Fetch) {
	for _, cl := range c.claimsOf(x) {
		c.tell(cl.room)
	}
}
