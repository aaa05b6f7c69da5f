package room

import (
	"slices"
	"testing"
	"time"

	"tertulia/ordering"
)

// The first five nodes of newLargeRoom have seats, and the last of these leads.
const (
	largeLeader   = 4
	someObserver  = 8
	otherObserver = 14 // no neighbour of someObserver
)

// timeUntilFinal returns how long a message of author takes to become final at reader.
func (w *network) timeUntilFinal(author, reader int) time.Duration {
	list := w.nodes[reader].core.finality.list
	before := list.Index()
	w.nodes[author].say(line)
	w.nodes[author].drive()
	return w.rush(5*time.Second, func() bool { return list.Index() > before })
}

func TestAnObserverExchangesFewFramesForEachMessage(t *testing.T) {
	const messages = 20
	// A Batch contains the run. In a Lamport epoch, the run comes with the leader's empty entry and the Acks.
	for mode, framesEach := range map[ordering.Mode]int{ordering.Leader: 1, ordering.Lamport: 3} {
		w := newLargeRoom(t, SmallRoom+4, mode)
		var received, sent int
		w.lose = func(from, to int, m ordering.Message) bool {
			switch m.(type) {
			case *ordering.Push, *ordering.Ack, *ordering.Raft:
				if to == someObserver {
					received++
				}
			case *ordering.ReplicaStatus:
				if from == someObserver && to == largeLeader {
					sent++
				}
			}
			return false
		}
		for range messages {
			took := w.timeUntilFinal(otherObserver, someObserver)
			w.rush(time.Second-took, nil)
		}
		w.rush(2*feedRetry, nil) // the leader must not repeat its records
		if received != framesEach*messages || sent > 4 {
			t.Errorf("mode %d: an observer got %d frames, and sent the leader %d statuses", mode, received, sent)
		}
	}
}

func TestLeaderDelaysSpreadForAcksButLessThanObserverFetchDelay(t *testing.T) {
	const twoHopsOverWiFi = 100 * time.Millisecond
	w := newLargeRoom(t, SmallRoom+4, ordering.Lamport)
	w.lose = func(_, _ int, m ordering.Message) bool {
		_, isAck := m.(*ordering.Ack)
		return isAck
	}
	written := w.nodes[otherObserver].say(line)[0]
	w.nodes[otherObserver].drive()
	hasRun := func() bool { return w.nodes[someObserver].core.Graph().HoldsRef(written) }
	if took := w.rush(time.Second, hasRun); took < twoHopsOverWiFi || took >= calmFetchDelay {
		t.Errorf("the observer has the run after %s", took)
	}
}

func TestTheLeaderLearnsSoonThatItsOwnMessageHasArrived(t *testing.T) {
	w := newLargeRoom(t, SmallRoom+4, ordering.Lamport)
	leader, observer := w.nodes[largeLeader], w.nodes[someObserver]
	for range 3 {
		w.timeUntilFinal(largeLeader, someObserver)
		w.rush(StandingInterval+100*time.Millisecond, nil)
		if seen := leader.core.peers.statusOf(observer.self).Seen.Seq; seen != leader.core.NextSeq()-1 {
			t.Fatalf("the observer has confirmed %d of %d entries", seen, leader.core.NextSeq()-1)
		}
	}
}

func TestAnObserverOfAnEarlierVersionGetsItsAcksDirectly(t *testing.T) {
	w := newLargeRoom(t, SmallRoom+4, ordering.Lamport)
	w.lose = func(from, to int, m ordering.Message) bool {
		if s, ok := m.(*ordering.ReplicaStatus); ok && from == someObserver {
			s.Bundles = false
		}
		a, ok := m.(*ordering.Ack)
		return ok && to == someObserver && len(a.Others) > 0
	}
	w.timeUntilFinal(otherObserver, someObserver)
	w.rush(2*calmInterval, nil) // the observer sends each peer a status
	if took := w.timeUntilFinal(otherObserver, someObserver); took > 100*time.Millisecond {
		t.Errorf("final after %s", took)
	}
}

