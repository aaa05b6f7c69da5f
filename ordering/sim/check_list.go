package sim

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/linear"
)

// slot is one item of the canonical final list.
type slot struct {
	id     ordering.EntryID
	hash   ordering.Hash
	order  ordering.Hash // order hash of the list up to and including this item
	stamp  linear.Digest // digest of the client's signature, which identifies repeats
	source ordering.Source
}

// fate is the outcome of a final entry, on which all replicas must agree. index is its position in the final
// list, or 0 if it has none.
type fate struct {
	fate  linear.Fate
	index uint64
	late  bool
}

// checkFinal checks an entry that n has just persisted as final.
func (c *canon) checkFinal(n *node, f *linear.Final) {
	w := n.w
	d := n.disk
	e := c.entries[f.Hash]
	last := d.emitted[f.ID.Origin]
	if f.Fate == linear.Lost {
		c.lost[f.Hash] = true
		if c.emitted[f.ID] == f.Hash || !w.mayFork(f.ID.Origin) {
			w.failf(n.i, "U1", "%s is passed over", w.id(f.ID))
		}
		return
	}
	switch {
	case e == nil || e.ID() != f.ID:
		w.failf(n.i, "U3", "%s is final, but nobody wrote it", w.id(f.ID))
		return
	case c.lost[f.Hash]:
		w.failf(n.i, "U1", "%s is final here and passed over elsewhere", w.id(f.ID))
	case last.Hash != e.Prev && e.Seq == last.Seq+1:
		w.failf(n.i, "U3", "%s is final, but continues another branch", w.id(f.ID))
	case w.mayFork(f.ID.Origin) && !d.stores(f.Hash):
		w.failf(n.i, "U7", "%s is final, but another branch is on disk", w.id(f.ID))
	case d.have[f.ID.Origin] < f.ID.Seq:
		w.failf(n.i, "U7", "%s is final, but not on disk", w.id(f.ID))
	case f.ID.Seq <= last.Seq:
		w.failf(n.i, "P-5", "%s is emitted again", w.id(f.ID))
	case f.ID.Seq != last.Seq+1:
		w.failf(n.i, "U4", "%s is emitted after seq %d", w.id(f.ID), last.Seq)
	}
	for _, dep := range e.Deps {
		if d.emitted[dep.Origin].Seq < dep.Seq && !c.lost[dep.Hash] {
			w.failf(n.i, "U5", "%s is emitted before %s", w.id(f.ID), w.id(dep.EntryID))
		}
	}
	d.emitted[f.ID.Origin] = ordering.Ref{EntryID: f.ID, Hash: f.Hash}
	c.checkRights(n, f, e)
	if f.Fate == linear.Shown {
		c.checkShown(n, f, e)
	}
	c.checkSameOutcome(n, f)
}

// checkSameOutcome checks that other replicas made the same branch final as f, and with the same fate (U1).
func (c *canon) checkSameOutcome(n *node, f *linear.Final) {
	w := n.w
	if first, known := c.emitted[f.ID]; known && first != f.Hash {
		w.failf(n.i, "U1", "%s is final here on one branch and elsewhere on another", w.id(f.ID))
	}
	c.emitted[f.ID] = f.Hash
	is := fate{fate: f.Fate, index: f.Index, late: f.Late}
	if was, known := c.fates[f.ID]; known && was != is {
		w.failf(n.i, "U1", "%s has the fate %v here and %v elsewhere", w.id(f.ID), is, was)
	}
	c.fates[f.ID] = is
}

// checkRights checks that an entry is void (ignored) if and only if its author is not a member at that point
// in the final order.
func (c *canon) checkRights(n *node, f *linear.Final, e *ordering.Entry) {
	w := n.w
	void, known := c.applyRights(n.disk, e, w.creator().self.Device)
	if known && void != (f.Fate == linear.Void) {
		w.failf(n.i, "U1", "%s has the fate %d, but void should be %t", w.id(f.ID), f.Fate, void)
	}
	if f.Epoch < n.disk.epoch {
		w.failf(n.i, "U1", "%s is final in epoch %d, after an entry of epoch %d", w.id(f.ID), f.Epoch, n.disk.epoch)
	}
	n.disk.epoch = f.Epoch
	if n.disk.frozen {
		w.failf(n.i, "U6", "%s is final after a checkpoint that differs", w.id(f.ID))
	}
}

