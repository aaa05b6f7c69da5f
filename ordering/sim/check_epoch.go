package sim

import (
	"encoding/binary"
	"fmt"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/linear"
	"tertulia/ordering/room"
)

// epochHistory is the part of the canonical history that concerns Lamport epochs.
type epochHistory struct {
	views       map[uint64]view            // by epoch
	cuts        map[uint64]ordering.Vector // by epoch
	stable      map[uint64]ordering.Vector // view entries made final by acknowledgements (L6), by epoch
	newest      uint64                     // latest epoch in the committed records
	lastScanned uint64                     // index of the last record that readEpochs scanned
	storedBy    map[ordering.Hash]uint64   // per entry, bit set of the origins that ever stored it
	promises    map[ordering.Origin][]promise
	seals       map[uint64]map[ordering.Origin]diskSeal // by epoch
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
		views:       make(map[uint64]view),
		cuts:        make(map[uint64]ordering.Vector),
		lastScanned: 1,
		stable:      make(map[uint64]ordering.Vector),
		storedBy:    make(map[ordering.Hash]uint64),
		promises:    make(map[ordering.Origin][]promise),
		seals:       make(map[uint64]map[ordering.Origin]diskSeal),
	}
}

// checkPromises checks that an entry written by n respects n's earlier Acks (L-1). A rolled-back replica is
// exempt, because its new entries never leave its disk.
func (c *canon) checkPromises(n *node, e *ordering.Entry) {
	c.epochs.storedBy[e.Hash()] |= c.bit(n.self)
	if n.self != e.Origin || n.rolledBack || n.isLiar {
		return
	}
	for _, p := range c.epochs.promises[e.Origin] {
		if e.Seq > p.own && e.TS <= p.clock {
			n.w.failf(n.i, "L-1", "writes %s with ts %d after it acknowledged clock %d at its seq %d",
				n.w.id(e.ID()), e.TS, p.clock, p.own)
		}
	}
}

// checkAck checks that an Ack claims no more than n has stored (L-6, L-1) or sealed (L-5), and records the
// Ack's promise.
func (c *canon) checkAck(n *node, a *ordering.Ack) {
	w := n.w
	x := &c.epochs
	v, known := x.views[a.Epoch]
	if !known || len(a.Have) != len(v.members) {
		w.failf(n.i, "L-6", "acknowledges %d chains in epoch %d, which has %s",
			len(a.Have), a.Epoch, w.originNames(v.members))
		return
	}
	i := slices.Index(v.members, n.self)
	if i < 0 && a.Ask {
		return // an observer asks for Acks (L12)
	}
	if i < 0 {
		w.failf(n.i, "L-6", "acknowledges in epoch %d, but is not in its view %s", a.Epoch, w.originNames(v.members))
		return
	}
	for k, t := range a.Have {
		if t.Seq > n.disk.have[v.members[k]] {
			w.failf(n.i, "L-6", "acknowledges %s/%d with %d on disk",
				w.originName(v.members[k]), t.Seq, n.disk.have[v.members[k]])
		}
	}
	if a.Clock > n.disk.clock {
		w.failf(n.i, "L-1", "acknowledges clock %d with %d on disk", a.Clock, n.disk.clock)
	}
	c.checkAckAgainstSeal(n, a, v)

	p := promise{own: a.Have[i].Seq, clock: a.Clock}
	earlier := x.promises[n.self]
	if len(earlier) == 0 || earlier[len(earlier)-1] != p {
		x.promises[n.self] = append(earlier, p)
	}
}

// checkAckAgainstSeal checks that, if n has sealed the Ack's epoch, the Ack claims no more than the seal (L-5).
// v is the view of that epoch.
func (c *canon) checkAckAgainstSeal(n *node, a *ordering.Ack, v view) {
	w := n.w
	seal, sealed := c.epochs.seals[a.Epoch][n.self]
	if !sealed {
		return
	}
	for k, t := range a.Have {
		if t.Seq > seal.have[k].Seq {
			w.failf(n.i, "L-5", "acknowledges %s/%d in epoch %d, which it sealed with %d",
				w.originName(v.members[k]), t.Seq, a.Epoch, seal.have[k].Seq)
		}
	}
	if a.Clock > seal.clock {
		w.failf(n.i, "L-5", "acknowledges clock %d in epoch %d, which it sealed at %d", a.Clock, a.Epoch, seal.clock)
	}
}

