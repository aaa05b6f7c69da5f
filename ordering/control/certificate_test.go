package control

import (
	"crypto/ed25519"
	"testing"

	"tertulia/ordering"
)

// seated returns the Log of a device with a key.
func seated(t *testing.T, n byte, creator ordering.Origin) *Log {
	t.Helper()
	key := ed25519.NewKeyFromSeed(append(make([]byte, ed25519.SeedSize-1), n))
	self := ordering.Origin{Device: ordering.DeviceKey(key.Public().(ed25519.PublicKey))}
	if creator == (ordering.Origin{}) {
		creator = self
	}
	l, err := Open(Config{Room: testRoom, Self: self, Creator: creator, Key: key, State: func() (uint64, []byte) { return 1, nil }}, Found(testRoom, creator, nil))
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// finish handles all Readys. Nobody else is there.
func finish(l *Log) {
	for _, ok := l.Ready(); ok; _, ok = l.Ready() {
		l.Advance()
	}
}

func TestSeatProofNeedsValidCertificateAndIsOverriddenByLog(t *testing.T) {
	creator := seated(t, 1, ordering.Origin{})
	voter, newcomer, liar := seated(t, 2, creator.cfg.Self), seated(t, 3, creator.cfg.Self), seated(t, 4, creator.cfg.Self)
	creator.Campaign()
	finish(creator)
	creator.ProposeChange(Change{Learn: []ordering.Origin{voter.cfg.Self}})
	finish(creator)
	voter.conf = creator.conf
	voter.rebuildProof()
	if voter.Proof() == "" {
		t.Fatal("a seat without a proof")
	}

	newcomer.Learn(liar.cfg.Self, voter.Proof())
	if newcomer.MayHaveSeat(liar.cfg.Self.Device) {
		t.Error("the proof of another shows a seat")
	}
	forged := Change{Learn: []ordering.Origin{liar.cfg.Self}}
	liar.sign(&forged)
	liar.conf.Learners, liar.conf.Warrants = forged.Learn, forged.Warrants
	liar.rebuildProof()
	newcomer.Learn(liar.cfg.Self, liar.Proof())
	if newcomer.MayHaveSeat(liar.cfg.Self.Device) {
		t.Error("a device gives itself a seat")
	}
	newcomer.Learn(voter.cfg.Self, voter.Proof())
	if !newcomer.MayHaveSeat(voter.cfg.Self.Device) {
		t.Error("a signed seat is not believed")
	}
	newcomer.applied = creator.applied // its log has the record now, and the seat is gone since
	if newcomer.MayHaveSeat(voter.cfg.Self.Device) {
		t.Error("an old proof counts for more than the log")
	}
}
