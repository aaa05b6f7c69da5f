package room

import (
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/lamport"
)

// This file drives Lamport epochs, in which an entry is final once all members of the view have acknowledged
// it. The transition between epochs is in viewchange.go.

// openEpoch switches the hold-back queue to the list's current epoch and resets the view change state.
func (f *finality) openEpoch(seal *lamport.Seal) {
	e := f.list.Epoch()
	view := e.View
	if e.Mode != ordering.Lamport {
		view = nil
	}
	f.holdback.Open(e.N, view, seal, f.now)
	f.exchange.unspread.noteEpoch()
	f.leader.change = nil
	f.leader.reportedLate = nil
	f.leader.mustEndEpoch = false
}

// closeEpoch finalizes the view members' entries up to e.Cut (L9, step 5). It returns false if some of them
// must be fetched first.
func (f *finality) closeEpoch(e *ordering.Epoch) bool {
	if !f.isLamport() || e.Base != f.list.Epoch().N {
		return true
	}
	if !f.cfg.mutantParkCut() { // the cut may include parked entries of a removed member (H6)
		f.acceptNamed(e.Cut)
	}
	for _, r := range e.Cut {
		if r.Seq > 0 && !f.graph.HoldsRef(r) {
			f.exchange.seekTip(r.Origin, ordering.TipOf(r.Seq, r.Hash))
			f.exchange.scheduleFetch()
			return false
		}
	}
	f.emitted(f.list.Finalize(f.holdback.Cut(e.Cut)))
	return true
}

// acceptNamed accepts the parked runs needed for refs, even if their authors were removed (H6).
func (f *finality) acceptNamed(refs []ordering.Ref) {
	named := f.graph.AcceptNamed(refs)
	f.exchange.accepted(named, false)
	f.add(named)
}

// acceptSealed accepts the parked runs up to a cut that is not proposed yet. The cut may include a removed
// member's entries that a voter accepted before it saw the removal, and a majority must store the whole cut
// (L9).
func (f *finality) acceptSealed(cut []ordering.Tip) {
	for i, t := range cut {
		if r, parked := f.graph.ResolveParked(f.list.Epoch().View[i], t); parked && !f.cfg.mutantParkSealed() {
			f.acceptNamed([]ordering.Ref{r})
		}
	}
}

// needsSeal reports whether voter d's seal should count in a view change. A former member's seal could
// include entries that nobody can fetch, so it counts only if the available members are not a majority (L9).
func (l *ledger) needsSeal(d ordering.DeviceKey) bool {
	present := func(v ordering.Origin) bool { return v == l.cfg.Self || l.peers.available(v) }
	return !l.peers.former(d) || !majority(l.status.Conf.Voters, present) || l.cfg.mutantFormerSeals()
}

// finalizeStable makes the entries final that the whole view has acknowledged (L6).
func (f *finality) finalizeStable() {
	stable := f.holdback.Stable(f.graph.Have())
	f.emitted(f.list.Finalize(stable))
	if len(stable) > 0 && f.peers.spreads() {
		f.exchange.unspread.acks = true
	}
}

// acknowledge sends peers an Ack for the entries on the local disk, if one is due (L3). A replica outside the
// view requests the view members' Acks instead (L12).
func (f *finality) acknowledge() {
	if f.rolledBack {
		return
	}
	f.askAfterHistory()
	a, ok := f.holdback.Ack(f.now)
	if !ok {
		return
	}
	if !f.holdback.Member() {
		for _, v := range f.holdback.WaitsFor() {
			if !f.peers.ahead(v.Device) && (!f.cfg.mutantSparesTheView() || !f.peers.eitherCatchingUp(v.Device)) {
				f.peers.signal(v.Device, &a)
			}
		}
		return
	}
	isThrifty := f.isLarge() && !f.cfg.mutantAcksEveryClock()
	if isThrifty && f.expectsAcks(&a) {
		a.Ask = false
	}
	if isThrifty && onlyRaisesClock(&a, &f.ackedAll) {
		f.holdback.Sent(0)
		return
	}
	a.Pledge = f.hardStateUpdate()
	f.holdback.Sent(f.graph.MemberCount() - 1)
	if f.holdback.Stalled(f.now) {
		f.repeatStalled(&a)
		return
	}
	// In a large room, only seat holders get an Ack without new entries. Observers re-request lost Acks.
	old := f.ackedAll
	all := !f.isLarge() || a.Epoch != old.Epoch || !slices.Equal(a.Have, old.Have)
	if all {
		f.ackedAll = a
	}
	for _, p := range f.peers.all() {
		needs := p.catchUpClock == 0 || f.isInView(p.device)
		getsBroadcast := all && needs && !f.getsAcksFromLeader(p)
		if getsBroadcast || f.peers.hasSeat(p.device) {
			f.peers.signal(p.device, &a)
		}
	}
	for _, v := range f.list.Epoch().View {
		if f.peers.connected[v.Device] == nil {
			f.peers.signal(v.Device, &a)
		}
	}
}

