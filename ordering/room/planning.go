package room

import (
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/seats"
)

// Delays and limits for planning the seats and the view.
const (
	planAgain         = time.Second           // delay before replanning after a change was made or postponed
	planSoon          = 20 * time.Millisecond // shorter delay while shutting down, when peers await a successor
	jointWait         = time.Second           // idle time before an empty record ends a joint configuration (P13)
	caughtUpSlack     = 16                    // records that a replica may lack and still count as caught up
	maxReadmitBackoff = 10 * time.Minute      // maximum backoff before an evicted member rejoins the view
	endPause          = 10 * time.Second      // minimum interval between epochs ended at a non-voter's request
	learnWait         = time.Minute           // time for a learner to catch up before it is replaced
	maxBehind         = 1000                  // maximum clock lag for joining the view; a second of fetching at most
)

// plan re-evaluates the voters and the view, if that is due. It starts at most one change and reports whether
// it proposed a record.
func (l *leader) plan() (proposed bool) {
	if l.planAt.IsZero() || l.now.Before(l.planAt) {
		return false
	}
	l.planAt = time.Time{}
	if l.status.Conf.Joint() {
		l.endJoint()
		return false
	}
	if l.status.ConfPending || l.epochAt > 0 {
		return false // wake is called when the pending change is applied
	}
	l.joint = time.Time{}
	if l.dropFormerVoters() {
		return true
	}
	if l.planView() {
		return l.epochAt > 0
	}
	return l.change == nil && l.planSeats() // view changes and seat changes must not overlap (L9)
}

// planBy schedules plan to run no later than t.
func (l *leader) planBy(t time.Time) {
	if t.After(l.now) {
		l.planAt = earliest(l.planAt, t)
	}
}

// endJoint proposes an empty record if a joint configuration has been idle for jointWait, which makes Raft
// leave it.
func (l *leader) endJoint() {
	if l.joint.IsZero() {
		l.joint = l.now
	}
	if !l.now.Before(l.joint.Add(jointWait + l.replyLag)) {
		l.log.ProposeEmpty()
		l.joint = l.now
	}
	l.planBy(l.joint.Add(jointWait + l.replyLag))
}

// planSeats proposes the next configuration change, or transfers leadership if the change requires that. It
// reports whether it did either.
func (l *leader) planSeats() bool {
	conf := l.status.Conf
	plan, ok := seats.Next(conf.Voters, conf.Learners, l.cfg.Self, l.candidates(), l.seatWaits())
	if !ok {
		return false
	}
	l.planBy(l.now.Add(planAgain))
	switch {
	case plan.Transfer != (ordering.Origin{}):
		l.log.Transfer(plan.Transfer)
	case l.isLamport() && !l.viewHasQuorumAfter(plan.Change):
		return false // the view must first include a majority of the new voters (L9)
	default:
		l.log.ProposeChange(control.Change{
			Learn:   plan.Change.Learn,
			Promote: plan.Change.Promote,
			Remove:  plan.Change.Remove,
		})
	}
	l.keepTicking(quiesceAfterChange)
	return true
}

func (l *leader) seatWaits() seats.Waits {
	waits := l.cfg.Waits
	return seats.Waits{Stable: waits.Stable, Replace: waits.Replace, Drop: waits.Stable}
}

// viewHasQuorumAfter reports whether the current view would contain a majority of the voters after ch.
func (l *leader) viewHasQuorumAfter(ch seats.Change) bool {
	voters := slices.DeleteFunc(slices.Concat(l.status.Conf.Voters, ch.Promote), func(v ordering.Origin) bool {
		return slices.Contains(ch.Remove, v)
	})
	return majority(voters, func(v ordering.Origin) bool { return slices.Contains(l.list.Epoch().View, v) })
}

