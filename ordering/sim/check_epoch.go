package sim

import (
	"fmt"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/linear"
	"tertulia/ordering/room"
)

// epochHistory is the part of the canonical history that concerns Lamport epochs.
type epochHistory struct {
	views    map[uint64]view            // by epoch
	cuts     map[uint64]ordering.Vector // by epoch
	stable   map[uint64]ordering.Vector // view entries made final by acknowledgements (L6), by epoch
	newest   uint64                     // latest epoch in the committed records
	read     uint64                     // index of the last record that readEpochs scanned
	on       map[ordering.Hash]uint64   // per entry, bit set of the origins that ever stored it
	promises map[ordering.Origin][]promise
	seals    map[uint64]map[ordering.Origin]diskSeal // by epoch
}

// view holds an epoch's ordering mode and participants.
type view struct {
	mode    ordering.Mode
	members []ordering.Origin
}

// promise is the guarantee implied by an Ack: the sender's entries with seq > own will have ts > clock (L4).
type promise struct{ own, clock uint64 }

func newEpochHistory() epochHistory {
	return epochHistory{
		views:    make(map[uint64]view),
		cuts:     make(map[uint64]ordering.Vector),
		read:     1,
		stable:   make(map[uint64]ordering.Vector),
		on:       make(map[ordering.Hash]uint64),
		promises: make(map[ordering.Origin][]promise),
		seals:    make(map[uint64]map[ordering.Origin]diskSeal),
	}
}

// checkPromises checks that an entry written by n respects n's earlier Acks (L-1). A rolled-back replica is
// exempt, because its new entries never leave its disk.
func (c *canon) checkPromises(n *node, e *ordering.Entry) {
	c.epochs.on[e.Hash()] |= c.bit(n.self)
	if n.self != e.Origin || n.rolledBack || n.lies {
		return
	}
	for _, p := range c.epochs.promises[e.Origin] {
		if e.Seq > p.own && e.TS <= p.clock {
			n.w.failf(n.i, "L-1", "writes %s with ts %d after it acknowledged clock %d at its seq %d", n.w.id(e.ID()), e.TS, p.clock, p.own)
		}
	}
}

// checkAck checks that an Ack claims no more than n has stored (L-6, L-1) or sealed (L-5), and records the
// Ack's promise.
func (c *canon) checkAck(n *node, a *ordering.Ack) {
	w, x := n.w, &c.epochs
	v, known := x.views[a.Epoch]
	if !known || len(a.Have) != len(v.members) {
		w.failf(n.i, "L-6", "acknowledges %d chains in epoch %d, which has %s", len(a.Have), a.Epoch, w.whoAll(v.members))
		return
	}
	i := slices.Index(v.members, n.self)
	if i < 0 && a.Ask {
		return // an observer asks for Acks (L12)
	}
	if i < 0 {
		w.failf(n.i, "L-6", "acknowledges in epoch %d, but is not in its view %s", a.Epoch, w.whoAll(v.members))
		return
	}
	for k, t := range a.Have {
		if t.Seq > n.disk.have[v.members[k]] {
			w.failf(n.i, "L-6", "acknowledges %s/%d with %d on disk", w.who(v.members[k]), t.Seq, n.disk.have[v.members[k]])
		}
	}
	if a.Clock > n.disk.clock {
		w.failf(n.i, "L-1", "acknowledges clock %d with %d on disk", a.Clock, n.disk.clock)
	}
	if seal, sealed := x.seals[a.Epoch][n.self]; sealed {
		for k, t := range a.Have {
			if t.Seq > seal.have[k].Seq {
				w.failf(n.i, "L-5", "acknowledges %s/%d in epoch %d, which it sealed with %d", w.who(v.members[k]), t.Seq, a.Epoch, seal.have[k].Seq)
			}
		}
		if a.Clock > seal.clock {
			w.failf(n.i, "L-5", "acknowledges clock %d in epoch %d, which it sealed at %d", a.Clock, a.Epoch, seal.clock)
		}
	}
	p := promise{a.Have[i].Seq, a.Clock}
	if list := x.promises[n.self]; len(list) == 0 || list[len(list)-1] != p {
		x.promises[n.self] = append(list, p)
	}
}

