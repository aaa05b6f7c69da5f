package room

import (
	"maps"
	"testing"
	"time"

	"tertulia/ordering"
)

func TestRollbackIsDetectedOnlyFromReplicasOwnSignedHardState(t *testing.T) {
	w := leaders(t, 3)
	w.run(time.Minute, func() bool { return w.ledBy(2) })
	voter, leader := w.nodes[1], w.nodes[2]
	said := func() {
		leader.say(line)
		leader.drive()
		w.run(time.Second, nil)
	}
	said()
	image, disk := voter.kept(), voter.disk
	said()

	standing := leader.core.statuses.of(voter.self)
	remembered := &standing
	if p := remembered.Seen.Pledge; p == nil || p.Match < remembered.Commit || p.Vote == 0 || !p.Verify(voter.core.cfg.Room) {
		t.Fatalf("the leader remembers %+v of a voter", p)
	}
	for name, claim := range map[string]func(*ordering.SignedHardState){
		"a term":     func(p *ordering.SignedHardState) { p.Term = 900 },
		"a vote":     func(p *ordering.SignedHardState) { p.Vote++ },
		"a record":   func(p *ordering.SignedHardState) { p.Match = 1 << 40 },
		"an epoch":   func(p *ordering.SignedHardState) { p.Epoch = 1 << 40 },
		"everything": func(p *ordering.SignedHardState) { p.Term, p.Match, p.Epoch, p.Clock = 1<<40, 1<<40, 1<<40, 1<<40 },
	} {
		p, s := *remembered.Seen.Pledge, *remembered
		claim(&p)
		p.Sign(leader.key, leader.core.cfg.Room)
		s.Seen.Pledge = &p
		if _ = voter.core.Hear(w.now, leader.self.Device, &s); voter.core.rolledBack {
			t.Fatalf("a seat holder claims %s, and is believed", name)
		}
	}
	if err := voter.core.Hear(w.now, leader.self.Device, remembered); err != nil || voter.core.rolledBack {
		t.Fatal("a replica that keeps what it signed falls silent")
	}

	voter.disk = disk // the image is of the disk before the second message
	restored := New(voter.core.cfg, image)
	voter.resume(restored)
	restored.Connect(w.now, leader.self.Device)
	if _ = restored.Hear(w.now, leader.self.Device, remembered); !restored.rolledBack {
		t.Error("a replica does not learn from its own signature that its disk was set back")
	}
}

func TestForgedRunInBatchIsDroppedWithoutSignalingRollback(t *testing.T) {
	w := leaders(t, 3)
	w.run(time.Minute, func() bool { return w.ledBy(2) })
	voter, leader := w.nodes[1], w.nodes[2]
	e := voter.core.Graph().Next(voter.self)
	e.Kind, e.Body = line.Kind, line.Body
	forged := ordering.SignRun(leader.key, ordering.Seal(e)).Run()
	kept, _ := voter.core.finality.takeBatch(&ordering.Batch{Runs: []ordering.Run{forged}})
	if voter.core.rolledBack || len(kept.(*ordering.Batch).Runs) > 0 {
		t.Error("a leader makes up what a replica has written, and is believed")
	}
}

// TestLeaderEquivocationIsDetectedWhenFollowersConnect has a leader that sends one record to one voter and
// another one, in the same place, to the other (scene 39). It plays the same room twice, and then each
// victim comes from one of the two.
func TestLeaderEquivocationIsDetectedWhenFollowersConnect(t *testing.T) {
	var faces [2]*network
	for i := range faces {
		w := leaders(t, 3)
		w.run(time.Minute, func() bool { return w.ledBy(2) })
		victim, other := w.nodes[i], w.nodes[1-i]
		other.disconnect(victim)
		other.disconnect(w.nodes[2])
		victim.say(line)
		victim.drive()
		if w.run(time.Second, func() bool { return len(victim.shown()) == 1 }); len(victim.shown()) != 1 {
			t.Fatal("nothing is final")
		}
		faces[i] = w
	}
	w, first, second := faces[1], faces[0].nodes[0], faces[1].nodes[1]
	met := w.nodes[0]
	met.disk, met.have, met.states, met.saved, met.finals = first.disk, first.have, first.states, first.saved, first.finals
	met.restart()
	second.disconnect(w.nodes[2])
	maps.Copy(w.said, faces[0].said)

	met.connect(second)
	alarmed := func() bool { return met.core.finality.differs > 0 && second.core.finality.differs > 0 }
	took := w.run(2*time.Second, alarmed)
	if !alarmed() {
		t.Fatal("nobody notices that the order differs")
	}
	t.Logf("noticed after %s", took)
}
