package replica

import (
	"slices"

	"tertulia/chat"
	"tertulia/ordering"
)

// A member can admit a newcomer and be removed before anybody else has learnt of the newcomer. The other members then
// never accept the Admit (H6), because a removed device could otherwise go on admitting devices. A member answers such
// a newcomer's introduction with the removal, so that the newcomer can tell its user to ask for a new invite.

// rejection records that a member has answered this device's introduction with the removal of an admitter.
type rejection struct {
	session  uint64             // the member's connection
	admitter ordering.DeviceKey // the removed device
}

// reject pushes to a peer the removal of the author of an admission, if that removal is the reason why the admitted
// device is not accepted. The admitted device is the peer, or a device through which the peer came in.
func (s *strangers) reject(peer, admitted ordering.DeviceKey, admission voucher) {
	if s.state.broken || s.state.meta.State != string(chat.Joined) {
		return
	}
	g := s.state.core.Graph()
	if g.Keeps(admitted) || g.HoldsRef(admission.at) || s.HasVoucher(admission.by) {
		return
	}
	if removal, removed := g.Removal(admission.by); removed {
		s.pushRemoval(removal, peer)
	}
}

// noteRejection records a rejection if the verified run v, which a member has pushed, removes one of the devices
// through which this device was admitted.
func (s *strangers) noteRejection(from ordering.DeviceKey, v ordering.Verified) {
	e := v.Run().First()
	gone, removes := e.Excludes()
	if !removes || !s.mayRemove(e) {
		return
	}
	admissions := s.state.core.Graph().Admissions(s.Host.Device, maxIntroduction)
	isByGone := func(admit ordering.Ref) bool { return admit.Origin.Device == gone }
	if slices.ContainsFunc(admissions, isByGone) {
		s.rejections[from] = rejection{session: s.Host.Connections.SessionOf(from), admitter: gone}
	}
}

// removedAdmitter returns the removed device because of which a connected member rejects this device, or the zero key.
// A rejection ends with its connection, when the member shares the room after all, or when it has gone from the room itself.
func (s *strangers) removedAdmitter() (admitter ordering.DeviceKey) {
	if len(s.rejections) == 0 {
		return admitter
	}
	unaware := s.Host.Connections.Unaware(s.ID)
	g := s.state.core.Graph()
	for member, r := range s.rejections {
		hasGone := g.EverWent(member) && !g.IsMember(member)
		if peer, ok := unaware[member]; ok && peer.Session == r.session && !hasGone {
			admitter = r.admitter
		} else {
			delete(s.rejections, member)
		}
	}
	return admitter
}
