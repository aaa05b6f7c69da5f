package lamport

import (
	"slices"
	"testing"

	"tertulia/ordering/mutant"
)

func TestCutOmitsSilentReplicasSealIfOthersFormQuorum(t *testing.T) {
	ch := change(all, all, mutant.None)
	ch.SealedBy(ann, tips(1, 0, 0), at(0))
	ch.SealedBy(bob, tips(1, 2, 0), at(0)) // only bob has b2
	ch.LeaveOut(bob, at(900))
	if cut, enough := ch.Union(at(1000)); !enough || !slices.Equal(cut, tips(1, 2, 0)) {
		t.Errorf("without bob, there are not enough: %v %v", cut, enough)
	}
	ch.SealedBy(cat, tips(1, 0, 3), at(500))
	ch.LeaveOut(bob, at(999))
	if cut, _ := ch.Union(at(999)); !slices.Equal(cut, tips(1, 2, 3)) {
		t.Errorf("bob was heard less than silentWait ago: %v", cut)
	}
	ch.LeaveOut(bob, at(1000))
	ch.LeaveOut(ann, at(5000)) // the leader itself is never left out
	if cut, enough := ch.Union(at(2000)); !enough || !slices.Equal(cut, tips(1, 0, 3)) {
		t.Errorf("%v %v", cut, enough)
	}
}

func TestLostReplicasSealIsKeptWhenNeededForMajority(t *testing.T) {
	ch := change(all, all, mutant.None)
	ch.SealedBy(bob, tips(1, 2, 0), at(0))
	ch.LeaveOut(bob, at(5000)) // lost, but there are not enough without it
	ch.SealedBy(cat, tips(1, 0, 3), at(5000))
	if cut, enough := ch.Union(at(6000)); !enough || !slices.Equal(cut, tips(1, 2, 3)) {
		t.Errorf("%v %v", cut, enough)
	}
}