// checkSealOK checks that a SealOK matches the seal that n has persisted (L-5).
func (c *canon) checkSealOK(n *node, m *ordering.SealOK) {
	first, sealed := c.epochs.seals[m.Epoch][n.self]
	if !sealed || !slices.Equal(first.have, m.Have) {
		n.w.failf(n.i, "L-5", "claims to have sealed epoch %d at %s, but sealed it at %s",
			m.Epoch, describeTips(m.Have), describeTips(first.have))
	}
	if s, _ := parseSeal(n.disk.seal); s.epoch < m.Epoch {
		n.w.failf(n.i, "L-5", "claims to have sealed epoch %d, but its disk has a seal of epoch %d", m.Epoch, s.epoch)
	}
}

// checkTips checks that n has stored the chain tips that it reports.
func (c *canon) checkTips(n *node, epoch uint64, have []ordering.Tip) {
	v := c.epochs.views[epoch]
	if len(have) != len(v.members) {
		n.w.failf(n.i, "L-4", "claims %d chains of epoch %d, which has %s",
			len(have), epoch, n.w.originNames(v.members))
		return
	}
	for i, t := range have {
		if t.Seq > n.disk.have[v.members[i]] {
			n.w.failf(n.i, "L-4", "claims %s/%d with %d on disk",
				n.w.originName(v.members[i]), t.Seq, n.disk.have[v.members[i]])
		}
	}
}

// diskSeal is a persisted epoch seal, decoded independently of package lamport.
type diskSeal struct {
	epoch, clock uint64
	have         []ordering.Tip
}

// parseSeal decodes a seal: an epoch and a clock, followed by a seq and a short hash for each member of the view.
// Every field has 8 bytes. Empty input gives the zero seal.
func parseSeal(b []byte) (s diskSeal, err error) {
	if len(b) == 0 {
		return s, nil
	}
	if len(b) < 16 || len(b)%16 != 0 {
		return s, fmt.Errorf("sim: a seal of %d bytes", len(b))
	}
	s.epoch = binary.BigEndian.Uint64(b)
	s.clock = binary.BigEndian.Uint64(b[8:])
	for b = b[16:]; len(b) > 0; b = b[16:] {
		t := ordering.Tip{Seq: binary.BigEndian.Uint64(b)}
		copy(t.Hash[:], b[8:])
		s.have = append(s.have, t)
	}
	return s, nil
}

// checkEpochCommit checks the Lamport invariants for the commit r, which n has already persisted.
func (c *canon) checkEpochCommit(n *node, r *room.Ready) {
	w := n.w
	if n.disk.mark != nil {
		if s, err := parseMark(n.disk.mark); err == nil {
			c.epochs.views[s.Epoch.N] = view{mode: s.Epoch.Mode, members: s.Epoch.View}
			n.disk.openEpoch = s.Epoch.N
		}
	}
	if r.Seal != nil {
		s, err := parseSeal(r.Seal)
		if err != nil {
			w.failf(n.i, "L-5", "%v", err)
			return
		}
		c.checkSeal(n, s)
	}
	for i := range r.Final {
		c.checkViewEntry(n, &r.Final[i])
	}
	c.readEpochs(w)
}

// checkSeal records the first seal that n persists for an epoch, and checks that later ones are equal to it (L-5).
func (c *canon) checkSeal(n *node, s diskSeal) {
	seals := c.epochs.seals
	if seals[s.epoch] == nil {
		seals[s.epoch] = make(map[ordering.Origin]diskSeal)
	}
	first, sealed := seals[s.epoch][n.self]
	if !sealed {
		seals[s.epoch][n.self] = s
		c.checkTips(n, s.epoch, s.have)
		return
	}
	if !slices.Equal(first.have, s.have) || first.clock != s.clock {
		n.w.failf(n.i, "L-5", "seals epoch %d again, at %s and not at %s",
			s.epoch, describeTips(s.have), describeTips(first.have))
	}
}