func TestForwardedAcksCountOnlyFromSeatHolder(t *testing.T) {
	w := newLargeRoom(t, SmallRoom+4, ordering.Lamport)
	var bundle *ordering.Ack
	w.lose = func(_, to int, m ordering.Message) bool {
		a, isAck := m.(*ordering.Ack)
		if isAck && to == someObserver {
			bundle = a
		}
		return isAck && to == someObserver
	}
	observer := w.nodes[someObserver]
	w.timeUntilFinal(otherObserver, largeLeader)
	w.rush(200*time.Millisecond, nil)
	leader := w.nodes[largeLeader].self
	bundle.Others = append(bundle.Others, ordering.ForwardedAck{From: leader, Clock: bundle.Clock, Have: bundle.Have})
	for _, c := range []struct {
		sender int
		finals uint64
	}{{someObserver + 1, 0}, {largeLeader, 1}} {
		observer.expect(observer.core.Hear(w.now, w.nodes[c.sender].self.Device, bundle))
		observer.drive()
		if got := observer.core.Order().FinalIndex; got != c.finals {
			t.Errorf("after a bundle from node %d, %d messages are final", c.sender, got)
		}
	}
}

func TestAckForAnotherViewIsNoEvidenceAboutOwnEntries(t *testing.T) {
	w := newLargeRoom(t, 3, ordering.Lamport)
	author, peer := w.nodes[0], w.nodes[1]
	w.lose = func(int, int, ordering.Message) bool { return true }
	written := author.say(line)[0]
	author.drive()
	epoch := author.core.finality.list.Epoch()
	ack := &ordering.Ack{Instance: peer.self.Instance, Epoch: epoch.N, Have: make([]ordering.Tip, len(epoch.View))}
	ack.Have[slices.Index(epoch.View, author.self)] = ordering.TipOf(written.Seq+5, ordering.Hash{1})
	author.expect(author.core.Hear(w.now, peer.self.Device, ack))
	if author.core.Holds(peer.self.Device, written.EntryID) {
		t.Error("the message counts as delivered")
	}
	if author.core.LacksOwnEntries() {
		t.Error("the author believes that it was restored from a backup")
	}
}

func TestRunHeldBackDuringEpochChangeIsPushedToObservers(t *testing.T) {
	w := newLargeRoom(t, SmallRoom+4, ordering.Lamport)
	leader, observer := w.nodes[largeLeader], w.nodes[someObserver]
	w.lose = func(_, _ int, m ordering.Message) bool {
		_, isAck := m.(*ordering.Ack)
		return isAck // only the cut of the epoch can make the run final
	}
	written := w.nodes[otherObserver].say(line)[0]
	w.nodes[otherObserver].drive()
	f := leader.core.finality
	w.rush(time.Second, func() bool { return len(f.exchange.unspread.runs) > 0 })
	f.leader.beginSettling() // holds the run back until the next epoch is open
	f.leader.startChange(ordering.Leader, f.list.Epoch().View)
	leader.drive()
	hasRun := func() bool { return observer.core.Graph().HoldsRef(written) }
	if took := w.rush(time.Second, hasRun); took >= calmFetchDelay {
		t.Errorf("the observer has the run after %s", took)
	}
}

func TestObserverReportsWaitingOnlyForSilentVoter(t *testing.T) {
	const silent = 1
	w := newLargeRoom(t, SmallRoom+4, ordering.Lamport)
	w.lose = func(from, _ int, _ ordering.Message) bool { return from == silent }
	w.nodes[otherObserver].say(line)
	w.nodes[otherObserver].drive()
	observer := w.nodes[someObserver]
	var blamed []ordering.Origin
	w.rush(3*time.Second, func() bool {
		observer.core.Tick(w.now)
		observer.drive()
		blamed = observer.core.Order().WaitingFor
		return len(blamed) > 0
	})
	if len(blamed) != 1 || blamed[0] != w.nodes[silent].self {
		t.Errorf("the observer waits for %d members", len(blamed))
	}
}