// checkSealOK checks that a SealOK matches the seal that n has persisted (L-5).
func (c *canon) checkSealOK(n *node, m *ordering.SealOK) {
	first, sealed := c.epochs.seals[m.Epoch][n.self]
	if !sealed || !slices.Equal(first.have, m.Have) {
		n.w.failf(n.i, "L-5", "claims to have sealed epoch %d at %s, but sealed it at %s", m.Epoch, describeTips(m.Have), describeTips(first.have))
	}
	if s, _ := parseSeal(n.disk.seal); s.epoch < m.Epoch {
		n.w.failf(n.i, "L-5", "claims to have sealed epoch %d, but its disk has a seal of epoch %d", m.Epoch, s.epoch)
	}
}

// checkTips checks that n has stored the chain tips that it reports.
func (c *canon) checkTips(n *node, epoch uint64, have []ordering.Tip) {
	v := c.epochs.views[epoch]
	if len(have) != len(v.members) {
		n.w.failf(n.i, "L-4", "claims %d chains of epoch %d, which has %s", len(have), epoch, n.w.whoAll(v.members))
		return
	}
	for i, t := range have {
		if t.Seq > n.disk.have[v.members[i]] {
			n.w.failf(n.i, "L-4", "claims %s/%d with %d on disk", n.w.who(v.members[i]), t.Seq, n.disk.have[v.members[i]])
		}
	}
}

// diskSeal is a persisted epoch seal, decoded independently of package lamport.
type diskSeal struct {
	epoch, clock uint64
	have         []ordering.Tip
}

func parseSeal(b []byte) (s diskSeal, err error) {
	if len(b) == 0 {
		return s, nil
	}
	if len(b) < 16 || len(b)%16 != 0 {
		return s, fmt.Errorf("sim: a seal of %d bytes", len(b))
	}
	u := func(b []byte) (x uint64) {
		for _, c := range b[:8] {
			x = x<<8 | uint64(c)
		}
		return x
	}
	s.epoch, s.clock = u(b), u(b[8:])
	for b = b[16:]; len(b) > 0; b = b[16:] {
		t := ordering.Tip{Seq: u(b)}
		copy(t.Hash[:], b[8:])
		s.have = append(s.have, t)
	}
	return s, nil
}

// checkEpochCommit checks the Lamport invariants for the commit r, which n has already persisted.
func (c *canon) checkEpochCommit(n *node, r *room.Ready) {
	w, x := n.w, &c.epochs
	if n.disk.mark != nil {
		if s, err := linear.ParseState(append(slices.Clip(n.disk.mark), 0, 0)); err == nil {
			x.views[s.Epoch.N] = view{s.Epoch.Mode, s.Epoch.View}
			n.disk.open = s.Epoch.N
		}
	}
	if r.Seal != nil {
		s, err := parseSeal(r.Seal)
		if err != nil {
			w.failf(n.i, "L-5", "%v", err)
			return
		}
		if x.seals[s.epoch] == nil {
			x.seals[s.epoch] = make(map[ordering.Origin]diskSeal)
		}
		if first, sealed := x.seals[s.epoch][n.self]; !sealed {
			x.seals[s.epoch][n.self] = s
			c.checkTips(n, s.epoch, s.have)
		} else if !slices.Equal(first.have, s.have) || first.clock != s.clock {
			w.failf(n.i, "L-5", "seals epoch %d again, at %s and not at %s", s.epoch, describeTips(s.have), describeTips(first.have))
		}
	}
	for i := range r.Final {
		c.checkViewEntry(n, &r.Final[i])
	}
	c.readEpochs(w)
}

