package room

import (
	"slices"

	"tertulia/ordering"
)

// adoptRemoved writes an empty entry if the graph has an entry of a former member that nothing links to. This replica
// accepted that entry before it knew of the removal or the Leave, and the other members accept it only through such a link (H6).
//
// A final entry needs a link too, because the other members may never take this replica's order (P11). An Admit by a removed
// device needs one even if the admitted device links to it. A member that lacks the Admit takes no entries from that device.
func (f *finality) adoptRemoved() {
	isFetching := len(f.exchange.fetch.active) > 0 // the fetch may bring another member's link
	if f.removedAdopted || isFetching || f.cfg.mutantOffersRemoved() {
		return
	}
	f.removedAdopted = true
	if slices.ContainsFunc(f.graph.Next(f.cfg.Self).Deps, f.needsLink) || f.graph.HasUnlinkedAdmit(f.cfg.Self) {
		f.writeEmpty()
	}
}

// needsLink reports whether other members may refuse a head of the graph because its author is no longer a member.
// A Leave depends on all that its own instance wrote, but not on the entries that a restored device has lost.
func (f *finality) needsLink(head ordering.Ref) bool {
	author := head.Origin.Device
	if f.graph.IsMember(author) {
		return false
	}
	_, removed := f.graph.Removal(author)
	isOtherInstance := func(o ordering.Origin) bool { return o.Device == author && o != head.Origin }
	wasRestored := slices.ContainsFunc(f.graph.Have().Origins(), isOtherInstance)
	return removed || wasRestored
}
