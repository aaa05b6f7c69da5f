package replica

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// A member can admit a newcomer and be removed before anybody else has learnt of the newcomer. The other members then
// never accept the Admit (H6), because a removed device could otherwise go on admitting devices. A member answers such
// a newcomer's introduction with the removal, so that the newcomer can tell its user to ask for a new invite.
//
// A member that learns of the newcomer first has accepted the Admit. It stops serving the newcomer once it learns of the
// removal, and answers in the same way. So does a member that has admitted a newcomer by the removed member's invite.
//
// The same happens if an administrator approves a newcomer while another one withdraws that administrator's rights.
//
// A newcomer at another home never meets those members, because they do not search for it. The removed device therefore
// pushes its own removal to the newcomer.

// rejection records that a member has answered this device's introduction with the removal or demotion of an admitter.
// It is stored, because that member may be off for weeks.
type rejection struct {
	member   ordering.DeviceKey
	admitter ordering.DeviceKey // the removed or demoted device
	cause    ordering.EntryID   // the removal or demotion
}

// reject pushes to a peer the removal or demotion of the author of an admission, if that is the reason why the admitted
// device is not accepted. The admitted device is the peer, or a device through which the peer came in.
func (s *strangers) reject(peer, admitted ordering.DeviceKey, admission voucher) {
	if s.state.broken || s.state.meta.State != string(chat.Joined) {
		return
	}
	g := s.state.core.Graph()
	if admitter, isUninvited := g.GuestsOfRemoved()[peer]; isUninvited && admitted == peer {
		removal, _ := g.LastRemoval(admitter)
		s.pushRemoval(removal, peer)
		return
	}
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

// isStrandedGuest reports whether this device has admitted d after its own removal, which is not in the graph, and no member
// from before that removal is known to have the Admit.
func (s *strangers) isStrandedGuest(d ordering.DeviceKey) bool {
	g, self := s.state.core.Graph(), s.state.device
	if s.state.removal == (ordering.Ref{}) || g.HoldsRef(s.state.removal) {
		return false
	}
	cameLater := func(d ordering.DeviceKey) bool {
		sinceMS, _ := g.MemberSince(d)
		return sinceMS >= s.removedAtMS
	}
	if !g.IsMember(d) || !cameLater(d) {
		return false
	}
	admit := g.NewestAdmission(d)
	knowsGuest := func(m dag.Member) bool {
		return m.Device != self && !cameLater(m.Device) && s.state.core.Holds(m.Device, admit.EntryID)
	}
	return admit.Origin.Device == self && !slices.ContainsFunc(g.Members(), knowsGuest)
}

// rejectReturn is like reject, for the verified run v from a device that has left and shares the room only because it has a seat.
func (s *strangers) rejectReturn(peer ordering.DeviceKey, v ordering.Verified) {
	g := s.state.core.Graph()
	admitted, admits := v.Run().First().Includes()
	_, hasLeft := g.Departure(peer)
	if admits && hasLeft && !g.Keeps(peer) {
		s.reject(peer, admitted, voucherOf(v))
	}
}

// takesForMember reports whether the peer d shares the room, and does so not only for the seat of a device that has left.
func (s *strangers) takesForMember(d ordering.DeviceKey) bool {
	peer, shares := s.Host.Connections.Sharing(s.ID)[d]
	admit := s.state.core.Graph().NewestAdmission(s.Host.Device)
	lacksReturn := s.shownReturn[d] == peer.Session && !s.state.core.Holds(d, admit.EntryID)
	return shares && !lacksReturn
}

// isAdmitted reports whether d is a member that needs no new invite.
func isAdmitted(g *dag.Graph, d ordering.DeviceKey) bool {
	if !g.IsMember(d) {
		return false
	}
	_, isUninvited := g.GuestsOfRemoved()[d]
	return !isUninvited
}

// noteRejection records a rejection if the verified run v, which a member has pushed, removes or demotes one of the
// devices through which this device was admitted. It reports whether v must stay out of the graph. If the admitter pushed v,
// the rejection would end with the admitter's departure from the graph. Where the Admit needed an administrator,
// v would end this device's membership there, and the user could not write until the next admission.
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
	g := s.state.core.Graph()
	if !g.CameThrough(admitter, g.Admissions(s.Host.Device, maxIntroduction)) {
		return false
	}
	_, isUnaware := s.Host.Connections.Unaware(s.ID)[from]
	_, shares := s.Host.Connections.Sharing(s.ID)[from]
	isStranded := from == admitter && !demotes && s.isAdmittedAfter(e)
	sharesWithoutAccepting := shares && !s.takesForMember(from)
	isRejected := isStranded || isUnaware || sharesWithoutAccepting
	if isRejected {
		s.setRejection(rejection{member: from, admitter: admitter, cause: e.ID()})
	}
	// The administrator has removed the person, and did not know of this device.
	removesOwner := !demotes && s.People.Linked.Has(admitter) && !s.People.Linked.Has(e.Origin.Device)
	if isRejected && removesOwner {
		return s.learnRemoval(v)
	}
	voidsAdmit := demotes || g.HasRule(ordering.Ask)
	return isStranded || voidsAdmit && isRejected
}

