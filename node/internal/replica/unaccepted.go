package replica

import (
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/ordering"
)

// A member can admit a newcomer and be removed before anybody else has learnt of the newcomer. The other members then
// never accept the Admit (H6), because a removed device could otherwise go on admitting devices. A member answers such
// a newcomer's introduction with the removal, so that the newcomer can tell its user to ask for a new invite.
//
// The same happens if an administrator approves a newcomer while another one withdraws that administrator's rights.

// rejection records that a member has answered this device's introduction with the removal or demotion of an admitter.
type rejection struct {
	session  uint64             // the member's connection
	admitter ordering.DeviceKey // the removed or demoted device
}

// reject pushes to a peer the removal or demotion of the author of an admission, if that is the reason why the admitted
// device is not accepted. The admitted device is the peer, or a device through which the peer came in.
func (s *strangers) reject(peer, admitted ordering.DeviceKey, admission voucher) {
	if s.state.broken || s.state.meta.State != string(chat.Joined) {
		return
	}
	g := s.state.core.Graph()
	if g.Keeps(admitted) || s.HasVoucher(admission.by) {
		return
	}
	cause, hasCause := g.Removal(admission.by)
	if g.HoldsRef(admission.at) {
		cause, hasCause = g.Revocation(admission.at)
	}
	if hasCause {
		s.pushRemoval(cause, peer)
	}
}

// noteRejection records a rejection if the verified run v, which a member has pushed, removes or demotes one of the
// devices through which this device was admitted. It reports whether v must stay out of the graph. A demotion would end
// this device's membership there, and the user could not write until the next admission.
func (s *strangers) noteRejection(from ordering.DeviceKey, v ordering.Verified) (keepOut bool) {
	e := v.Run().First()
	admitter, revokes := e.Excludes()
	decision, _ := entrytext.DecisionIn(e)
	demotes := decision.Deed == ordering.Withdraw
	if demotes {
		admitter, revokes = decision.Device, true
	}
	if !revokes || !s.mayRemove(e) {
		return false
	}
	admissions := s.state.core.Graph().Admissions(s.Host.Device, maxIntroduction)
	isByAdmitter := func(admit ordering.Ref) bool { return admit.Origin.Device == admitter }
	if !slices.ContainsFunc(admissions, isByAdmitter) {
		return false
	}
	s.rejections[from] = rejection{session: s.Host.Connections.SessionOf(from), admitter: admitter}
	_, isRejected := s.Host.Connections.Unaware(s.ID)[from]
	return demotes && isRejected
}

// removedAdmitter returns the removed or demoted device because of which a connected member rejects this device, or the zero key.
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
