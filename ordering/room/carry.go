package room

import (
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/linear"
)

// This file passes finality on from member to member while no leader connects them (P15). A seat holder signs the state
// of its final list. A member without a seat stores that attestation, and forwards it to members that have less.

const (
	attestInterval      = time.Second // the minimum interval between attestations to one member
	largeAttestInterval = time.Minute // the same in a large room

	// snapshotDelay is how long a member waits for records before it uses an attested snapshot. Installing a snapshot
	// costs more, and a seat holder may be sending the records (P5).
	snapshotDelay = feedRetry + 500*time.Millisecond
)

// proof is an attestation with its snapshot decoded.
type proof struct {
	*ordering.Attestation
	snapshot control.Snapshot
	state    linear.State
	offerAt  time.Time // when to offer the snapshot to the control log; zero once that is done
}

// carry stores an attestation, unless it has no snapshot or proves nothing new. The signer's seat is checked only before
// the attestation makes entries final. A member with an older log may still trust a signer that has given up its seat.
func (as *attestations) carry(a *ordering.Attestation) {
	snapshot, err := control.AttestedSnapshot(a.Snapshot)
	if err != nil {
		return
	}
	state, err := linear.ParseState(snapshot.State)
	if err != nil || state.Index != a.FinalIndex {
		return
	}
	// The new leader's attestation can overtake the record that ends the seat of a replica which is stopping.
	mayBeOutdated := as.hasUnseatedSigner() || as.signedToStop
	renews := a.FinalIndex == as.provenIndex() && mayBeOutdated && as.trusts(a)
	if a.FinalIndex <= as.provenIndex() && !renews {
		return
	}
	as.log.Learn(a.From, a.Seat)
	offerAt := as.now.Add(snapshotDelay + as.replyLag)
	if as.awaited != nil {
		offerAt = earliest(offerAt, as.awaited.offerAt) // a repeated attestation must not prolong the wait
	}
	as.awaited = &proof{Attestation: a, snapshot: snapshot, state: state, offerAt: offerAt}
	as.changed = true
	as.confirmAwaited()
}

// confirmAwaited makes the awaited attestation the proven one, once the final list has reached it. It drops an attestation
// of another order, such as one that a recovery has replaced.
func (as *attestations) confirmAwaited() {
	p := as.awaited
	if p == nil || p.FinalIndex > as.list.Index() {
		return
	}
	as.awaited = nil
	if hash, kept := as.list.HashAt(p.FinalIndex); kept && hash == p.state.OrderHash {
		as.proven = p
	}
}

// provenIndex returns the final index of the stored attestation, or 0.
func (as *attestations) provenIndex() uint64 {
	if as.proven == nil {
		return 0
	}
	return as.proven.FinalIndex
}

// provableIndex returns the highest final index that this replica can prove to others.
func (as *attestations) provableIndex() uint64 {
	if as.status.Conf.Seats(as.cfg.Self) {
		return as.list.Index()
	}
	return as.provenIndex()
}

// provableToPeers is like provableIndex, but counts only up to the list of a peer that would ignore the proof.
func (as *attestations) provableToPeers() uint64 {
	index := as.provableIndex()
	for _, v := range as.peers.instances() {
		if s := as.peers.statusOf(v); s != nil && as.carriesOnlyDistrusted(v) {
			index = min(index, s.FinalIndex)
		}
	}
	return index
}

// hasUnseatedSigner reports whether the signer of the stored attestation has lost its seat. A member that has the record
// of that change does not trust the attestation.
func (as *attestations) hasUnseatedSigner() bool {
	return as.proven != nil && !as.log.MayHaveSeat(as.proven.From.Device)
}

// isOwed reports whether this member cannot prove all of its final list, and a connected replica is about to attest it.
func (as *attestations) isOwed() bool {
	leader := as.peers.leader()
	status := as.peers.statusOf(leader)
	leaderAttests := status != nil && status.Carries && as.peers.reachable(leader)
	needsRenewal := as.signedToStop && as.hasUnseatedSigner()
	lacksProof := as.provableIndex() < as.list.Index() || needsRenewal
	mayArrive := leaderAttests || as.peerProvesMore()
	return mayArrive && lacksProof && as.graph.IsMember(as.cfg.Self.Device)
}

// peerProvesMore reports whether a connected member can prove more of the final list than this replica.
func (as *attestations) peerProvesMore() bool {
	return slices.ContainsFunc(as.peers.instances(), func(v ordering.Origin) bool {
		s := as.peers.statusOf(v)
		isUsable := s != nil && as.graph.IsMember(v.Device) && as.peers.reachable(v)
		return isUsable && s.Attested > as.provableIndex()
	})
}

