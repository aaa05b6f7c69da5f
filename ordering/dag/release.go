package dag

import (
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// MayLackBody reports whether every replica accepts an entry of the graph with the release that e has.
func (g *Graph) MayLackBody(e *ordering.Entry) bool {
	v, held := g.find(e.Ref())
	return held && g.members.mayLackBody(v.past, e)
}

// mayLackBody reports whether the person has released an entry, or an administrator in its causal past. The
// author's own decisions are left out, since past lacks those of the same run: else the answer would depend on
// how the author has cut its runs.
func (m *membership) mayLackBody(past *facts, e *ordering.Entry) bool {
	if past == nil || !e.HasRelease() {
		return false
	}
	if e.ReleasedBy(e.Client.Key) || m.mutant == mutant.AnyRelease {
		return true
	}
	others := &facts{bits: slices.Clone(past.bits)}
	for i := range m.where(past, func(f *fact) bool { return f.deed != 0 && f.author == e.Origin.Device }) {
		others.bits[i/64] &^= 1 << (i % 64)
	}
	return slices.ContainsFunc(m.admins(others), func(d ordering.DeviceKey) bool { return e.ReleasedBy(d) })
}