// repeatStalled sends an old Ack again to those who can end the wait: the leader, and the awaited members that are
// in its epoch. Any other link would return to the fast heartbeat rate for nothing.
func (f *finality) repeatStalled(a *ordering.Ack) {
	isInOtherEpoch := func(v ordering.Origin) bool {
		s := f.peers.statusOf(v)
		return s != nil && f.peers.connected[v.Device] != nil && s.Epoch != a.Epoch
	}
	awaited := slices.DeleteFunc(slices.Clone(f.holdback.WaitsFor()), isInOtherEpoch)
	for _, v := range awaited {
		f.peers.signal(v.Device, a)
	}
	if leader := f.peers.leader(); leader != (ordering.Origin{}) && !slices.Contains(awaited, leader) {
		f.peers.signal(leader.Device, a)
	}
}

// expectsAcks reports whether the other members are about to send their Acks unasked. That is so if a is our first Ack of
// an entry that has just arrived, and not our first Ack of the epoch.
func (f *finality) expectsAcks(a *ordering.Ack) bool {
	earlier := &f.ackedAll
	hasAcked := earlier.Epoch == a.Epoch && earlier.Have != nil
	isFresh := f.now.Sub(f.holdback.Since()) < spreadWait
	return hasAcked && isFresh && !slices.Equal(a.Have, earlier.Have)
}

// onlyRaisesClock reports whether an Ack adds nothing but a higher clock to an earlier one. Such an Ack makes nothing
// final, because the earlier clock already covers every acknowledged entry (L12).
func onlyRaisesClock(a, earlier *ordering.Ack) bool {
	hasSameEntries := a.Epoch == earlier.Epoch && slices.Equal(a.Have, earlier.Have)
	needsAction := a.Ask || a.Sealed || a.Late != 0
	return hasSameEntries && !needsAction && a.Clock > earlier.Clock
}

// longHistory is how far a peer's Lamport clock must be ahead of ours for catching up to count as a long
// download.
const longHistory = 64

// askAfterHistory requests a view member's Ack as soon as we have caught up with it after a long download
// (L12).
func (f *finality) askAfterHistory() {
	if !f.isLamport() || f.holdback.Member() || f.cfg.mutantAsksLate() {
		return
	}
	for _, v := range f.list.Epoch().View {
		if p := f.peers.connected[v.Device]; p != nil && p.farAhead && !f.peers.ahead(v.Device) {
			p.farAhead = false
			f.peers.signal(v.Device, new(f.holdback.Question()))
		}
	}
}

func (f *finality) handleAck(d ordering.DeviceKey, a *ordering.Ack) {
	if f.ignoresAcks() {
		return
	}
	e := f.list.Epoch()
	from := ordering.Origin{Device: d, Instance: a.Instance}
	f.mutateAckSender(&from, e.View)
	f.recordHardState(from, a.Pledge)
	f.hearBundle(d, a)
	if f.holdback.Hear(from, *a) {
		if mine, ok := f.holdback.Answer(); ok {
			mine.Pledge = f.hardStateUpdate()
			f.peers.signal(d, &mine)
		}
	}
	if a.Epoch != e.N {
		return
	}
	f.exchange.handleTips(d, e.View, a.Have)
	if a.Sealed && f.status.Leading && f.leader.change == nil {
		f.wake() // L9: a sealed epoch must end
	}
	if a.Late != 0 && f.status.Leading {
		f.leader.handleLateReport(from, a.Late)
	}
}

