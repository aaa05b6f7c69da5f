package dag

import (
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// Releasers returns the keys with whose release every replica accepts an entry of the graph without its body.
func (g *Graph) Releasers(e *ordering.Entry) [][32]byte {
	v, held := g.find(e.Ref())
	if !held || e.Client == nil {
		return nil
	}
	return g.members.releasers(v.past, e)
}

// releasers returns the key of an entry's person, and those of the administrators in its causal past.
func (m *membership) releasers(past *facts, e *ordering.Entry) [][32]byte {
	keys := [][32]byte{e.Client.Key}
	for _, d := range m.admins(past) {
		keys = append(keys, d)
	}
	return keys
}

// mayLackBody reports whether the release of an entry holds. past lacks the decisions of the entry's own run. No
// honest author puts one there, and a run that has one needs no valid release: else it could be erased, and then refused.
func (m *membership) mayLackBody(past *facts, run ordering.Run, e *ordering.Entry) bool {
	return slices.ContainsFunc(m.releasers(past, e), e.ReleasedBy) || m.mutant == mutant.AnyRelease ||
		slices.ContainsFunc(run.Entries, func(e *ordering.Entry) bool { return e.Kind == ordering.LineDecision })
}