// candidates returns the replicas that have a seat or might get one.
func (l *leader) candidates() []seats.Candidate {
	spares := slices.DeleteFunc(l.peers.instances(), func(v ordering.Origin) bool {
		canFollow := l.peers.trusted(v) && !l.isOnOtherSide(v)
		return !canFollow || l.peers.rank(v).Priority == NoSeat || l.waitsForLeader(v)
	})
	all := slices.Concat([]ordering.Origin{l.cfg.Self}, l.status.Conf.Voters, l.status.Conf.Learners, spares)
	var list []seats.Candidate
	for i, v := range all {
		if !slices.Contains(all[:i], v) {
			list = append(list, l.candidate(v))
		}
	}
	return list
}

func (l *leader) candidate(v ordering.Origin) seats.Candidate {
	mayVote := l.peers.mayVote(v.Device) || v == l.cfg.Self && l.formerVotersBlockEpoch()
	x := seats.Candidate{
		Origin: v,
		Rank:   l.peers.rank(v),
		Barred: !l.peers.trusted(v) || l.peers.hasGone(v) || !mayVote,
	}
	match := l.progress(v).Match
	if s := l.peers.statusOf(v); match > 0 && s != nil {
		x.CaughtUp = min(match, s.Applied)+caughtUpSlack >= l.status.Commit
	}
	waits := l.cfg.Waits
	switch {
	case v == l.cfg.Self:
		x.Up = true
		x.StableFor = waits.Stable
		x.CaughtUp = true
		x.Draining = l.peers.departs()
	case l.peers.reachable(v):
		p := l.peers.connected[v.Device]
		x.Up = true
		x.StableFor = l.now.Sub(p.since)
		x.Draining = !p.health.healthy()
		l.planBy(p.since.Add(waits.Stable))
		if l.peers.catchingUp(v.Device) {
			x.StableFor = 0
		}
	default:
		up := l.peers.lastUp(v)
		x.DownFor = l.now.Sub(up)
		l.planBy(up.Add(waits.Stable))
		l.planBy(up.Add(waits.Replace))
	}
	learner := slices.Contains(l.status.Conf.Learners, v)
	if !x.CaughtUp && x.Up && learner {
		pause := planAgain
		if l.peers.departs() {
			pause = planSoon
		}
		l.planBy(l.now.Add(pause))
	}
	if l.failsToLearn(v, learner, x.CaughtUp) || learner && l.isOnOtherSide(v) {
		x.Draining = true // drop it: it may be stalling to keep others from voting
	}
	return x
}

// learning tracks a learner that has not caught up yet.
type learning struct {
	since  time.Time
	failed time.Time // when the learner exceeded learnWait
}

// failsToLearn reports whether v failed to catch up within learnWait as a learner. It may try again after
// maxReadmitBackoff.
func (l *leader) failsToLearn(v ordering.Origin, learner, caughtUp bool) bool {
	is, known := l.learns[v]
	switch {
	case caughtUp || !learner:
		is.since = time.Time{}
	case is.since.IsZero():
		is.since = l.now
	case l.now.Sub(is.since) >= learnWait+2*l.replyLag:
		is = learning{failed: l.now}
	}
	fails := !l.cfg.mutantWaitForLearner() && !is.failed.IsZero() && l.now.Sub(is.failed) < maxReadmitBackoff
	switch {
	case fails:
		l.planBy(is.failed.Add(maxReadmitBackoff))
		l.learns[v] = is
	case !is.since.IsZero():
		l.learns[v] = is
	case known:
		delete(l.learns, v)
	}
	return fails
}

// planView begins the next epoch if another view or mode is wanted, and reports whether it did.
func (l *leader) planView() bool {
	current := l.list.Epoch()
	wanted := l.wantedView(current.View)
	view, enough := l.withVoters(l.withSuccessor(wanted))
	mode := l.nextMode()
	mustEnd := l.isLamport() && (l.holdback.Sealed(l.voters()) || l.mustEndEpoch)
	needsEpoch := !slices.Equal(view, current.View) || mode != current.Mode || mustEnd
	if !enough || !needsEpoch {
		return false
	}
	if l.isLamport() {
		l.startChange(mode, view)
		return true
	}
	proposed := l.proposeEpoch(mode, view, nil)
	if !proposed {
		l.planBy(l.now.Add(planAgain))
	}
	return proposed
}