// offerAwaited passes the awaited snapshot to the control log when that is due, and a peer can supply its final list.
// After a split, the snapshot may be of the other side. It could not be installed, and would block the recovery (P11).
func (as *attestations) offerAwaited() {
	isPending := as.awaited != nil || as.log.Held() != nil
	if isPending && as.isSplit() {
		as.awaited = nil
		as.log.DropAttested()
	}
	p := as.awaited
	if p == nil || p.offerAt.IsZero() || !as.trusts(p.Attestation) {
		return
	}
	if as.now.Before(p.offerAt) && as.mayGetRecords() {
		return
	}
	hasList := func(v ordering.Origin) bool {
		s := as.peers.statusOf(v)
		return s != nil && s.FinalIndex >= p.FinalIndex
	}
	if slices.ContainsFunc(as.peers.instances(), hasList) {
		p.offerAt = time.Time{}
		as.log.HoldAttested(p.From.Device, p.Snapshot)
	}
}

// mayGetRecords reports whether a peer may send committed records to this replica (P5). A leader may, and a majority may
// elect one. The other seat holders serve only the members without a seat.
func (as *attestations) mayGetRecords() bool {
	hasSeat := func(p *peer) bool { return as.peers.hasSeat(p.device) }
	isServed := !as.status.Conf.Seats(as.cfg.Self) && slices.ContainsFunc(as.peers.all(), hasSeat)
	knowsLeader := func(v ordering.Origin) bool {
		s := as.peers.statusOf(v)
		return s != nil && s.Leader != ordering.Origin{}
	}
	return isServed || len(as.lostVoters()) == 0 || slices.ContainsFunc(as.peers.instances(), knowsLeader)
}

// deadline returns when an attestation is next due to be sent or offered, or zero.
func (as *attestations) deadline() time.Time {
	if p := as.awaited; p != nil && p.offerAt.After(as.now) {
		return earliest(as.due, p.offerAt)
	}
	return as.due
}

// finalizeAttested makes the entries final that the awaited attestation covers, if they became final in the open Lamport
// epoch. No record names such entries, so the control log cannot supply them.
func (f *finality) finalizeAttested() {
	as := f.attestations
	if p := as.awaited; p != nil && f.isInOpenEpoch(p) {
		f.acceptNamed(p.state.Emitted)
		isMissing := func(r ordering.Ref) bool { return !f.graph.HoldsRef(r) }
		if !slices.ContainsFunc(p.state.Emitted, isMissing) {
			f.emitted(f.list.Finalize(f.holdback.Cut(p.state.Emitted)))
		}
	}
	as.confirmAwaited()
}

// isInOpenEpoch reports whether p is by a seat holder, and attests more final entries of the open Lamport epoch.
func (l *ledger) isInOpenEpoch(p *proof) bool {
	hasMore := p.state.Epoch.N == l.list.Epoch().N && p.FinalIndex > l.list.Index()
	isTrusted := l.trusts(p.Attestation) && l.log.Includes(p.snapshot)
	return hasMore && l.isLamport() && isTrusted
}

// trusts reports whether an attestation may make entries final here. One by an earlier instance of this device may not,
// because a device starts over when the members have rejected its order (P14).
func (l *ledger) trusts(a *ordering.Attestation) bool {
	isOfEarlierInstance := a.From.Device == l.cfg.Self.Device && a.From != l.cfg.Self
	return l.log.MayHaveSeat(a.From.Device) && !isOfEarlierInstance
}

// passOn sends an attestation to each member that needs one, when that is due.
func (as *attestations) passOn() {
	if as.frozen() || as.peers.awaitsSuccessor() {
		return
	}
	var best *ordering.Attestation // signed at most once, and only if it is needed
	for _, p := range as.peers.all() {
		p.hadSeat = p.hadSeat || as.peers.hasSeat(p.device)
		if !as.needsAttestation(p) {
			continue
		}
		if due := as.attestationDue(p); as.now.Before(due) {
			as.due = earliest(as.due, due)
			continue
		}
		if best == nil {
			best = as.best()
		}
		if len(best.Snapshot) == 0 {
			break // the list has yet to apply a change of seats (P13)
		}
		p.attested = attested{at: as.now}
		if p.catchUpClock == 0 { // otherwise the peer may be unable to use the attestation yet
			p.attested.finalIndex = best.FinalIndex
		}
		p.hadSeat = false
		p.shownRecovery = as.isOnOtherSide(as.peers.live[p.device])
		as.send(p.device, best)
	}
	// A voter that stops may hand over its seat, and then cannot sign any more.
	if as.peers.own.Draining && as.provableIndex() > as.provenIndex() && !as.graph.IsMailbox(as.cfg.Self.Device) {
		as.carry(as.sign())
		as.signedToStop = true
	}
}

// best returns the attestation of provableIndex, which must not be 0.
func (as *attestations) best() *ordering.Attestation {
	if as.status.Conf.Seats(as.cfg.Self) {
		return as.sign()
	}
	return as.proven.Attestation
}

