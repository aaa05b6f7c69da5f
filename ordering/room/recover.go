package room

import (
	"errors"
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// Waits and limits of a recovery.
const (
	recoverLeast = 5 * time.Second  // in which others can connect and say what they have
	recoverMost  = 15 * time.Second // for what they have and this replica lacks
	recoverEnd   = time.Minute      // until it is given up: meanwhile, members without a seat are believed
	maxTermHeard = 1 << 20          // terms that others may be ahead; whoever says more is not believed
)

// Errors of Recover.
var (
	ErrNotCreator = errors.New("room: only the device that made the room may do this")
	ErrNotLost    = errors.New("room: a majority of the voters is here")
)

// Recover lets the device that made the room, or took the votes back (M5), go on without a majority of the voters (P11). They have to
// be lost for good: if they are not, they begin anew when they return.
func (c *Core) Recover(now time.Time) error {
	c.now = now
	switch f := c.finality; {
	case c.silent:
		return ErrSetBack
	case f == nil || !c.graph.MayRecover(c.cfg.Self.Device, f.lostVoters()):
		return ErrNotCreator
	case len(f.lostVoters()) == 0:
		return ErrNotLost
	case f.recovering.IsZero():
		f.recovering = now
		f.askForEntries()
	}
	return nil
}

// askForEntries has the others say what they hold. Without a leader, entries become final without a record, and the
// last ones of those who are lost may not have come here.
func (f *finality) askForEntries() {
	for _, p := range f.peers.all() {
		if p.met && f.isLamport() && f.cfg.Mutant != mutant.RecoverBlind {
			f.exchange.sendVector(p, true)
		}
	}
}

// recover takes the next step of a recovery. First, everything that the others have must be here. Any
// member may bring it: those with a seat may all be lost.
func (f *finality) recover() {
	if f.recovering.IsZero() {
		return
	}
	since := f.now.Sub(f.recovering)
	for _, p := range f.peers.all() {
		p.told.owed = true // what this replica lacks is sent when it says how far it is
	}
	if since < recoverLeast {
		return
	}
	if len(f.lostVoters()) == 0 || since > recoverEnd || !f.graph.MayRecover(f.cfg.Self.Device, f.lostVoters()) { // they are back, something is never here, or another does it
		f.recovering = time.Time{}
		return
	}
	term, behind := f.status.Term, len(f.waiting) > 0 || f.list.Applied() < f.status.Commit
	for _, v := range f.peers.instances() {
		if k := f.peers.known[v]; k != nil && k.standing != nil && k.standing.Term < f.status.Term+maxTermHeard {
			term = max(term, k.standing.Term)
			behind = behind || k.standing.Commit > f.status.Commit && since < recoverMost
		}
	}
	if !behind && f.log.Recover(term, f.epochAlone()) {
		f.recovering = time.Time{}
		f.refresh()
		f.wake()
	}
}

// learnFounders looks again at the proofs of connected replicas. The entry that let one of them recover may have
// come after its standing.
func (f *finality) learnFounders() {
	if !f.graph.TakenBack() {
		return
	}
	for _, v := range f.peers.instances() {
		if s := f.peers.standing(v); s != nil {
			f.learnSeat(s)
		}
	}
}

// epochAlone returns the next epoch if this replica could not close the open one: no voter would be in
// its view (L9).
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

// recoverDeadline returns when the next step of a recovery is due, though nothing happens.
func (f *finality) recoverDeadline() time.Time {
	if f.recovering.IsZero() {
		return time.Time{}
	}
	for _, wait := range []time.Duration{recoverLeast, recoverMost} {
		if due := f.recovering.Add(wait); f.now.Before(due) {
			return due
		}
	}
	return f.now.Add(time.Second)
}
