package room

import (
	"maps"
	"slices"

	"tertulia/ordering"
)

// holders tracks which entries each member is known to store, based on its vectors, pushes and
// acknowledgements. Merely having sent an entry does not count. The data survives disconnects and never
// affects the order.
type holders struct {
	self    ordering.DeviceKey
	by      map[ordering.DeviceKey]ordering.Vector
	earlier map[ordering.DeviceKey]ordering.Vector // see [Core.SetEarlierHolders]
	linked  []ordering.DeviceKey                   // the other devices of this device's person
	version uint64                                 // incremented when the delivery status of our or linked entries changes

	// frozen has the vectors of connected peers that have written entries which this replica lacks. One of those may be a
	// Leave, so what such a peer fetches in the meantime does not count as delivered yet.
	frozen map[ordering.DeviceKey]ordering.Vector
}

// isOwn reports whether a chain is one of this device or of a linked device.
func (h *holders) isOwn(o ordering.Origin) bool {
	return o.Device == h.self || slices.Contains(h.linked, o.Device)
}

// noteDeps notes that the author of an entry holds the entry's dependencies. This needs no connection with the author.
func (h *holders) noteDeps(e *ordering.Entry) {
	if e.Origin.Device == h.self {
		return
	}
	for _, dep := range e.Deps {
		h.upTo(e.Origin.Device, dep.Origin, dep.Seq)
	}
}

// ownUpTo notes that a device holds the chains of this device's person as far as v has them. Members confirm an entry
// only to the instance that wrote it. For the chains of linked devices and of earlier instances, their digests and
// final lists serve as evidence instead.
func (h *holders) ownUpTo(d ordering.DeviceKey, v ordering.Vector) {
	for o, seq := range v {
		if h.isOwn(o) {
			h.upTo(d, o, seq)
		}
	}
}

// noteFinalHolders notes that the peers whose final list equals ours hold its entries. A longer list proves nothing,
// because its hash cannot be checked, and it may come from the other side of a split.
func (c *Core) noteFinalHolders() {
	h := &c.exchange.holders
	hasOtherChains := len(h.linked) > 0 || c.cfg.Predecessor != (ordering.Origin{})
	if !hasOtherChains || c.finality == nil {
		return
	}
	list := c.finality.list
	for _, o := range c.peers.instances() {
		s := c.peers.statusOf(o)
		if s == nil || s.Diverged || s.FinalIndex != list.Index() {
			continue
		}
		if _, differs := c.finality.differsFrom(s); !differs {
			h.ownUpTo(o.Device, list.Emitted())
		}
	}
}

// SetLinked names the other devices of this device's person. Held and HeldByGroup then report their chains, too.
// The order does not depend on this.
func (c *Core) SetLinked(devices []ordering.DeviceKey) { c.exchange.holders.linked = devices }

// SetEarlierHolders tells the core what each device was known to hold before a restart. Only Held and HeldByGroup use
// that. The core keeps the map, and never modifies it.
func (c *Core) SetEarlierHolders(held map[ordering.DeviceKey]ordering.Vector) {
	c.exchange.holders.earlier = held
}

// upTo records that d stores o's chain up to seq.
func (h *holders) upTo(d ordering.DeviceKey, o ordering.Origin, seq uint64) {
	v := h.by[d]
	if v == nil {
		if len(h.by) >= 2*ordering.MaxMembers {
			return
		}
		v = make(ordering.Vector)
		h.by[d] = v
	}
	if old, ok := v[o]; seq > old && (ok || len(v) < ordering.MaxOrigins) {
		v[o] = seq
		if h.isOwn(o) {
			h.version++
		}
	}
}

// replace overwrites the record for d with its reported vector.
func (h *holders) replace(d ordering.DeviceKey, v ordering.Vector) {
	clear(h.by[d])
	h.version++
	for o, seq := range v {
		h.upTo(d, o, seq)
	}
}

// freezeIfAhead freezes the record for d at its reported vector, if have lacks some of the entries by d in that vector.
func (h *holders) freezeIfAhead(d ordering.DeviceKey, reported, have ordering.Vector) {
	if h.frozen[d] == nil && hasMoreBy(d, reported, have) {
		h.frozen[d] = reported.Clone()
	}
}