// applyRights reports whether e is void, and applies its admission or removal to d's member set. An Admit
// takes effect even if void. known is false if the member set was lost by installing a snapshot that matches
// no other disk.
func (c *canon) applyRights(d *disk, e *ordering.Entry, creator ordering.DeviceKey) (void, known bool) {
	switch {
	case e.Kind == ordering.KindGenesis:
		d.admitted = map[ordering.DeviceKey]bool{e.Origin.Device: true}
		return false, true
	case d.admitted == nil:
		return false, false
	}
	void = !d.admitted[e.Origin.Device]
	switch e.Kind {
	case ordering.KindAdmit:
		if a, err := ordering.DecodeAdmit(e.Body); err == nil {
			isMember, seen := d.admitted[a.Device]
			wasRemoved := seen && !isMember
			if !wasRemoved || e.Origin.Device == creator || c.knowsRemoval(e, a.Device) {
				d.admitted[a.Device] = true
			}
		}
	case ordering.KindRemove: // only written by the creator, so never void
		if a, err := ordering.DecodeRemove(e.Body); err == nil {
			d.admitted[a.Device] = false
		}
	case ordering.KindGenesis, ordering.KindInvite, ordering.KindRevoke,
		ordering.KindLeave, ordering.KindKey, ordering.KindNull:
	}
	return void, true
}

// checkShown checks an entry that n has appended to its final list. The entry must match the canonical list, or
// else extends it.
func (c *canon) checkShown(n *node, f *linear.Final, e *ordering.Entry) {
	w := n.w
	d := n.disk
	if f.Index != d.finalCount+1 {
		w.failf(n.i, "U6", "%s has index %d after %d", w.id(f.ID), f.Index, d.finalCount)
		return
	}
	d.finalCount = f.Index
	if f.Index > uint64(len(c.order)) {
		c.extendOrder(n, f, e)
		return
	}
	s := &c.order[f.Index-1]
	switch {
	case s.id != f.ID || s.hash != f.Hash:
		w.failf(n.i, "U1", "index %d is %s here and %s elsewhere", f.Index, w.id(f.ID), w.id(s.id))
	case s.order != f.OrderHash:
		w.failf(n.i, "U6", "the order hash at %d differs", f.Index)
	case s.source != f.Source:
		w.failf(n.i, "U1", "index %d has the source %+v here and %+v elsewhere", f.Index, f.Source, s.source)
	}
}

// extendOrder appends e, which n is the first to show, to the canonical list. It checks the order hash (U6), and
// that the list has neither the entry nor its message yet (U2).
func (c *canon) extendOrder(n *node, f *linear.Final, e *ordering.Entry) {
	w := n.w
	if _, twice := c.fates[f.ID]; twice {
		w.failf(n.i, "U2", "%s is shown again at %d", w.id(f.ID), f.Index)
	}
	before := ordering.Hash(w.room)
	if f.Index > 1 {
		before = c.order[f.Index-2].order
	}
	wantHash := ordering.Hash(sha256.Sum256(append(before[:], f.Hash[:]...)))
	if f.OrderHash != wantHash {
		w.failf(n.i, "U6", "the order hash at %d is wrong", f.Index)
	}
	stamp := linear.DigestOf(e.Client)
	if e.Client != nil {
		if of, twice := c.stamps[stamp]; twice {
			w.failf(n.i, "U2", "%s repeats the message of %s", w.id(f.ID), w.id(of))
		}
		c.stamps[stamp] = f.ID
	}
	c.order = append(c.order, slot{id: f.ID, hash: f.Hash, order: f.OrderHash, stamp: stamp, source: f.Source})
}

// parseMark decodes a mark, which is an encoded linear.State without its list of chains.
func parseMark(mark []byte) (linear.State, error) {
	return linear.ParseState(append(slices.Clip(mark), 0, 0)) // add an empty list
}

