package room

import (
	"errors"
	"slices"
	"time"

	"tertulia/ordering"
)

// Timeouts and limits for recovering from quorum loss.
const (
	recoverMinWait = 5 * time.Second  // minimum wait for peers to connect and report their state
	recoverMaxWait = 15 * time.Second // maximum wait for records that peers claim to have
	recoverTimeout = time.Minute      // overall timeout; until then, members without a seat are trusted
	maxTermHeard   = 1 << 20          // a peer whose term is this far ahead of ours is ignored
)

// foundingIndex is the commit index of a new control log. No record has it, so the final list never applies it.
const foundingIndex = 1

// Errors of Recover.
var (
	ErrNotCreator = errors.New("room: only the device that made the room may do this")
	ErrNotLost    = errors.New("room: a majority of the voters is here")
)

// Recover starts making this replica the only voter after a majority of the voters is lost, or the log has split (P11).
// It is allowed on the creator's device, and on a device that revoked the lost designated voters (M5). The loss
// should be permanent: voters that return must start over as new instances.
func (c *Core) Recover(now time.Time) error {
	c.now = now
	switch f := c.finality; {
	case c.rolledBack:
		return ErrSetBack
	case f == nil || !c.graph.MayRecover(c.cfg.Self.Device, f.lostVoters()):
		return ErrNotCreator
	case !f.needsRecovery():
		return ErrNotLost
	case f.recovering.IsZero():
		f.recovering = now
		f.askForEntries()
	}
	return nil
}

// Recovering reports whether a recovery that [Core.Recover] started is still in progress.
func (c *Core) Recovering() bool { return c.finality != nil && !c.finality.recovering.IsZero() }

// askForEntries requests every peer's vector in a Lamport epoch. In that mode entries become final without a
// log record, so peers may have final entries by the lost members that we lack.
func (f *finality) askForEntries() {
	for _, p := range f.peers.all() {
		if p.handshakeDone && f.isLamport() && !f.cfg.mutantRecoverBlind() {
			f.exchange.sendVector(p, true)
		}
	}
}

// recover advances the recovery in progress, if any. It first collects everything that peers have committed.
// Any member may supply the records, because all seat holders may be lost.
func (f *finality) recover() {
	if f.recovering.IsZero() {
		return
	}
	since := f.now.Sub(f.recovering) - f.peers.longestReplyLag()
	for _, p := range f.peers.all() {
		p.lastSent.resend = true // our status prompts peers to send the records that we lack
	}
	if since < recoverMinWait {
		return
	}
	// Give up if the quorum is back, the recovery timed out, or we are no longer entitled to it.
	if !f.needsRecovery() || since > recoverTimeout || !f.graph.MayRecover(f.cfg.Self.Device, f.lostVoters()) {
		f.recovering = time.Time{}
		return
	}
	term := f.status.Term
	behind := false
	for _, v := range f.peers.instances() {
		if k := f.peers.known[v]; k != nil && k.status != nil && k.status.Term < f.status.Term+maxTermHeard {
			term = max(term, k.status.Term)
			behind = behind || k.status.Commit > f.status.Commit && since < recoverMaxWait
		}
	}
	if !behind && f.becomeOnlyVoter(term, since) {
		f.recovering = time.Time{}
		f.refresh()
		f.wake()
	}
}

// becomeOnlyVoter takes the last step of a recovery that has lasted for waited, and reports whether that was possible.
func (f *finality) becomeOnlyVoter(term uint64, waited time.Duration) bool {
	if !f.awaitsEntries() {
		isApplied := max(f.list.Applied(), foundingIndex) >= f.status.Commit
		return isApplied && f.log.Recover(term, f.epochAlone())
	}
	for _, p := range f.peers.all() {
		f.requestVector(p)
	}
	if waited < recoverMaxWait || !f.awaitsLostEntries() || f.cfg.mutantAwaitsLostEntries() {
		return false
	}
	voided, ok := f.log.RecoverWithoutUnapplied(term, f.epochAlone())
	if ok {
		f.waiting = voided
	}
	return ok
}

// awaitsEntries reports whether a committed record or a snapshot needs entries that this replica lacks (P8, P12).
func (f *finality) awaitsEntries() bool {
	return len(f.waiting) > 0 || f.log.Held() != nil
}

// awaitsLostEntries reports whether this replica awaits entries that no connected peer can supply. Records travel apart
// from the entries that they name, so the records of a lost voter can outlive its entries.
func (f *finality) awaitsLostEntries() bool {
	return f.awaitsEntries() && !f.install.busy && !slices.ContainsFunc(f.peers.all(), f.maySupplyEntries)
}

// maySupplyEntries reports whether p may have entries that this replica lacks, or has applied more records. The records
// of the other side of a split do not count, because they cannot continue this replica's list.
func (f *finality) maySupplyEntries(p *peer) bool {
	if !f.isReplica(p.device) || p.health.Suspected {
		return false
	}
	s := f.peers.statusOf(f.peers.live[p.device])
	if s == nil || !f.holdsEntriesOf(p, true) {
		return true
	}
	hasLaterEpoch := s.Epoch > f.list.Epoch().N
	hasLaterBatch := !f.isLamport() && s.FinalIndex > f.list.Index()
	isAhead := hasLaterEpoch || hasLaterBatch
	continuesList := f.orderMatters(s) && !f.isOnOtherSide(s.Origin)
	return isAhead && continuesList
}

// learnFounders re-checks the voter certificates of connected peers, because the entry that authorized a
// peer's recovery may arrive after the peer's status.
func (f *finality) learnFounders() {
	if !f.graph.TakenBack() {
		return
	}
	for _, v := range f.peers.instances() {
		if s := f.peers.statusOf(v); s != nil {
			f.learnSeat(s)
		}
	}
}

// epochAlone returns a new epoch with only this replica in the view, or nil if a recovery needs none. It is
// needed if we are outside the open Lamport view, which would then have no voter and could never be closed
// (L9).
func (f *finality) epochAlone() *ordering.Epoch {
	e := f.list.Epoch()
	if !f.isLamport() || slices.Contains(e.View, f.cfg.Self) {
		return nil
	}
	next := &ordering.Epoch{N: e.N + 1, Base: e.N, Mode: e.Mode, View: []ordering.Origin{f.cfg.Self}, Reason: "recover"}
	for i, t := range f.holdback.Tips(f.holdback.Durable()) {
		if r, ok := f.graph.Resolve(e.View[i], t); ok {
			next.Cut = append(next.Cut, r)
		}
	}
	return next
}

// recoverDeadline returns when the next step of a recovery is due, or zero.
func (f *finality) recoverDeadline() time.Time {
	if f.recovering.IsZero() {
		return time.Time{}
	}
	for _, wait := range []time.Duration{recoverMinWait, recoverMaxWait} {
		if due := f.recovering.Add(wait + f.peers.longestReplyLag()); f.now.Before(due) {
			return due
		}
	}
	return f.now.Add(time.Second)
}