// thawHolders ends the freezing for the peers whose entries have arrived, or that are gone.
func (c *Core) thawHolders() {
	h := &c.exchange.holders
	for d, reported := range h.frozen {
		if c.peers.connected[d] == nil || !hasMoreBy(d, reported, c.graph.Sync()) {
			delete(h.frozen, d)
			h.version++
		}
	}
}

// hasMoreBy reports whether v has entries by the device d that other lacks.
func hasMoreBy(d ordering.DeviceKey, v, other ordering.Vector) bool {
	for o, seq := range v {
		if o.Device == d && seq > other[o] {
			return true
		}
	}
	return false
}

// Held describes how much of one chain, written by this device or a linked one, the other members are known
// to store.
type Held struct {
	Origin ordering.Origin
	Seqs   []uint64 // highest seq stored by each member, sorted
	Mailed uint64   // highest seq stored by any mailbox
}

// By returns how many members hold the entry at seq.
func (h Held) By(seq uint64) int {
	i, _ := slices.BinarySearch(h.Seqs, seq)
	return len(h.Seqs) - i
}

// HeldVersion returns a counter that changes whenever the results of Held or Holds may have changed.
func (c *Core) HeldVersion() uint64 {
	chains := len(c.graph.Have()) // a peer may have reported a chain before it arrived here
	return c.exchange.holders.version + uint64(chains)
}

// Held returns who holds how much of each chain of this device.
func (c *Core) Held() []Held {
	return c.HeldByGroup(func(d ordering.DeviceKey) ordering.DeviceKey { return d })
}

// HeldByGroup is like Held, but counts the members of a group, such as the devices of one person, as one holder.
// Group returns the device that stands for a member's group. The group of this device is left out.
func (c *Core) HeldByGroup(group func(ordering.DeviceKey) ordering.DeviceKey) []Held {
	var all []Held
	own := group(c.cfg.Self.Device)
	for o := range c.graph.Have() {
		if !c.exchange.holders.isOwn(o) {
			continue
		}
		h, most := Held{Origin: o}, make(map[ordering.DeviceKey]uint64, len(c.exchange.holders.by))
		for d, v := range c.exchange.holders.by {
			if reported, isFrozen := c.exchange.holders.frozen[d]; isFrozen {
				v = reported
			}
			if g := group(d); g != own && c.graph.IsMember(d) {
				most[g] = max(most[g], v[o])
			} else if c.graph.IsMailbox(d) {
				h.Mailed = max(h.Mailed, v[o])
			}
		}
		for d, v := range c.exchange.holders.earlier {
			if g := group(d); g != own && c.graph.IsMember(d) {
				most[g] = max(most[g], v[o])
			}
		}
		h.Seqs = slices.Sorted(maps.Values(most))
		all = append(all, h)
	}
	return all
}

// Holds reports whether a member is known to hold an entry.
func (c *Core) Holds(d ordering.DeviceKey, id ordering.EntryID) bool {
	if d == c.cfg.Self.Device {
		return c.graph.Holds(id)
	}
	return id.Origin.Device == d || c.exchange.holders.by[d][id.Origin] >= id.Seq
}

// HoldersOf returns the highest seq of a chain that each device is known to hold. The chain's author holds all of it.
func (c *Core) HoldersOf(o ordering.Origin) map[ordering.DeviceKey]uint64 {
	seqs := make(map[ordering.DeviceKey]uint64)
	for d, v := range c.exchange.holders.by {
		seqs[d] = v[o]
	}
	seqs[o.Device] = c.graph.Have()[o]
	return seqs
}

// LacksOwnEntries reports whether a connected peer claims to hold entries of this device that this replica lacks, as
// after a restore from a backup.
func (c *Core) LacksOwnEntries() bool {
	have := c.graph.Sync()
	for _, d := range c.Connected() {
		for o, seq := range c.exchange.holders.by[d] {
			if o.Device == c.cfg.Self.Device && seq > have[o] {
				return true
			}
		}
	}
	return false
}