// checkViewEntry checks the order and replication of a newly final entry, if its author is in the view of a
// Lamport epoch.
func (c *canon) checkViewEntry(n *node, f *linear.Final) {
	w := n.w
	v, known := c.epochs.views[f.Epoch]
	inLamportView := known && v.mode == ordering.Lamport && slices.Contains(v.members, f.ID.Origin)
	dishonestAuthor := w.hasForked(f.ID.Origin) || w.isLiar(f.ID.Origin)
	if !inLamportView || dishonestAuthor {
		return
	}
	e := c.entries[f.Hash]
	if e == nil || f.Fate == linear.Lost {
		return
	}
	if n.disk.lastViewEpoch != f.Epoch {
		n.disk.lastViewEpoch = f.Epoch
		n.disk.lastViewEntry = ordering.Key{}
	}
	if k := e.Key(); k.Compare(n.disk.lastViewEntry) <= 0 {
		w.failf(n.i, "L-3", "%s is final in epoch %d after an entry that sorts behind it", w.id(f.ID), f.Epoch)
	} else {
		n.disk.lastViewEntry = k
	}
	if n.disk.openEpoch != f.Epoch {
		return // the epoch is closed, so its cut may have made the entry final
	}
	c.checkStable(n, f, v)
}

// checkStable checks an entry that became final through the Acks of the view v. Every honest member of v must
// have stored the entry (L-6), and the epoch's cut must cover it (L-4).
func (c *canon) checkStable(n *node, f *linear.Final, v view) {
	w := n.w
	x := &c.epochs
	for _, member := range v.members {
		stored := x.storedBy[f.Hash]&c.bit(member) != 0
		if !stored && !w.isLiar(member) {
			w.failf(n.i, "L-6", "%s is final in epoch %d, but not on the disk of %s",
				w.id(f.ID), f.Epoch, w.originName(member))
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
	for r := c.committed[x.lastScanned+1]; r != nil; r = c.committed[x.lastScanned+1] {
		x.lastScanned++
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
				w.failf(-1, "L-4", "the cut of epoch %d is at %s/%d, but %d was final",
					e.Base, w.originName(o), cut[o], seq)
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
	w := n.w
	x := &c.epochs
	e := epochOf(r.Data)
	if e == nil || x.views[e.Base].mode != ordering.Lamport {
		return
	}
	cut := cutOf(e)
	members := x.views[e.Base].members
	voters := decodeConf(n.disk.control.Conf).voters
	sealedVoters, sealedMembers := 0, 0
	for o, seal := range x.seals[e.Base] {
		if !w.cutCoversSeal(cut, seal, members) {
			continue
		}
		if slices.Contains(voters, o) {
			sealedVoters++
		}
		if slices.Contains(members, o) {
			sealedMembers++
		}
	}
	if 2*sealedVoters <= len(voters) || sealedMembers == 0 {
		w.failf(n.i, "L9", "proposes %s, which covers the seals of only %d of %d voters and %d members of the view %s",
			w.describeRecord(r), sealedVoters, len(voters), sealedMembers, w.originNames(members))
	}
}

// cutCoversSeal reports whether cut includes every entry in seal, which has one tip for each of members. A chain
// that may have forked is exempt, because it is cut at the fork.
func (w *World) cutCoversSeal(cut ordering.Vector, seal diskSeal, members []ordering.Origin) bool {
	for i, tip := range seal.have {
		if tip.Seq > cut[members[i]] && !w.mayFork(members[i]) {
			return false
		}
	}
	return true
}

// cutOf returns the cut with which e closes the previous epoch: the last seq of each chain in that epoch.
func cutOf(e *ordering.Epoch) ordering.Vector {
	cut := make(ordering.Vector)
	for _, r := range e.Cut {
		cut[r.Origin] = r.Seq
	}
	return cut
}
