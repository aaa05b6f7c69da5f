package control

import (
	"testing"

	"tertulia/ordering"
)

func TestInheritedVoterSeatVerifiesButIsNotAcceptedAsRecovery(t *testing.T) {
	c := newCluster(t, 1)
	old := c.signers(1)[0]
	c.elect(old)
	old.log.Propose(command(1))
	c.run()
	self := ordering.Origin{Device: old.self.Device, Instance: ordering.Instance{1}}
	c.keys[self] = c.keys[old.self]
	c.cut[old.self] = true
	heir := c.add(self, old.disk.Clone())
	c.run()
	if heir.log.Inherit(ordering.Origin{Device: self.Device, Instance: ordering.Instance{2}}, 0, nil) {
		t.Error("it inherits from an instance that has no vote")
	}
	if !heir.log.Inherit(old.self, 0, nil) {
		t.Fatalf("cannot inherit: %+v", heir.log.Status())
	}
	c.run()
	if !heir.log.Status().Conf.VotesAlone(self) || !heir.log.Inherited() {
		t.Fatalf("afterwards: %+v", heir.log.Status())
	}

	newcomer := c.add(ordering.Origin{Device: ordering.DeviceKey{9}}, Found(testRoom, c.creator, []byte("founded"))).log
	newcomer.Learn(self, heir.log.Proof())
	if newcomer.provenSeats[self.Device].proof == "" {
		t.Error("the proof of the seat is refused")
	}
	for _, forged := range chain(heir.log.Status().Conf.Warrants, self) {
		forged.By = forged.Seat
		newcomer.learnRecovery([]VoterCertificate{forged})
		if newcomer.Outdated() {
			t.Errorf("the certificate at %d passes for a recovery", forged.Index)
		}
	}
}
