package control

import (
	"crypto/ed25519"
	"slices"
	"testing"

	"tertulia/ordering"
)

// signers starts n replicas that vote and have keys. The first is the creator's.
func (c *cluster) signers(n byte) []*replica {
	var list []ordering.Origin
	c.keys = make(map[ordering.Origin]ed25519.PrivateKey)
	for i := range n {
		key := ed25519.NewKeyFromSeed(append(make([]byte, ed25519.SeedSize-1), i))
		o := ordering.Origin{Device: ordering.DeviceKey(key.Public().(ed25519.PublicKey))}
		c.keys[o] = key
		list = append(list, o)
	}
	c.creator = list[0]
	saved := Found(testRoom, c.creator, []byte("founded"))
	saved.Conf = encodeConf(Conf{Voters: sorted(list)})
	saved.Snapshot.Conf = saved.Conf
	for _, o := range list {
		c.add(o, saved.Clone())
	}
	return c.replicas
}

// follow has replicas hear of the leader's seat, and feeds them all that it has committed.
func (c *cluster) follow(leader *replica, list ...*replica) {
	for range 3 {
		for _, r := range list {
			r.log.Learn(leader.self, leader.log.Proof())
			if data := fed(leader.log, r.log.Status().Commit); data != nil && r.log.MayHaveSeat(leader.self.Device) {
				r.log.Step(leader.self.Device, data)
			}
		}
		c.run()
	}
}

func TestCreatorRecoversLogAfterLosingMajorityOfVoters(t *testing.T) {
	c := newCluster(t, 1)
	five := c.signers(5)
	creator, survivor, lost := five[0], five[1], five[2:]
	c.elect(lost[0])
	lost[0].log.Propose(command(1))
	c.run()
	c.tick(1)
	for _, r := range lost {
		c.cut[r.self] = true
	}
	if survivor.log.Recover(0, nil) {
		t.Error("a replica that is not the creator's takes over")
	}
	if !creator.log.Recover(survivor.log.Status().Term, nil) {
		t.Fatalf("cannot recover: %+v", creator.log.Status())
	}
	c.run()
	c.restart(creator)
	c.elect(creator)
	if v := creator.log.Status().Conf; len(v.Voters) != 1 || v.Joint() {
		t.Fatalf("after the recovery: %+v", v)
	}
	creator.log.Propose(command(2))
	c.run()
	c.follow(creator, survivor)
	c.same([]uint64{1, 2}, survivor)

	// The others were not lost after all, and have not gone on without the creator.
	c.cut = map[ordering.Origin]bool{}
	c.follow(creator, lost...)
	c.same([]uint64{1, 2}, lost...)
	for _, r := range five {
		if r.log.Diverged() || r.log.Replaced() {
			t.Errorf("%s: diverged %t, replaced %t", r.self.Tag(), r.log.Diverged(), r.log.Replaced())
		}
		if _, acks := r.log.Ack(); acks {
			t.Errorf("%s acknowledges records that the recovery has replaced", r.self.Tag())
		}
	}
}

func TestRecoveryReplacesLogsOfVotersThatContinuedWithoutCreator(t *testing.T) {
	c := newCluster(t, 1)
	three := c.signers(3)
	c.elect(three[0])
	c.cut[three[0].self] = true
	c.elect(three[1])
	for n := range uint64(9) {
		three[1].log.Propose(command(n))
		c.run()
	}
	c.tick(1)
	c.canon = map[uint64][]byte{} // from here on, there are two
	if !three[0].log.Recover(0, nil) {
		t.Fatal("cannot recover")
	}
	c.cut = map[ordering.Origin]bool{three[1].self: true, three[2].self: true}
	c.run()
	for _, r := range three[1:] {
		r.log.Learn(three[0].self, three[0].log.Proof())
		if !r.log.Replaced() || r.log.Diverged() {
			t.Errorf("%s: diverged %t, replaced %t", r.self.Tag(), r.log.Diverged(), r.log.Replaced())
		}
	}
	three[0].log.Learn(three[1].self, three[1].log.Proof())
	if three[0].log.Replaced() {
		t.Error("the creator takes its own log for the old one")
	}
}

func TestWinnerOfConcurrentRecoveriesRejectsLosersCertificates(t *testing.T) {
	c := newCluster(t, 1)
	five := c.signers(5)
	c.elect(five[0])
	c.tick(1)
	loser, winner, heir := five[1], five[2], five[3]
	if loser.self.Compare(winner.self) > 0 {
		loser, winner = winner, loser
	}
	for _, r := range five {
		c.cut[r.self] = true
	}
	for _, r := range []*replica{winner, loser} {
		c.canon = map[uint64][]byte{} // each has its own
		r.log.cfg.IsFounder = func(ordering.DeviceKey) bool { return true }
		if !r.log.Recover(0, nil) {
			t.Fatal("cannot recover")
		}
		c.run()
	}
	if winner.log.Status().Term == loser.log.Status().Term {
		t.Error("both have the same term")
	}

	// The loser has gone on, and has given a seat.
	var proof ordering.Encoder
	encodeCertificates(&proof, []VoterCertificate{loser.log.issueCertificate(heir.self, 100), loser.log.latestRecovery(loser.log.conf.Warrants)})
	winner.log.Learn(heir.self, string(proof.B))
	if winner.log.MayHaveSeat(heir.self.Device) || winner.log.Outdated() {
		t.Error("the winner believes the other side")
	}
	loser.log.Learn(winner.self, winner.log.Proof())
	if !loser.log.Replaced() {
		t.Error("the loser goes on")
	}
}

func sorted(list []ordering.Origin) []ordering.Origin {
	list = slices.Clone(list)
	slices.SortFunc(list, ordering.Origin.Compare)
	return list
}

func TestRecoveryVoidsUnappliedCommandsAndReplacesLogsContainingThem(t *testing.T) {
	c := newCluster(t, 1)
	five := c.signers(5)
	creator, survivor := five[0], five[1]
	c.elect(five[2])
	five[2].log.Propose(command(1))
	c.run()
	c.tick(1)
	for _, r := range five {
		c.cut[r.self] = true
	}
	last := creator.log.Status().Commit
	creator.log.listApplied = last - 1 // the command waits for its entries

	voided, ok := creator.log.RecoverWithoutUnapplied(0, nil)
	want := []Committed{{Index: last, Term: creator.log.Status().Term}}
	if !ok || !slices.Equal(voided, want) {
		t.Fatalf("voided %+v (%t), want %+v", voided, ok, want)
	}
	c.canon = map[uint64][]byte{} // the logs differ from here on
	c.run()
	survivor.log.Learn(creator.self, creator.log.Proof())
	survivor.log.Step(creator.self.Device, fed(creator.log, last))
	if !survivor.log.Replaced() || survivor.log.Diverged() {
		t.Errorf("the survivor: replaced %t, diverged %t", survivor.log.Replaced(), survivor.log.Diverged())
	}
}