// checkMark checks n's mark, the persisted state of its linearizer.
func (c *canon) checkMark(n *node) {
	w := n.w
	d := n.disk
	if len(d.mark) == 0 {
		return
	}
	s, err := parseMark(d.mark)
	if err != nil {
		w.failf(n.i, "U7", "the mark on disk cannot be read: %v", err)
		return
	}
	if s.Index != d.finalCount || (d.finalCount > 0 && s.OrderHash != c.order[d.finalCount-1].order) {
		w.failf(n.i, "U6", "the mark has %d finals, the disk has %d", s.Index, d.finalCount)
	}
	if s.Applied < d.applied {
		w.failf(n.i, "U6", "the final list goes back from record %d to %d", d.applied, s.Applied)
	}
	if s.Applied > d.control.Hard.Commit {
		w.failf(n.i, "P-4", "record %d is applied, but only %d are committed", s.Applied, d.control.Hard.Commit)
	}
	d.applied = s.Applied
	d.control.LinApplied = max(s.Applied, 1) // a new room counts its first record as applied
	what := fmt.Sprintf("%d %s", s.Epoch.Mode, w.originNames(s.Epoch.View))
	if was, known := c.views[s.Epoch.N]; known && was != what {
		w.failf(n.i, "U11", "epoch %d is %s here and %s elsewhere", s.Epoch.N, what, was)
	}
	c.views[s.Epoch.N] = what
}

// checkInstall checks a snapshot that n has installed, and applies it to n's disk.
func (c *canon) checkInstall(n *node, in *control.Install) {
	w := n.w
	d := n.disk
	if in.First != d.finalCount+1 {
		w.failf(n.i, "U6", "a snapshot has finals from %d on, the disk has %d", in.First, d.finalCount)
		return
	}
	for i, l := range in.Order {
		at := in.First + uint64(i)
		if !c.matchesInstall(in, i) {
			w.failf(n.i, "U1", "a snapshot has %s at index %d, with the source %+v", w.id(l.EntryID), at, l.Source)
			return
		}
	}
	d.finalCount += uint64(len(in.Order))
	if !c.installEmitted(n, in.Emitted) {
		return
	}
	d.lastViewEntry = ordering.Key{}
	d.admitted = nil
	for _, m := range w.nodes { // copy the member set from a disk in the same state
		if m.disk.admitted == nil {
			continue
		}
		if m.disk.applied == in.Saved.LinApplied && m.disk.emittedAs(in.Emitted) {
			d.admitted = maps.Clone(m.disk.admitted)
		}
	}
	mine := c.bit(n.self)
	for i, x := range c.committed {
		if i <= in.Saved.Snapshot.Index {
			x.storedBy |= mine
		}
	}
	h := in.Saved.Hard
	if d.contradictsVote(h.Term, h.Vote) {
		w.failf(n.i, "P-1", "a snapshot removes its vote in term %d", d.term)
	}
	d.term = h.Term
	d.vote = h.Vote
	d.checkedCommit = max(d.checkedCommit, h.Commit)
	w.stats.Installs++
}

// matchesInstall reports whether item i of a snapshot's final list equals the canonical item at its position.
func (c *canon) matchesInstall(in *control.Install, i int) bool {
	position := in.First + uint64(i)
	if position > uint64(len(c.order)) {
		return false
	}
	want, got := &c.order[position-1], in.Order[i]
	sameEntry := want.id == got.EntryID && want.hash == in.Entries[i]
	return sameEntry && want.order == in.Hashes[i] && want.source == got.Source
}

// installEmitted checks a snapshot's last final entry of each chain, and records it on n's disk. It returns false
// if one of the entries is not on the disk.
func (c *canon) installEmitted(n *node, tips []ordering.Ref) bool {
	w := n.w
	d := n.disk
	installed := linear.State{Emitted: tips}.Vector()
	for _, o := range slices.SortedFunc(maps.Keys(d.emitted), ordering.Origin.Compare) {
		if had := d.emitted[o].Seq; installed[o] < had {
			w.failf(n.i, "U6", "a snapshot sets %s back from %d to %d", w.originName(o), had, installed[o])
		}
	}
	for _, tip := range tips {
		o := tip.Origin
		e := c.entries[tip.Hash]
		if e == nil || d.have[o] < tip.Seq {
			w.failf(n.i, "U7", "a snapshot is installed, but %s/%d is not on disk", w.originName(o), tip.Seq)
			return false
		}
		d.emitted[o] = ordering.Ref{EntryID: tip.EntryID, Hash: e.Hash()}
	}
	return true
}
