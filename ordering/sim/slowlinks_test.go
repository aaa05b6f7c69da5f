package sim

import (
	"testing"
	"time"

	"tertulia/election"
	"tertulia/ordering/mutant"
)

func TestWorldsWithSlowLinksKeepTheInvariants(t *testing.T) {
	worlds := uint64(300)
	if testing.Short() {
		worlds = 8
	}
	rtts := []time.Duration{300 * time.Millisecond, 600 * time.Millisecond, 1300 * time.Millisecond, election.MaxRTT}
	lab := NewLab()
	for seed := uint64(1); seed <= worlds; seed++ {
		opt := options(t, seed)
		opt.RTT = rtts[newRand(seed, 0).IntN(len(rtts))]
		if o := lab.Play(opt); o.Failure != nil {
			t.Errorf("-seed=%d -rtt=%v, faults %v: %v", seed, opt.RTT, o.Faults, o.Failure)
		}
	}
}

func TestRTTChangeDoesNotMoveQuiescedLeadersDeadline(t *testing.T) {
	w := NewLab().quiet(mutant.None, 3)
	w.run(time.Minute, nil)
	leader := w.leader()
	peer := w.nodes[(leader.i+1)%len(w.nodes)]
	health := leader.peerStates[peer.i].health
	health.RTT = time.Second
	before := leader.core.Deadline()
	leader.core.Observe(leader.clock(), peer.self.Device, health)
	if after := leader.core.Deadline(); !after.Equal(before) {
		t.Errorf("the next timer moved from %v to %v", before, after)
	}
	if got := leader.core.ReplyLag(); got != election.ReplyLag(time.Second) {
		t.Errorf("the reply lag is %v", got)
	}
}
