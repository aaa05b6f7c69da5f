package room

import (
	"slices"
	"time"

	"tertulia/ordering"
)

// attestations carries finality through replicas that have no seat: mailboxes (M14) in this file, and members (P15) in
// carry.go. Such a replica is not trusted with the order, so it only stores and forwards what others have signed. To its
// receiver, an attestation is a snapshot and an Ack that arrive late, and safety does not depend on when messages arrive.
type attestations struct {
	*ledger
	kept    []*ordering.Attestation     // on a mailbox: the newest attestation from each signer
	unsaved map[ordering.DeviceKey]bool // signers whose attestation is not yet on disk
	due     time.Time                   // when this replica has to attest again; zero means never

	// On a member:
	proven  *proof // the furthest attestation that the final list has reached, or nil
	awaited *proof // the last attestation that was ahead of the final list, or nil
	changed bool   // proven or awaited is not yet on disk

	signedToStop bool // this replica is about to stop, and has stored an attestation of its own
}

// attested is the last attestation that this replica sent to a peer.
type attested struct {
	at         time.Time
	finalIndex uint64
}

// forwarded records the attestations that a mailbox last forwarded to a member, and the member's status at
// the time.
type forwarded struct {
	list   []*ordering.Attestation
	status *ordering.ReplicaStatus
	at     time.Time
}

// loadAttestations reads what save wrote. It skips damaged data, because signers attest again when they next connect.
func loadAttestations(l *ledger, saved []byte) *attestations {
	as := &attestations{ledger: l, unsaved: make(map[ordering.DeviceKey]bool)}
	for d := (ordering.Decoder{B: saved}); len(d.B) > 0 && d.Err == nil; {
		s, _ := ordering.DecodeSignal(d.Bytes(ordering.MaxSignal))
		a, ok := s.(*ordering.Attestation)
		switch {
		case !ok:
		case l.graph.IsMailbox(l.cfg.Self.Device):
			as.kept = append(as.kept, a)
		default:
			as.carry(a)
		}
	}
	as.changed = false
	return as
}

// makeReady sends, saves and forwards the attestations that are due. Call it after the status messages have
// been added to the Ready.
func (as *attestations) makeReady() {
	if as.rolledBack {
		return
	}
	as.attest()
	as.passOn()
	as.save()
	as.forward()
}

// attest sends an attestation to each mailbox without a seat, after each status message and when the final
// list has grown. Growth is attested at most once a second, unless this replica is shutting down.
func (as *attestations) attest() {
	as.due = (time.Time{})
	if as.frozen() || !as.vouches(as.cfg.Self) {
		return
	}
	for _, b := range as.graph.Mailboxes() {
		p := as.peers.connected[b.Device]
		connected := p != nil && p.handshakeDone
		if !connected || b.Former || as.peers.hasSeat(b.Device) {
			continue
		}
		grown := p.attested.finalIndex != as.list.Index()
		next := p.attested.at.Add(StandingInterval)
		statusSentSince := p.attested.at.Before(p.lastSent.at)
		growthDue := grown && (as.peers.own.Draining || !as.now.Before(next))
		switch {
		case statusSentSince, growthDue:
			p.attested = attested{as.now, as.list.Index()}
			as.send(b.Device, as.sign())
		case grown:
			as.due = earliest(as.due, next)
		}
	}
}

// vouches reports whether v is an authority on what is final: a seat holder, or a member of a Lamport epoch's
// view.
func (as *attestations) vouches(v ordering.Origin) bool {
	return as.status.Conf.Seats(v) || as.isLamport() && slices.Contains(as.list.Epoch().View, v)
}

func (as *attestations) sign() *ordering.Attestation {
	a := &ordering.Attestation{From: as.cfg.Self, FinalIndex: as.list.Index(), Seat: as.log.Proof()}
	if snapshot := as.log.Attest(); len(snapshot) <= ordering.MaxAttestedSnapshot {
		a.Snapshot = snapshot
	}
	if ack, ok := as.holdback.Answer(); ok {
		a.Ack = &ack
	}
	a.Sign(as.cfg.Key, as.cfg.Room)
	return a
}

// handle takes an attestation that a connected device sent. A mailbox keeps those that come from their signers, and
// a member applies all. That includes its own, because a power cut can undo finality (P7).
//
// A former member may have got its seat after the end of the local log. Its attestation then counts only if a member
// passes it on (P15).
func (as *attestations) handle(sender ordering.DeviceKey, a *ordering.Attestation) error {
	signer := a.From.Device
	isFromMember := as.graph.IsMember(sender)
	switch {
	case as.peers.former(signer) && !as.peers.hasSeat(signer) && !isFromMember:
	case !a.Verify(as.cfg.Room):
		return ordering.Refuse(ordering.BadSignature, ordering.EntryID{})
	case !as.graph.IsMailbox(as.cfg.Self.Device):
		as.apply(a, sender)
	case sender == signer && as.peers.mayOrder(signer):
		as.keep(a)
	}
	return nil
}

