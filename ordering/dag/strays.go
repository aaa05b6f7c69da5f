package dag

import (
	"slices"

	"tertulia/ordering"
)

// Strays returns the members that came in although administrators had decided otherwise, because
// the member that admitted them did not know of that: a removal had ended the invite, or the room
// had a rule by which only administrators admit newcomers. One of them may be a removed person with another device.
func (g *Graph) Strays() (list []ordering.DeviceKey) {
	m := &g.members
	for _, d := range m.known() {
		if admits, _ := m.admits(m.all, d.Device); len(admits) > 0 && !slices.ContainsFunc(admits, func(i int) bool { return !m.strayed(i) && !m.slipped(i) }) {
			list = append(list, d.Device)
		}
	}
	return list
}

// slipped reports whether a member that is no administrator wrote an Admit, and neither that nor the
// decision to have such a rule knows of the other.
func (m *membership) slipped(admit int) bool {
	f := &m.list[admit]
	for i, r := range m.where(m.all, func(f *fact) bool { return f.deed == ordering.Restrict && f.on }) {
		if !f.past.has(i) && !r.past.has(admit) && m.counts(m.all, i) && !m.isAdmin(f.past, f.author) {
			return true
		}
	}
	return false
}

// strayed reports whether a removal ended the invite of an Admit, and neither knows of the other.
func (m *membership) strayed(admit int) bool {
	f := &m.list[admit]
	made := m.find(f.past, f.invite.Key)
	if made < 0 {
		return false
	}
	for i, removal := range m.where(m.all, func(f *fact) bool { return f.ends }) {
		known := &facts{bits: make([]uint64, i/64+1)}
		known.bits[i/64] = 1 << (i % 64)
		if !f.past.has(i) && !removal.past.has(admit) && m.ended(m.union(removal.past, known), made) {
			return true
		}
	}
	return false
}
