package replica

import (
	"slices"

	"tertulia/ordering"
)

// A stray is a member whose admission raced with a removal. A node that learns of the removal first accepts the Admit
// only once another member's entry depends on it, or the final order names it (H6). If the stray becomes the leader, that
// node follows no order any more. So an ordinary member that has accepted the Admit writes a key grant, which depends on
// it.

// mustConfirmStray reports whether this device is an ordinary member, and some stray has no key grant from such a member.
func (ks *keys) mustConfirmStray() bool {
	g := ks.state.core.Graph()
	if ks.straysConfirmed == g.MembersVersion() || !ks.hasFormerMember() {
		return false
	}
	strays := g.Strays()
	isOrdinary := func(d ordering.DeviceKey) bool { return g.IsMember(d) && !slices.Contains(strays, d) }
	isUnconfirmed := func(stray ordering.DeviceKey) bool {
		confirms := func(grant KeyGrant) bool {
			return isOrdinary(grant.At.Origin.Device) && slices.Contains(grant.To, stray)
		}
		return g.IsMember(stray) && !slices.ContainsFunc(ks.Grants, confirms)
	}
	if isOrdinary(ks.state.device) && slices.ContainsFunc(strays, isUnconfirmed) {
		return true
	}
	ks.straysConfirmed = g.MembersVersion()
	return false
}
