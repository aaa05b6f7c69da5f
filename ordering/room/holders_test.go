package room

import (
	"testing"
	"time"

	"tertulia/ordering"
)

// The entries that a peer wrote while it was away may end with its Leave.
func TestPeerCountsAsAHolderOnlyOnceItsOwnEntriesHaveArrived(t *testing.T) {
	w := newNetworkOf(t, 11, 2, ordering.Leader)
	w.shared()
	author, peer := w.nodes[0], w.nodes[1]
	peer.say(line)
	peer.drive()
	peer.endless = true
	w.lose = func(from, _ int, m ordering.Message) bool {
		_, isPush := m.(*ordering.Push)
		_, isRaft := m.(*ordering.Raft)
		return isRaft || isPush && from == 1
	}
	peer.connect(author)
	w.run(time.Second, nil)
	author.say(line)
	author.drive()
	w.run(5*time.Second, nil)

	id := ordering.EntryID{Origin: author.self, Seq: author.core.Graph().Have()[author.self]}
	if holders := author.core.Held()[0].By(id.Seq); holders != 0 || !author.core.Holds(peer.self.Device, id) {
		t.Fatalf("%d members count as holders; the peer has the entry: %t", holders, author.core.Holds(peer.self.Device, id))
	}
	for _, a := range peer.disk {
		author.pull(peer.self.Device, a.Run)
	}
	w.run(time.Second, nil)
	if holders := author.core.Held()[0].By(id.Seq); holders != 1 {
		t.Errorf("%d members count as holders after the peer's entries have arrived", holders)
	}
}
