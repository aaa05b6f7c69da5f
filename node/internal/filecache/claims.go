package filecache

import (
	"slices"

	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// claim is one message's statement of where to get a file and how large it is. Several messages may refer to
// the same file and any of them may be wrong, so each claim is tried in turn. A download fails only when all
// its claims have failed.
type claim struct {
	room   *replica.Room
	author ordering.DeviceKey
	size   uint64
	failed bool
}

func (cl claim) open() bool { return !cl.failed }

// hasPeers reports whether a connected device can be asked for the file of a claim.
func (c *Cache) hasPeers(cl claim) bool {
	return len(cl.room.View().FileSources(cl.author))+len(c.followersOf(cl.room)) > 0
}

// followersOf returns the connected members of a room's newest successor whose owners were in the room. They can be asked for its
// files, even if a device that was left behind has removed them or this device from it, or if they have only copied the room.
func (c *Cache) followersOf(r *replica.Room) (followers []ordering.DeviceKey) {
	v := r.View()
	for _, id := range v.Followed {
		successor := c.rooms.Room(id)
		if successor == nil {
			continue
		}
		newest := c.rooms.Newest(successor).View()
		for _, d := range newest.Connected {
			owner, hasOwner := newest.Authors.Owner(d)
			if v.Member[d] || v.Former(d) || hasOwner && v.Authors.Joined(owner.Person) {
				followers = append(followers, d)
			}
		}
	}
	return followers
}

// add records a claim, replacing any earlier one by the same author in the same room. The caller must hold
// Cache.mu.
func (x *Fetch) add(cl claim) {
	sameSource := func(o claim) bool { return o.room.ID == cl.room.ID && o.author == cl.author }
	if i := slices.IndexFunc(x.claims, sameSource); i >= 0 {
		x.claims[i] = cl
		return
	}
	x.claims = append(x.claims, cl)
	if len(x.claims) == 2 {
		close(x.several)
	}
	x.again.Wake()
}

func (c *Cache) claimsOf(x *Fetch) []claim {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(x.claims)
}

// fail marks a claim as failed and reports whether all claims of x have now failed.
func (c *Cache) fail(x *Fetch, cl claim) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if i := slices.Index(x.claims, cl); i >= 0 {
		x.claims[i].failed = true
	}
	return !slices.ContainsFunc(x.claims, claim.open)
}

// failedAt reports whether a claim with the given size has failed. The caller must hold Cache.mu.
func (x *Fetch) failedAt(size uint64) bool {
	return slices.ContainsFunc(x.claims, func(cl claim) bool { return cl.failed && cl.size == size })
}

// notifyRooms notifies the readers of every room that is waiting for the file.
func (c *Cache) notifyRooms(x *Fetch) {
	for _, cl := range c.claimsOf(x) {
		c.notifyRoom(cl.room)
	}
}
