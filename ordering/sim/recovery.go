package sim

import (
	"slices"
	"time"

	"tertulia/ordering"
)

// loseMost is an extra phase for the Lose fault: a majority of the voters is lost permanently, and the
// creator recovers the room without them (P11).
func (w *World) loseMost() {
	if !w.faults.Has(Lose) {
		return
	}
	w.act++
	r, c := newRand(w.opt.Seed, int(Lose)), w.creator()
	voters := slices.DeleteFunc(slices.Clone(w.canon.newestConfs(1)[0].voters), func(o ordering.Origin) bool {
		return w.owner(o) == c || w.owner(o) == nil
	})
	if len(voters) < 2 || c.state == gone {
		return
	}
	if r.IntN(3) == 0 { // the creator restarts only after the voters are lost
		c.kill()
		w.run(within(r, 100*time.Millisecond, 10*time.Second), nil)
	}
	for range 1 + r.IntN(8) {
		w.during(time.Duration(r.IntN(50))*time.Millisecond, w.postRandom)
	}
	w.run(time.Duration(r.IntN(60))*time.Millisecond, nil)
	r.Shuffle(len(voters), func(i, j int) { voters[i], voters[j] = voters[j], voters[i] })
	voters = voters[:len(voters)-r.IntN(2)*((len(voters)-1)/2)]
	if !w.run(5*time.Second, func() bool { return !w.holdUniqueData(voters) }) {
		return
	}
	for _, o := range voters {
		if n := w.owner(o); n != nil {
			n.leaving = true
			n.vanish()
		}
	}
	w.note(-1, "lost for good: %s", w.whoAll(voters))
	if w.holdUniqueData(voters) { // their in-flight commits may have completed
		return
	}
	c.revive()
	if r.IntN(2) == 0 {
		c.dieAt, c.dieIn, c.restartIn = boundary(r.IntN(int(boundaries))), 1+r.IntN(20), time.Second
	}
	w.tryToRecover(c)
	all := w.staying()
	w.await("U8", 2*time.Minute+2*w.hold()+2*w.stable(), func() string {
		if c.recovers {
			return "the creator has not gone on yet"
		}
		if c.disk.index < uint64(len(w.canon.order)) { // a power cut undid finals whose authors are now lost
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
	var theirs, ours [2]uint64
	for _, n := range w.nodes {
		at := &ours
		if slices.Contains(lost, n.self) {
			at = &theirs
		}
		at[0], at[1] = max(at[0], n.disk.index), max(at[1], n.disk.control.Hard.Commit)
	}
	return theirs[0] > ours[0] || theirs[1] > ours[1]
}

// tryToRecover makes c attempt a recovery every second until the phase ends.
func (w *World) tryToRecover(c *node) {
	c.recover()
	w.during(time.Second, func() { w.tryToRecover(c) })
}
