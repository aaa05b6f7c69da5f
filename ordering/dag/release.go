package dag

import (
	"slices"

	"tertulia/ordering"
)

// MayLackBody reports whether e is in the graph and has an erasure signature ([ordering.Release]) that every
// replica will accept.
func (g *Graph) MayLackBody(e *ordering.Entry) bool {
	v, held := g.find(e.Ref())
	return held && g.members.mayLackBody(v.past, e)
}

// mayLackBody reports whether e's erasure was signed by the person who wrote it or by an administrator in its
// causal past. Decisions by e's author are ignored: past omits those in the same run, so the result would
// otherwise depend on run boundaries.
func (m *membership) mayLackBody(past *facts, e *ordering.Entry) bool {
	if past == nil || !e.HasRelease() {
		return false
	}
	if e.ReleasedBy(e.Client.Key) || m.mutantAnyRelease() {
		return true
	}
	others := &facts{bits: slices.Clone(past.bits)}
	for i := range m.where(past, func(f *fact) bool { return f.action != 0 && f.author == e.Origin.Device }) {
		others.bits[i/64] &^= 1 << (i % 64)
	}
	return slices.ContainsFunc(m.admins(others), func(d ordering.DeviceKey) bool { return e.ReleasedBy(d) })
}
