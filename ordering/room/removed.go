package room

import (
	"slices"

	"tertulia/ordering"
)

// adoptRemoved writes an empty entry if the graph has an entry of a removed device that nothing links to. This replica
// accepted that entry before it knew of the removal, and the other members accept it only through such a link (H6). A link by a
// device that the removed one has admitted does not suffice, because the other members may not know that device.
func (f *finality) adoptRemoved() {
	isFetching := len(f.exchange.fetch.active) > 0 // the fetch may bring another member's link
	if f.removedAdopted || isFetching || f.cfg.mutantOffersRemoved() {
		return
	}
	f.removedAdopted = true
	isOfRemoved := func(at ordering.Ref) bool {
		isFinal := at.Seq <= f.list.Emitted()[at.Origin] // the final order names it, which is as good as a link
		if isFinal || f.graph.IsMember(at.Origin.Device) {
			return false
		}
		_, removed := f.graph.Removal(at.Origin.Device)
		return removed
	}
	unlinked := slices.Concat(f.graph.Next(f.cfg.Self).Deps, f.graph.UnlinkedAdmits(f.cfg.Self))
	if slices.ContainsFunc(unlinked, isOfRemoved) {
		f.writeEmpty()
	}
}