// isAdmittedAfter reports whether the device that the entry removal removes has admitted this device later, by the wall clocks.
func (s *strangers) isAdmittedAfter(removal *ordering.Entry) bool {
	g, self := s.state.core.Graph(), s.state.device
	removed, _ := removal.Excludes()
	sinceMS, _ := g.MemberSince(self)
	return g.NewestAdmission(self).Origin.Device == removed && sinceMS >= removal.WallMS && !g.HoldsRef(removal.Ref())
}

// removedAdmitter returns the removed or demoted device because of which the members reject this device, or the zero key.
// A rejection ends when a member that knows of its cause has accepted this device after all, when the rejecting member has gone
// from the room, or when this device is admitted again or leaves.
func (s *strangers) removedAdmitter() ordering.DeviceKey {
	r := s.rejection
	if r == (rejection{}) {
		return ordering.DeviceKey{}
	}
	g := s.state.core.Graph()
	hasGone := g.EverWent(r.member) && !g.IsMember(r.member)
	admit := g.NewestAdmission(s.Host.Device).EntryID
	hasAccepted := func(m dag.Member) bool {
		isOther := m.Device != s.Host.Device && m.Device != r.admitter
		holdsBoth := s.state.core.Holds(m.Device, r.cause) && s.state.core.Holds(m.Device, admit)
		mayHaveLostAdmit := m.Device == r.member && countChains(g)[m.Device] > 1
		isStray := slices.Contains(g.Strays(), m.Device) // a stray may be rejected too
		return isOther && holdsBoth && !mayHaveLostAdmit && !isStray
	}
	isAccepted := r.member != r.admitter && s.takesForMember(r.member) || slices.ContainsFunc(g.Members(), hasAccepted)
	isOutside := s.state.meta.State != string(chat.Joined) && !s.state.asking()
	if isAccepted || hasGone || isOutside {
		s.setRejection(rejection{})
	}
	return s.rejection.admitter
}

// countChains returns how many chains each device has written. A restored device has several.
func countChains(g *dag.Graph) map[ordering.DeviceKey]int {
	chains := make(map[ordering.DeviceKey]int)
	for origin := range g.Have() {
		chains[origin.Device]++
	}
	return chains
}

func (s *strangers) rejectionSetting() string { return host.SettingRejection + s.ID.String() }

// setRejection stores r, which is zero if the members accept this device.
func (s *strangers) setRejection(r rejection) {
	if r == s.rejection {
		return
	}
	s.rejection = r
	var stored ordering.Encoder // stays nil for the zero value, which deletes the setting
	if r != (rejection{}) {
		stored.Raw(r.member[:])
		stored.Raw(r.admitter[:])
		stored.ID(r.cause)
	}
	if err := s.Host.Store.Put(context.WithoutCancel(s.state.ctx), s.rejectionSetting(), stored.B); err != nil {
		s.Log.Warn("could not store whether the members accept this device", "err", err)
	}
}

// loadRejection reads what setRejection stored.
func (s *strangers) loadRejection(ctx context.Context) error {
	stored, err := s.Host.Store.Get(ctx, s.rejectionSetting())
	const keySize = len(ordering.DeviceKey{})
	if len(stored) > 2*keySize {
		cause := ordering.Decoder{B: stored[2*keySize:]}
		s.rejection = rejection{
			member:   ordering.DeviceKey(stored),
			admitter: ordering.DeviceKey(stored[keySize:]),
			cause:    cause.ID(),
		}
	}
	return err
}