// needsAttestation reports whether this replica can prove more than p, and should do so. The leader serves the members
// without a seat. Every other replica serves those that do not hear a leader. A member on the other side of a split
// can only learn of a recovery from it.
func (as *attestations) needsAttestation(p *peer) bool {
	instance := as.peers.live[p.device]
	k := as.peers.known[instance]
	acceptsAttestations := k != nil && k.status != nil && k.status.Carries
	if !acceptsAttestations {
		return false
	}
	if as.isOnOtherSide(instance) {
		return as.mustShowRecovery(p)
	}
	leader := as.peers.leader()
	has := k.status.Attested
	// A status that arrives well after the last attestation, and does not confirm it, shows that it was lost.
	if k.at.Before(p.attested.at.Add(feedRetry + p.replyLag())) {
		has = max(has, p.attested.finalIndex)
	}
	// What a seat holder can prove rests on its own signature, which others stop trusting once it has lost the seat.
	if p.hadSeat && leader == as.cfg.Self {
		has = 0
	}
	isReady := p.handshakeDone && (p.catchUpClock == 0 || as.attestsOnMeeting(p))
	isEntitled := as.graph.IsMember(p.device) || as.hasJustLeft(p)
	if has >= as.provableIndex() || !isReady || !isEntitled {
		return false
	}
	if leader == as.cfg.Self {
		return !as.peers.hasSeat(p.device)
	}
	if as.carriesOnlyDistrusted(instance) {
		return false
	}
	return leader.Device != p.device && !p.reaches[leader.Device]
}

// mustShowRecovery reports whether p, which is on the other side of a split, has yet to get the attestation that proves a
// recovery (P11). A seat holder has that proof in its status.
func (as *attestations) mustShowRecovery(p *peer) bool {
	carriesProof := as.proven != nil && as.log.HasRecovery() && !as.status.Conf.Seats(as.cfg.Self)
	isReadyMember := p.handshakeDone && as.graph.IsMember(p.device)
	return carriesProof && isReadyMember && !p.shownRecovery
}

// carriesOnlyDistrusted reports whether this replica's proof is signed by an earlier instance of v's device. v would ignore
// that proof; see [ledger.trusts].
func (as *attestations) carriesOnlyDistrusted(v ordering.Origin) bool {
	if as.status.Conf.Seats(as.cfg.Self) || as.proven == nil {
		return false
	}
	signer := as.proven.From
	return signer.Device == v.Device && signer != v
}

// attestationDue returns the earliest time at which p gets its next attestation.
func (as *attestations) attestationDue(p *peer) time.Time {
	givesUpSeat := p.hadSeat && !as.peers.hasSeat(p.device) // usually because it is about to stop
	endsSoon := as.peers.own.Draining || p.health.Draining || givesUpSeat || as.hasJustLeft(p)
	if endsSoon || as.attestsOnMeeting(p) {
		return as.now
	}
	interval := attestInterval
	if as.isLarge() {
		interval = largeAttestInterval
	}
	// On a new connection, the peer first reports whether it hears a leader.
	return latest(p.since.Add(attestInterval), p.attested.at.Add(interval))
}

// attestsOnMeeting reports whether p gets an attestation without delay, because it has just connected. The proof then
// arrives with the entries that p has missed, even if the connection ends soon. A long catch-up comes first, since the
// attestation would make p install a snapshot.
func (as *attestations) attestsOnMeeting(p *peer) bool {
	isFirst := p.attested.at.IsZero() && as.now.Sub(p.since) < attestInterval+p.replyLag()
	isFarBehind := p.catchUpClock > p.ahead+longHistory
	return isFirst && !isFarBehind && !as.isLarge()
}

// hasJustLeft reports whether p has left the room, and has no seat, so that it is about to be disconnected. It needs a
// proof of its list if it joins again through a member that has less.
func (as *attestations) hasJustLeft(p *peer) bool {
	_, hasLeft := as.graph.Departure(p.device)
	return hasLeft && !as.peers.hasSeat(p.device)
}

// ignoresAcks reports whether this device has left and has no seat. It gets no more records, so it might never be able to
// prove what Acks would make final. Only attestations then extend its list.
func (l *ledger) ignoresAcks() bool {
	_, hasLeft := l.graph.Departure(l.cfg.Self.Device)
	hasSeat := l.status.Conf.Seats(l.cfg.Self)
	return !hasSeat && hasLeft
}

// forgetAcksOnMeeting drops all Acks if the device that has just connected is in the view, unless this replica has a seat.
// Acks from separate meetings could make entries final here that are final at no seat holder, so that nobody could prove
// them to the other members. The members that are still connected repeat their Acks on request.
func (l *ledger) forgetAcksOnMeeting(d ordering.DeviceKey) {
	if l.isInView(d) && !l.status.Conf.Seats(l.cfg.Self) {
		l.holdback.ForgetAcks()
	}
}