// checkViewEntry checks the order and replication of a newly final entry, if its author is in the view of a
// Lamport epoch.
func (c *canon) checkViewEntry(n *node, f *linear.Final) {
	w, x := n.w, &c.epochs
	v, known := x.views[f.Epoch]
	if !known || v.mode != ordering.Lamport || !slices.Contains(v.members, f.ID.Origin) || w.forger(f.ID.Origin) {
		return
	}
	e := c.entries[f.Hash]
	if author := w.find(f.ID.Origin.Device); e == nil || f.Fate == linear.Lost || author != nil && author.lies {
		return
	}
	if n.disk.lastViewEpoch != f.Epoch {
		n.disk.lastViewEpoch, n.disk.lastViewEntry = f.Epoch, ordering.Key{}
	}
	if k := e.Key(); k.Compare(n.disk.lastViewEntry) <= 0 {
		w.failf(n.i, "L-3", "%s is final in epoch %d after an entry that sorts behind it", w.id(f.ID), f.Epoch)
	} else {
		n.disk.lastViewEntry = k
	}
	if n.disk.open != f.Epoch {
		return // the epoch is closed, so its cut may have made the entry final
	}
	for _, q := range v.members {
		if liar := w.find(q.Device); x.on[f.Hash]&c.bit(q) == 0 && (liar == nil || !liar.lies) {
			w.failf(n.i, "L-6", "%s is final in epoch %d, but not on the disk of %s", w.id(f.ID), f.Epoch, w.who(q))
		}
	}
	if x.stable[f.Epoch] == nil {
		x.stable[f.Epoch] = make(ordering.Vector)
	}
	x.stable[f.Epoch][f.ID.Origin] = max(x.stable[f.Epoch][f.ID.Origin], f.ID.Seq)
	if cut, closed := x.cuts[f.Epoch]; closed && cut[f.ID.Origin] < f.ID.Seq {
		w.failf(n.i, "L-4", "%s is final in epoch %d, but the cut is at %d", w.id(f.ID), f.Epoch, cut[f.ID.Origin])
	}
}

// readEpochs scans the newly committed records and checks that each epoch's cut covers all view entries that
// became final in it (L-4).
func (c *canon) readEpochs(w *World) {
	x := &c.epochs
	for r := c.committed[x.read+1]; r != nil; r = c.committed[x.read+1] {
		x.read++
		e := epochOf(r.data)
		if e == nil || e.Base != x.newest {
			continue
		}
		x.newest = e.N
		old := x.views[e.Base]
		if old.mode != ordering.Lamport {
			continue
		}
		cut := cutOf(e)
		x.cuts[e.Base] = cut
		for o, seq := range x.stable[e.Base] {
			if cut[o] < seq {
				w.failf(-1, "L-4", "the cut of epoch %d is at %s/%d, but %d was final", e.Base, w.who(o), cut[o], seq)
			}
		}
	}
}

// emittedAs reports whether the emitted chain tips on d are exactly list. Comparing log positions is not
// enough, since in a Lamport epoch entries become final without records.
func (d *disk) emittedAs(list []ordering.Ref) bool {
	for _, e := range list {
		if d.emitted[e.Origin] != e {
			return false
		}
	}
	return len(list) == len(d.emitted)
}

// checkEpoch checks a new record if it closes a Lamport epoch: a majority of the voters and a
// member of the view must have a seal on disk that the cut covers (L9).
func (c *canon) checkEpoch(n *node, r *control.Record) {
	w, x := n.w, &c.epochs
	e := epochOf(r.Data)
	if e == nil || x.views[e.Base].mode != ordering.Lamport {
		return
	}
	cut := cutOf(e)
	of, voters := x.views[e.Base].members, decodeConf(n.disk.control.Conf).voters
	sealed, members := 0, 0
	for o, seal := range x.seals[e.Base] {
		covered := true
		for i, t := range seal.have {
			covered = covered && (t.Seq <= cut[of[i]] || w.mayFork(of[i])) // a forked chain is cut at the fork
		}
		if covered && slices.Contains(voters, o) {
			sealed++
		}
		if covered && slices.Contains(of, o) {
			members++
		}
	}
	if 2*sealed <= len(voters) || members == 0 {
		w.failf(n.i, "L9", "proposes %s, which covers the seals of only %d of %d voters and %d members of the view %s", w.describeRecord(r), sealed, len(voters), members, w.whoAll(of))
	}
}

func cutOf(e *ordering.Epoch) ordering.Vector {
	cut := make(ordering.Vector)
	for _, r := range e.Cut {
		cut[r.Origin] = r.Seq
	}
	return cut
}
