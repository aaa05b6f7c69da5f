package sim

import (
	"slices"
	"time"

	"tertulia/ordering"
)

// loseMajority is an extra phase for the Lose fault: a majority of the voters is lost permanently, and the
// creator recovers the room without them (P11).
func (w *World) loseMajority() {
	if !w.faults.Has(Lose) {
		return
	}
	w.phase++
	r := newRand(w.opt.Seed, int(Lose))
	creator := w.creator()
	voters := slices.DeleteFunc(slices.Clone(w.canon.newestConfs(1)[0].voters), func(o ordering.Origin) bool {
		return w.nodeByOrigin(o) == creator || w.nodeByOrigin(o) == nil
	})
	if len(voters) < 2 || creator.state == gone {
		return
	}
	if r.IntN(3) == 0 { // the creator restarts only after the voters are lost
		creator.kill()
		w.run(randomDuration(r, 100*time.Millisecond, 10*time.Second), nil)
	}
	for range 1 + r.IntN(8) {
		w.afterInPhase(time.Duration(r.IntN(50))*time.Millisecond, w.postRandom)
	}
	w.run(time.Duration(r.IntN(60))*time.Millisecond, nil)

	// Lose either all of these voters, or just enough of them.
	r.Shuffle(len(voters), func(i, j int) { voters[i], voters[j] = voters[j], voters[i] })
	survivors := 0
	if r.IntN(2) == 1 {
		survivors = (len(voters) - 1) / 2
	}
	if !w.loseVoters(voters[:len(voters)-survivors]) {
		return
	}

	creator.revive()
	if r.IntN(2) == 0 { // the creator crashes during the recovery
		creator.crashAt = crashPoint(r.IntN(int(numCrashPoints)))
		creator.crashCountdown = 1 + r.IntN(20)
		creator.restartDelay = time.Second
	}
	w.tryToRecover(creator)
	w.awaitRecovery(creator)
}

// loseVoters stops the nodes of voters permanently. It returns false if they have data that no other node has,
// since no recovery can preserve that.
func (w *World) loseVoters(voters []ordering.Origin) bool {
	shared := w.run(5*time.Second, func() bool { return !w.holdUniqueData(voters) })
	if !shared {
		return false
	}
	for _, o := range voters {
		if n := w.nodeByOrigin(o); n != nil {
			n.leaving = true
			n.stopPermanently()
		}
	}
	w.note(-1, "lost for good: %s", w.originNames(voters))
	return !w.holdUniqueData(voters) // their in-flight commits may have completed
}

// awaitRecovery waits until creator has recovered the room and the remaining nodes have converged.
func (w *World) awaitRecovery(creator *node) {
	all := w.staying()
	w.await("U8", w.convergenceLimit(2*time.Minute), func() string {
		if creator.recovering {
			return "the creator has not gone on yet"
		}
		if creator.disk.finalCount < uint64(len(w.canon.order)) { // a power cut undid finals whose authors are now lost
			return "the creator has not made final again all that was shown"
		}
		return w.disagreement(all)
	})
	if w.fail == nil {
		w.canon.checkAgreement(w, all)
	}
}

// holdUniqueData reports whether the replicas in lost have finals or committed records that no other replica has.
func (w *World) holdUniqueData(lost []ordering.Origin) bool {
	var ofLost, ofOthers struct{ finals, commit uint64 } // the highest values in each group
	for _, n := range w.nodes {
		group := &ofOthers
		if slices.Contains(lost, n.self) {
			group = &ofLost
		}
		group.finals = max(group.finals, n.disk.finalCount)
		group.commit = max(group.commit, n.disk.control.Hard.Commit)
	}
	return ofLost.finals > ofOthers.finals || ofLost.commit > ofOthers.commit
}

// tryToRecover makes c attempt a recovery every second until the phase ends.
func (w *World) tryToRecover(c *node) {
	c.recover()
	w.afterInPhase(time.Second, func() { w.tryToRecover(c) })
}
