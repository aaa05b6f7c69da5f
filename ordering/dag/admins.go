package dag

import (
	"maps"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// This file has the rules about administrators (H6).
//
// An administrator has an office: the fact that makes it one. That is the genesis for the
// creator, and a decision to appoint for everybody else. The place of the office says who is
// the elder. Whether an administrator has the right to a decision follows from the causal past of
// the decision. Two that do not know of each other may still contradict each other. Then the one
// by the elder counts, and the other never had an effect.

// maxDecisions is how many decisions of a device count.
const maxDecisions = 1024

// founding is the index of the genesis, the office of the creator. It is the eldest.
const founding = 0

// takes reports whether a fact takes away the rights of a device.
func (f *fact) takes(d ordering.DeviceKey) bool {
	return f.device == d && (f.removes() || f.deed == ordering.Withdraw || f.kind == ordering.KindLeave)
}

// officeOf returns the office of a device; false if it is no administrator.
func (m *membership) officeOf(set *facts, d ordering.DeviceKey) (office int, ok bool) {
	if !m.isMember(set, d) {
		return 0, false
	}
	if d == m.creator.Device {
		return founding, true
	}
	var ends, offices []int
	for i, f := range m.of(set, d) {
		switch {
		case !m.counts(set, i):
		case f.takes(d):
			ends = append(ends, i)
		case f.deed == ordering.Appoint:
			offices = append(offices, i)
		}
	}
	for _, i := range offices {
		if f := &m.list[i]; f.past.hasAll(ends) && (!ok || m.elder(i, office)) {
			office, ok = i, true
		}
	}
	return office, ok
}

func (m *membership) isAdmin(set *facts, d ordering.DeviceKey) bool {
	_, is := m.officeOf(set, d)
	return is
}

// admins returns the administrators, the eldest first.
func (m *membership) admins(set *facts) (list []ordering.DeviceKey) {
	office := make(map[ordering.DeviceKey]int)
	for _, f := range m.where(set, func(f *fact) bool { return f.kind == ordering.KindGenesis || f.deed == ordering.Appoint }) {
		if i, is := m.officeOf(set, f.device); is {
			office[f.device] = i
		}
	}
	return slices.SortedFunc(maps.Keys(office), func(a, b ordering.DeviceKey) int {
		if m.elder(office[a], office[b]) {
			return -1
		}
		return 1
	})
}

// elder reports whether an office is older than another one.
func (m *membership) elder(a, b int) bool { return a != b && earlier(&m.list[a], &m.list[b]) }

// mayDecide reports whether an administrator has the right to a decision, with seen in its causal
// past, and sets its office.
func (m *membership) mayDecide(seen *facts, f *fact) (may bool) {
	if f.agreed { // it always counts, as leaving does
		return f.device != f.author && m.isMember(seen, f.author) && m.isMember(seen, f.device)
	}
	if m.pair && f.ofMailboxes() { // either person may, and it always counts
		may = m.isMember(seen, f.author)
	} else {
		f.office, may = m.officeOf(seen, f.author)
	}
	if !may {
		return false
	}
	made := 0
	for range m.where(seen, func(g *fact) bool { return g.deed != 0 && g.author == f.author && g.ofMailboxes() == f.ofMailboxes() }) { // earlier versions count only those that they know
		made++
	}
	if made >= maxDecisions {
		return false
	}
	other, isAdmin := m.officeOf(seen, f.device)
	switch f.deed {
	case ordering.Appoint:
		return !isAdmin && m.isMember(seen, f.device)
	case ordering.Withdraw: // also its own right
		return isAdmin && other != founding && (f.device == f.author || m.elder(f.office, other))
	case ordering.Expel:
		return m.isMember(seen, f.device) && f.device != f.author && (!isAdmin || m.elder(f.office, other))
	case ordering.EndInvite:
		invite := m.find(seen, f.invite.Key)
		return invite >= 0 && !m.ended(seen, invite)
	case ordering.Mailbox, ordering.Settle:
		return m.mayChangeKeepers(seen, f)
	case ordering.Rename, ordering.Reorder, ordering.Restrict, ordering.Delete:
	}
	return true
}

// judgeAdmit looks at an Admit, with seen in its causal past. An earlier version may have written
// it against a decision that it does not know. If only an administrator may write the Admit, it is a
// decision itself.
func (m *membership) judgeAdmit(seen *facts, f *fact) {
	if m.undecided(seen) == seen {
		return
	}
	f.idle = m.checkInvite(seen, f.invite.Key, f.author, f.device, 0) != ""
	if _, out := m.removals(seen, f.device); (out || m.adminsAdmit(seen)) && !f.idle {
		f.office, _ = m.officeOf(seen, f.author)
	}
}

// counts reports whether a fact has an effect. The decision of an administrator has none if the
// appointment of its author has none, or if it was made without knowledge of another one that is
// by an elder and contradicts it:
//
//   - that takes away the right of the author, as leaving does;
//   - that makes the device an administrator, when this one takes away its rights; or
//   - that gives the room the rule, mailbox or settling device that this one takes away, or the reverse.
//
// All this depends only on decisions by elders, so it ends.
func (m *membership) counts(set *facts, i int) bool {
	f := &m.list[i]
	if f.office == founding || set.old {
		return !f.idle || set.old
	}
	counts, known := set.counts[i]
	if known {
		return counts
	}
	counts = m.counts(set, f.office)
	for j, g := range m.where(set, func(g *fact) bool {
		return g.takes(f.author) || g.deed == ordering.Appoint && f.takes(g.device) || f.reverses(g)
	}) {
		office := g.office
		if g.deed == ordering.Appoint {
			office = j
		}
		if i != j && !f.past.has(j) && !g.past.has(i) && m.elder(office, f.office) && m.counts(set, j) {
			counts = counts && m.mutant == mutant.YoungerDecides
		}
	}
	if set.counts == nil {
		set.counts = make(map[int]bool)
	}
	set.counts[i] = counts
	return counts
}

// undecided returns a set without the decisions of administrators, as earlier versions see it.
func (m *membership) undecided(set *facts) *facts {
	if set == nil || set.old || len(m.decided) == 0 {
		return set
	}
	if set.undecided != nil {
		return set.undecided
	}
	bits := slices.Clone(set.bits)
	for i := range min(len(bits), len(m.decided)) {
		bits[i] &^= m.decided[i]
	}
	set.undecided = set
	if !slices.Equal(bits, set.bits) {
		set.undecided = &facts{bits: bits, old: true}
	}
	return set.undecided
}

// Overruled returns the decisions whose authors had the right to them, and that have no effect all the
// same, because an elder administrator had decided otherwise.
func (g *Graph) Overruled() (list []ordering.EntryID) {
	for i, f := range g.members.where(g.members.all, func(f *fact) bool { return f.deed != 0 }) {
		if !g.members.counts(g.members.all, i) {
			list = append(list, f.at.EntryID)
		}
	}
	return list
}

// Decided reports whether an accepted entry is the decision of an administrator that had the
// right to it. That may also be an Admit which readmits a removed device.
func (g *Graph) Decided(r ordering.Ref) bool {
	return slices.ContainsFunc(g.members.list, func(f fact) bool {
		if f.hash != r.Hash {
			return false
		}
		_, out := g.members.removals(f.past, f.device)
		return f.deed != 0 || f.office != founding && out
	})
}

// HadOffice reports whether the author of an accepted entry was an administrator in its causal past. Nothing that
// comes later changes the answer.
func (g *Graph) HadOffice(r ordering.Ref) bool {
	v, is := g.find(r)
	if is {
		_, is = g.members.officeOf(v.past, r.Origin.Device)
	}
	return is
}

// ByAdministrator reports whether the author of an accepted entry was an administrator in its causal past. The answer
// is no if it has lost that right at a lower ts without knowing: it may only pretend not to know.
func (g *Graph) ByAdministrator(r ordering.Ref) bool {
	m, author := &g.members, r.Origin.Device
	v, held := g.find(r)
	if !held {
		return false
	}
	office, is := m.officeOf(v.past, author)
	if !is || !m.counts(m.all, office) {
		return false
	}
	for i, f := range m.of(m.all, author) {
		if f.takes(author) && !v.past.has(i) && f.at.TS <= v.ts && m.counts(m.all, i) {
			return false
		}
	}
	return true
}