// handleViewChange handles the leader's view change requests and the voters' replies.
func (f *finality) handleViewChange(d ordering.DeviceKey, s ordering.Signal) {
	e := f.list.Epoch()
	ch := f.leader.change
	if !f.isLamport() {
		return
	}
	answersOurChange := func(epoch, term uint64) bool { return ch != nil && epoch == ch.Epoch && term == ch.Term }
	switch s := s.(type) {
	case *ordering.SealAsk:
		if s.Epoch == e.N && f.mayLead(d, s.Term) {
			have := f.seal().Have
			f.peers.signal(d, &ordering.SealOK{
				Instance: f.cfg.Self.Instance,
				Epoch:    e.N,
				Term:     s.Term,
				Have:     have,
				Pledge:   f.signedHardState(),
			})
		}
	case *ordering.SealOK:
		if answersOurChange(s.Epoch, s.Term) && f.needsSeal(d) {
			from := ordering.Origin{Device: d, Instance: s.Instance}
			f.recordHardState(from, s.Pledge)
			f.exchange.handleTips(d, e.View, s.Have)
			ch.SealedBy(from, s.Have, f.now)
		}
	case *ordering.CutWant:
		if s.Epoch == e.N && len(s.Cut) == len(e.View) && f.mayLead(d, s.Term) {
			f.exchange.handleTips(d, e.View, s.Cut)
			f.acceptSealed(s.Cut)
			f.peers.signal(d, &ordering.CutHave{
				Instance: f.cfg.Self.Instance,
				Epoch:    e.N,
				Term:     s.Term,
				Have:     f.holding(s.Cut),
				Pledge:   f.signedHardState(),
			})
		}
	case *ordering.CutHave:
		if answersOurChange(s.Epoch, s.Term) {
			from := ordering.Origin{Device: d, Instance: s.Instance}
			f.recordHardState(from, s.Pledge)
			ch.Holds(from, s.Have, f.now)
		}
	}
}

// mayLead reports whether to accept d as the leader of term (P9). A replica without a seat does not track the
// leader, so it accepts any seat holder.
func (l *ledger) mayLead(d ordering.DeviceKey, term uint64) bool {
	switch st := &l.status; {
	case l.cfg.mutantAnyoneLeads():
		return term >= st.Term
	case st.Conf.Seats(l.cfg.Self):
		return d == st.Leader.Device && term == st.Term
	}
	return l.log.MayHaveSeat(d) && term >= l.status.Term
}

// seal freezes the local Acks for the open epoch and adds the seal to the next commit (L9, step 1).
func (l *ledger) seal() *lamport.Seal {
	s := l.holdback.SealNow()
	if !l.cfg.mutantForgetSeal() {
		l.ready.Seal = s.Encode()
	}
	return s
}

// holding returns which part of a cut this replica has on disk.
func (l *ledger) holding(cut []ordering.Tip) []ordering.Tip {
	have := l.holdback.Tips(l.holdback.Durable())
	view := l.list.Epoch().View
	for i, t := range cut {
		if !l.graph.Forked(view[i]) && have[i].Seq != t.Seq {
			continue
		}
		if _, held := l.graph.Resolve(view[i], t); held {
			have[i] = t // will be persisted before the reply is sent
		} else if have[i].Seq >= t.Seq {
			have[i] = ordering.Tip{}
		}
	}
	return have
}

// adopt writes an empty entry that links to entries from outside the view, so that they can become final
// (L8). If the write fails, it is retried later.
func (f *finality) adopt() {
	due := f.adoptDue()
	if due.IsZero() || f.now.Before(due) {
		return
	}
	f.holdback.Adopted(f.now)
	f.writeEmpty()
}

// writeEmpty writes an entry whose only purpose is to link to the heads of the graph.
func (f *finality) writeEmpty() {
	if _, accepted, err := f.exchange.write(time.UnixMilli(0), Draft{Kind: ordering.KindNull}); err == nil {
		f.add(accepted)
	}
}

// adoptDue returns when adopt should next write, or zero. In a large room most authors are outside the view,
// so the leader skips the usual delay and sends its empty entry along with the entry that it forwards.
func (f *finality) adoptDue() time.Time {
	due := f.holdback.AdoptDue()
	if due.IsZero() {
		return due
	}
	switch {
	case !f.peers.reliesOnLeader():
		return due
	case f.peers.spreads():
		return f.holdback.AdoptedAt().Add(adoptPause)
	}
	return due.Add(followerAdoptDelay)
}

// lamportDeadline returns when acknowledge or adopt is next due.
func (f *finality) lamportDeadline() time.Time {
	if !f.graph.IsMember(f.cfg.Self.Device) {
		return f.holdback.AckDue()
	}
	return earliest(f.holdback.AckDue(), f.adoptDue())
}