// proposeEpoch proposes the epoch that follows the open one.
func (l *leader) proposeEpoch(mode ordering.Mode, view []ordering.Origin, cut []ordering.Ref) bool {
	is, at := l.list.Epoch().N, l.status.LastIndex+1
	if !l.log.Propose(&ordering.Epoch{N: is + 1, Base: is, Mode: mode, View: view, Cut: cut, Reason: "view"}) {
		return false
	}
	l.epochAt = at
	l.keepTicking(quiesceAfterChange)
	return true
}

// wantedView returns the members that the view should have (L10).
func (l *leader) wantedView(current []ordering.Origin) []ordering.Origin {
	var view []ordering.Origin
	late := l.holdback.Late(l.now)
	for _, v := range current {
		switch {
		case !l.fitsView(v):
		case l.stays(v) && !slices.Contains(late, v) && !slices.Contains(l.reportedLate, v):
			view = append(view, v)
		default:
			l.countFlap(v)
		}
	}
	for _, v := range slices.Concat([]ordering.Origin{l.cfg.Self}, l.peers.instances()) {
		if len(view) >= ordering.MaxView || slices.Contains(current, v) {
			continue
		}
		if l.fitsView(v) && l.joins(v) {
			view = append(view, v)
		}
	}
	return view
}

// fitsView reports whether v's role allows it in the view. Mailboxes (M4) and members of large rooms (L12)
// need a seat.
func (l *leader) fitsView(v ordering.Origin) bool {
	if l.status.Conf.Seats(v) {
		return true
	}
	needsNoSeat := !l.wasMailbox(v.Device) && (!l.isLarge() || l.cfg.mutantWideView())
	return needsNoSeat || l.cfg.mutantMailboxWithoutLeader()
}

// handleLateReport handles a peer's report that the view members in the bitmask are blocking finality (L10). If a
// voter reports them, they are evicted. A non-voter may be lying, so its report only ends the epoch, which
// makes the waiting entries final.
func (l *leader) handleLateReport(from ordering.Origin, members uint16) {
	e := l.list.Epoch()
	switch {
	case slices.Contains(l.voters(), from):
		known := len(l.reportedLate)
		for i, v := range e.View {
			if members&(1<<i) != 0 && v != l.cfg.Self && !slices.Contains(l.reportedLate, v) {
				l.reportedLate = append(l.reportedLate, v)
			}
		}
		if len(l.reportedLate) == known { // if the view cannot change, repeated reports must not keep the leader ticking
			return
		}
	case l.now.Sub(l.endedAt) < endPause:
		return
	default:
		l.mustEndEpoch, l.endedAt = true, l.now
	}
	l.wake()
}

// stays reports whether a member stays in the view.
func (l *leader) stays(v ordering.Origin) bool {
	if v == l.cfg.Self {
		return !l.peers.departs()
	}
	if !l.peers.eligibleForView(v) {
		return false
	}
	var down time.Time
	switch p, live := l.peers.connected[v.Device], l.peers.live[v.Device]; {
	case p == nil && l.peers.knownOf(v).gone:
		return false
	case p == nil:
		down = l.peers.lastUp(v)
	case live != v && live != (ordering.Origin{}) || !p.health.healthy():
		return false
	case !p.health.Suspected:
		return true
	default:
		down = p.down
	}
	until := down.Add(l.cfg.Waits.Evict + l.peers.replyLagOf(v.Device))
	l.planBy(until)
	return l.now.Before(until)
}

