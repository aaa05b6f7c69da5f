package control

import "testing"

func TestAttestedSnapshotIsAcceptedOnlyIfNewerAndFromSeatHolder(t *testing.T) {
	c := newCluster(t, 1)
	all := c.voters(3)
	away := all[2].disk.Clone()
	c.elect(all[0])
	old := all[0].log.Attest()
	c.elect(all[1])
	fresh := all[1].log.Attest()
	behind := func() *Log {
		l, err := Open(c.config(all[2]), away.Clone())
		if err != nil {
			t.Fatal(err)
		}
		return l
	}

	l := behind()
	if l.HoldAttested(member(9).Device, fresh); l.Held() != nil {
		t.Error("a device without a seat supplies a snapshot")
	}
	if l.HoldAttested(member(2).Device, fresh); l.Held() == nil {
		t.Fatal("the snapshot of a voter is ignored")
	}
	index := l.Held().Index
	if l.HoldAttested(member(1).Device, old); l.Held().Index != index {
		t.Error("an older snapshot replaces a newer one")
	}

	// A snapshot from before a recovery may have a higher index, but it has a lower term.
	s, err := decodeSnapshot(old)
	if err != nil {
		t.Fatal(err)
	}
	s.Index += 100
	if l = all[2].log; s.Term >= l.Status().LastTerm {
		t.Fatalf("the second election did not raise the term above %d", s.Term)
	}
	if l.HoldAttested(member(1).Device, encodeSnapshot(s)); l.Held() != nil || l.Diverged() {
		t.Error("a replayed snapshot of an earlier term has an effect")
	}
}
