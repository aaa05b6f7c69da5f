package room

import (
	"slices"

	"tertulia/ordering"
)

// adoptRemoved writes an empty entry if the graph has an entry of a removed device that nothing links to. This replica
// accepted that entry before it knew of the removal, and the other members accept it only through such a link (H6).
//
// An Admit by a removed device needs a link even if it is final, or the admitted device links to it. A member that lacks the
// Admit takes neither entries nor, if that device leads, the final order from that device.
func (f *finality) adoptRemoved() {
	isFetching := len(f.exchange.fetch.active) > 0 // the fetch may bring another member's link
	if f.removedAdopted || isFetching || f.cfg.mutantOffersRemoved() {
		return
	}
	f.removedAdopted = true
	isOfRemoved := func(head ordering.Ref) bool {
		isFinal := head.Seq <= f.list.Emitted()[head.Origin] // the final order names it, which is as good as a link
		if isFinal || f.graph.IsMember(head.Origin.Device) {
			return false
		}
		_, removed := f.graph.Removal(head.Origin.Device)
		return removed
	}
	if slices.ContainsFunc(f.graph.Next(f.cfg.Self).Deps, isOfRemoved) || f.graph.HasUnlinkedAdmit(f.cfg.Self) {
		f.writeEmpty()
	}
}