// joins reports whether v, which is outside the view, should be added now.
func (l *leader) joins(v ordering.Origin) bool {
	if v == l.cfg.Self {
		return !l.peers.departs()
	}
	if !l.peers.available(v) || !l.peers.eligibleForView(v) || l.isOnOtherSide(v) {
		return false
	}
	lacksHistory := func() bool {
		return l.peers.catchingUp(v.Device) || l.peers.statusOf(v).Clock+maxBehind < l.graph.Clock()
	}
	if !l.cfg.mutantJoinWithoutHistory() && lacksHistory() {
		l.planBy(l.now.Add(planAgain))
		return false // v would block finality until it has the history (L11)
	}
	f := l.flaps[v]
	wait := l.readmission(f)
	at := l.peers.connected[v.Device].since
	if f.last.After(at) { // evicted while still connected; wait from the eviction
		at = f.last
	}
	at = at.Add(wait)
	l.planBy(at)
	return !l.now.Before(at)
}

// flap counts a member's evictions from the view.
type flap struct {
	times int
	epoch uint64 // epoch of the last eviction; at most one counts per epoch
	last  time.Time
}

// readmission returns the exponential backoff before an evicted member may rejoin the view.
func (l *leader) readmission(f flap) time.Duration {
	return min(l.cfg.Waits.Readmit<<min(max(f.times, 1)-1, 16), maxReadmitBackoff)
}

// countFlap records v's eviction from the view. The count resets once v has stayed in the view for maxReadmitBackoff.
func (l *leader) countFlap(v ordering.Origin) {
	f, epoch := l.flaps[v], l.list.Epoch().N
	if l.now.Sub(f.last) > maxReadmitBackoff+l.readmission(f) {
		f.times = 0
	}
	if f.times == 0 || f.epoch != epoch {
		f.times, f.epoch = f.times+1, epoch
	}
	f.last = l.now
	l.flaps[v] = f
}

// withSuccessor returns view unchanged, unless this replica is the only voter, is departing, and its successor is
// not in the current view. It then returns just the two, because promoting the successor requires both in the
// view (B9).
func (l *leader) withSuccessor(view []ordering.Origin) []ordering.Origin {
	conf := l.status.Conf
	if !l.isLamport() || !l.peers.departs() {
		return view
	}
	onlyVoterAndHeir := len(conf.Voters) == 1 && len(conf.Learners) == 1
	if !onlyVoterAndHeir || l.cfg.mutantHeirOutside() {
		return view
	}
	heir := conf.Learners[0]
	if slices.Contains(l.list.Epoch().View, heir) || !l.peers.available(heir) {
		return view
	}
	return []ordering.Origin{l.cfg.Self, heir}
}

// withVoters adds available voters to view, ignoring their readmission backoff, until it contains a majority
// of the voters (L9). It reports whether that succeeded.
func (l *leader) withVoters(view []ordering.Origin) (_ []ordering.Origin, enough bool) {
	voters := l.status.Conf.Voters
	outvotes := func() bool {
		return majority(voters, func(v ordering.Origin) bool { return slices.Contains(view, v) })
	}
	for _, fits := range []func(ordering.Origin) bool{l.peers.available, l.usableViaRelay} {
		for _, v := range voters {
			if !outvotes() && !slices.Contains(view, v) && fits(v) {
				view = append(view, v)
			}
		}
	}
	over := len(view) - ordering.MaxView
	view = slices.DeleteFunc(view, func(v ordering.Origin) bool { // drop non-voters to fit MaxView
		drop := over > 0 && !slices.Contains(voters, v)
		if drop {
			over--
		}
		return drop
	})
	slices.SortFunc(view, ordering.Origin.Compare)
	return view, outvotes()
}

// usableViaRelay reports whether voter v is reachable only by relay but may join the view anyway, because
// another member is blocking finality (L10).
func (l *leader) usableViaRelay(v ordering.Origin) bool {
	late := l.holdback.Late(l.now)
	anotherBlocks := len(late) > 0 && !slices.Contains(late, v)
	if !anotherBlocks || l.peers.reachable(v) || !l.peers.eligibleForView(v) {
		return false
	}
	heardRecently := l.now.Sub(l.peers.heard[v]) < l.cfg.Waits.Evict+l.replyLag
	return heardRecently && !l.cfg.mutantOnlyNearVoters()
}
