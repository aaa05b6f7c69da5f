package room

import (
	"testing"
	"time"

	"tertulia/ordering"
)

func TestOnlyAttestationOfASeatHolderMakesEntriesFinal(t *testing.T) {
	w := newLargeRoom(t, SmallRoom+4, ordering.Lamport)
	leader, liar, reader := w.nodes[largeLeader], w.nodes[otherObserver], w.nodes[someObserver]
	w.lose = func(_, to int, m ordering.Message) bool {
		_, isPush := m.(*ordering.Push)
		return to == someObserver && !isPush
	}
	w.timeUntilFinal(largeLeader, largeLeader)
	w.rush(time.Second, nil)
	list := reader.core.finality.list
	before := list.Index()

	genuine := leader.core.finality.attestations.sign()
	forged := *genuine
	forged.From, forged.Ack = liar.self, nil
	forged.Sign(liar.key, liar.core.cfg.Room)
	for _, a := range []*ordering.Attestation{&forged, genuine} {
		if err := reader.core.Hear(w.now, leader.self.Device, a); err != nil {
			t.Fatal(err)
		}
		reader.drive()
		w.rush(2*snapshotDelay, nil)
		if isFinal := list.Index() > before; isFinal != (a == genuine) {
			t.Errorf("genuine: %t, and the message is final: %t", a == genuine, isFinal)
		}
	}
}
