package dag

import (
	"slices"

	"tertulia/ordering"
)

// Strays returns the members whose admission raced with a change that would have prevented it: a removal that
// invalidated the invite, or a rule that restricts admission to administrators. Such a member could be a
// removed person using a new device.
func (g *Graph) Strays() (list []ordering.DeviceKey) {
	m := &g.members
	limitsAdmission := func(f fact) bool { return f.endsInvites || f.action == ordering.Restrict }
	if !slices.ContainsFunc(m.list, limitsAdmission) {
		return nil
	}
	uncontested := func(admit int) bool { return !m.racedWithRemoval(admit) && !m.racedWithRule(admit) }
	for _, d := range m.known() {
		admits, _ := m.admits(m.all, d.Device)
		if len(admits) > 0 && !slices.ContainsFunc(admits, uncontested) {
			list = append(list, d.Device)
		}
	}
	return list
}

// racedWithRule reports whether a non-administrator wrote the Admit concurrently with a decision that restricts
// admission to administrators.
func (m *membership) racedWithRule(admit int) bool {
	f := &m.list[admit]
	for i, r := range m.where(m.all, func(f *fact) bool { return f.action == ordering.Restrict && f.on }) {
		concurrent := !f.past.has(i) && !r.past.has(admit)
		if concurrent && m.inEffect(m.all, i) && !m.isAdmin(f.past, f.author) {
			return true
		}
	}
	return false
}

// racedWithRemoval reports whether the Admit was written concurrently with a removal that invalidated its invite.
func (m *membership) racedWithRemoval(admit int) bool {
	f := &m.list[admit]
	made := m.find(f.past, f.invite.Key)
	if made < 0 {
		return false
	}
	for i, removal := range m.where(m.all, func(f *fact) bool { return f.endsInvites }) {
		known := &facts{bits: make([]uint64, i/64+1)}
		known.bits[i/64] = 1 << (i % 64)
		if !f.past.has(i) && !removal.past.has(admit) && m.ended(m.union(removal.past, known), made) {
			return true
		}
	}
	return false
}