// apply takes a verified attestation on a member. A mailbox that forwards one has no records to send, so the member
// does not wait for them.
func (as *attestations) apply(a *ordering.Attestation, sender ordering.DeviceKey) {
	isForwarded := sender != a.From.Device
	fromMailbox := isForwarded && as.graph.IsMailbox(sender)
	// A mailbox forwards the Ack to the seat holders too, but a member may not; see [ledger.forgetAcksOnMeeting].
	usesAck := !isForwarded || fromMailbox || as.status.Conf.Seats(as.cfg.Self)
	if a.Ack != nil && usesAck && !as.ignoresAcks() {
		as.holdback.Hear(a.From, *a.Ack)
	}
	as.log.Learn(a.From, a.Seat)
	as.carry(a)
	if fromMailbox && as.trusts(a) {
		as.log.HoldAttested(a.From.Device, a.Snapshot)
	}
}

// keep replaces the attestation of a signer. It also drops those of devices that have left the room.
func (as *attestations) keep(a *ordering.Attestation) {
	isNewer := func(old *ordering.Attestation) bool { return old.From == a.From && old.FinalIndex > a.FinalIndex }
	if slices.ContainsFunc(as.kept, isNewer) {
		return
	}
	as.kept = slices.DeleteFunc(as.kept, func(old *ordering.Attestation) bool {
		return old.From.Device == a.From.Device || !as.peers.mayOrder(old.From.Device)
	})
	as.kept = append(as.kept, a)
	as.unsaved[a.From.Device] = true
}

// save persists the attestations. A member does so at once. A mailbox gets one every second, so it waits until one of
// them could not be obtained again, because its signer has disconnected or this Core is about to end.
func (as *attestations) save() {
	due := as.changed || len(as.unsaved) > 0 && (as.peers.own.Draining || as.ready.Install != nil)
	for signer := range as.unsaved {
		due = due || as.peers.connected[signer] == nil
	}
	if !due {
		return
	}
	var e ordering.Encoder
	for _, a := range as.kept {
		e.Bytes(ordering.EncodeSignal(a))
	}
	for _, p := range []*proof{as.proven, as.awaited} {
		if p != nil {
			e.Bytes(ordering.EncodeSignal(p.Attestation))
		}
	}
	as.changed = false
	as.ready.Attestations = e.B
	clear(as.unsaved)
}

// forward sends attestations to each member that has fetched the entries but lags behind in the final list. It sends
// them again when that member has advanced, since installing a snapshot discards the Acks, and otherwise only rarely.
func (as *attestations) forward() {
	if len(as.kept) == 0 || as.cfg.mutantFinalsStayAtMailbox() {
		return
	}
	for _, p := range as.peers.all() {
		s := as.peers.statusOf(as.peers.live[p.device])
		hasEntries := p.handshakeDone && p.catchUpClock == 0
		lags := s != nil && s.FinalIndex < as.list.Index()
		if !hasEntries || !lags {
			continue
		}
		list, last := as.usefulTo(p, s), p.forwarded
		if len(list) == 0 || slices.Equal(list, last.list) && !as.mayRepeat(last, s) {
			continue
		}
		p.forwarded = forwarded{list, s, as.now}
		for _, a := range list {
			as.send(p.device, a)
		}
	}
}

func (as *attestations) mayRepeat(last forwarded, s *ordering.ReplicaStatus) bool {
	advanced := s.FinalIndex != last.status.FinalIndex || s.Commit != last.status.Commit || s.Clock != last.status.Clock
	return advanced || s != last.status && as.now.Sub(last.at) >= DigestInterval
}

// usefulTo returns the attestations of signers that neither this mailbox nor a member can reach, if one of them is
// ahead of the member. It leaves out those that are ahead of this mailbox, which could not supply their final list.
func (as *attestations) usefulTo(p *peer, s *ordering.ReplicaStatus) (list []*ordering.Attestation) {
	ahead := false
	for _, a := range as.kept {
		signer := a.From.Device
		unreachable := as.peers.connected[signer] == nil && !p.reaches[signer]
		if unreachable && as.vouches(a.From) && a.FinalIndex <= as.list.Index() {
			list = append(list, a)
			ahead = ahead || a.FinalIndex > s.FinalIndex
		}
	}
	if !ahead {
		return nil
	}
	return list
}
