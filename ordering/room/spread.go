package room

import (
	"slices"
	"time"

	"tertulia/ordering"
)

// The leader of a large room passes runs and Acks on to the observers (docs/protocol/election.md#large-rooms). It first waits
// briefly for a run to become final. Each observer then gets the run and the proof of its place together, and handles
// both with one wake-up and one commit.

// Limits of spreading.
const (
	spreadWait   = 150 * time.Millisecond // the longest time for which the leader holds a run back
	maxInherited = 64                     // a new leader passes on the runs that are not final, unless they are more
)

// unspread is what the leader has yet to send to the observers.
type unspread struct {
	runs  []receivedRun
	since time.Time // when the first of runs was held back
	acks  bool      // Acks have made entries final since the last bundle

	// spansEpochs is set if an epoch has ended since the first run was held back. The run may then have become final
	// without a Batch.
	spansEpochs bool
}

// receivedRun is a run and the device that it came from.
type receivedRun struct {
	ordering.Run
	from ordering.DeviceKey
}

// hold adds a run.
func (u *unspread) hold(now time.Time, run receivedRun) {
	if len(u.runs) == 0 {
		u.since = now
	}
	u.runs = append(u.runs, run)
}

// noteEpoch records that a new epoch has opened.
func (u *unspread) noteEpoch() { u.spansEpochs = len(u.runs) > 0 }

// deadline returns when the runs must be sent, even if they are not final. It returns zero if there are none.
func (u *unspread) deadline() time.Time {
	if len(u.runs) == 0 {
		return time.Time{}
	}
	return u.since.Add(spreadWait)
}

// spreads reports whether this replica is the leader of a large room.
func (ps *peers) spreads() bool {
	spreader, exists := ps.forwarder()
	return exists && spreader == ps.cfg.Self.Device
}

// inheritUnspread makes a new leader pass on the runs that are not final. Nobody has done that while there was no leader.
func (f *finality) inheritUnspread() {
	if !f.peers.spreads() || f.queue.Len() > maxInherited || f.cfg.mutantSpreadsNothingOld() {
		return
	}
	for _, run := range f.queue.InMemory() {
		f.exchange.unspread.hold(f.now, receivedRun{Run: run, from: f.cfg.Self.Device})
	}
}

// spreadDue returns when spread must send the runs that were held back. It returns zero if there are none, or if the end
// of the settling decides.
func (f *finality) spreadDue() time.Time {
	if f.leader.isSettling() {
		return time.Time{}
	}
	return f.exchange.unspread.deadline()
}

// spread sends the observers what was held back, once every entry is final or the wait is over.
func (f *finality) spread() {
	held := f.exchange.unspread
	mayWait := f.holdback.Outstanding() > 0 && f.now.Before(held.deadline())
	isEmpty := len(held.runs) == 0 && !held.acks
	if isEmpty || mayWait || f.leader.isSettling() {
		return
	}
	f.exchange.unspread = unspread{}
	if f.rolledBack {
		return
	}
	bundle, isInView := f.holdback.Bundle()
	sendsBundle := held.acks && isInView && !f.cfg.mutantKeepsBundles()
	for _, p := range f.peers.all() {
		if f.peers.hasSeat(p.device) {
			continue
		}
		for _, run := range held.runs {
			hasBatch := !held.spansEpochs && f.wasFed(p, run.Run)
			if !hasBatch && f.exchange.lacks(p, run, true) {
				f.exchange.pushTo(p, run.Run)
			}
		}
		if sendsBundle && f.takesBundles(p) {
			f.peers.signal(p.device, &bundle)
		}
	}
}

// wasFed reports whether p has been sent the Batch that contains run (P5).
func (f *finality) wasFed(p *peer, run ordering.Run) bool {
	isFinal := f.list.Emitted()[run.Origin()] >= run.Last().Seq
	if !isFinal || f.isLamport() {
		return false
	}
	k := f.peers.known[f.peers.live[p.device]]
	if k == nil || k.installs {
		return false
	}
	return k.fed >= f.status.Commit
}

// isInView reports whether an instance of a device is in the view of the open epoch.
func (l *ledger) isInView(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(l.list.Epoch().View, func(v ordering.Origin) bool { return v.Device == d })
}

// knowsBundles reports whether a device's version reads and sends Ack.Others.
func (ps *peers) knowsBundles(d ordering.DeviceKey) bool {
	if d == ps.cfg.Self.Device {
		return true
	}
	s := ps.statusOf(ps.live[d])
	return s != nil && s.Bundles
}

// takesBundles reports whether p is an observer that can use the Acks that the leader passes on.
func (f *finality) takesBundles(p *peer) bool {
	return !f.peers.hasSeat(p.device) && !f.isInView(p.device) && f.peers.knowsBundles(p.device)
}

// getsAcksFromLeader reports whether the leader passes the view's Acks on to p, so that p needs none directly (L12).
func (f *finality) getsAcksFromLeader(p *peer) bool {
	spreader, exists := f.peers.forwarder()
	if !exists || !f.takesBundles(p) || !f.isInView(spreader) {
		return false
	}
	if spreader == f.cfg.Self.Device {
		return true
	}
	return f.peers.knowsBundles(spreader) && f.peers.connected[spreader].reaches[p.device]
}

// hearBundle records the Acks that d has passed on. They are not signed, so they count only from a seat holder (P9),
// and only at a replica outside the view.
func (f *finality) hearBundle(d ordering.DeviceKey, a *ordering.Ack) {
	if len(a.Others) > 0 && f.log.MayHaveSeat(d) && !f.holdback.Member() {
		f.holdback.HearForwarded(*a)
	}
}
