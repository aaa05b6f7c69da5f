package node

import (
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/memnet"
)

// afterALongRest runs a test with three nodes that have been idle for ten minutes, the last of which leads. vanish cuts
// a node off without closing its connections.
func afterALongRest(t *testing.T, order chat.Order, test func(t *testing.T, nodes []*rig, vanish func(*rig))) {
	t.Parallel()
	onVirtualNetwork(t, memnet.Quality{RoundTrip: time.Millisecond}, func(t *testing.T, network *memnet.Network) {
		nodes := party(t, "n1", "n2", "n3")
		noError(t, nodes[0].SwitchOrder(t.Context(), lobby, order))
		for _, r := range nodes {
			noError(t, r.SetUsername(t.Context(), "Person at "+r.NodeID()))
			r.say("hello")
		}
		time.Sleep(10 * time.Minute)
		if leader := nodes[0].inner().View().Order.Leader; leader.Device != nodes[2].device() {
			t.Fatalf("%s leads", leader.Tag())
		}
		test(t, nodes, func(r *rig) { network.Partition(r.cfg.sockets.(*memnet.Host)) })
	})
}

// wantOnline fails the test unless each node shows so many members as online.
func wantOnline(t *testing.T, want int, nodes ...*rig) {
	t.Helper()
	for _, r := range nodes {
		if got := r.state(lobby).Online; got != want {
			t.Errorf("%s shows %d members as online, want %d", r.NodeID(), got, want)
		}
	}
}

func TestLostMemberOfIdleRoomIsShownOfflineWithinAMinute(t *testing.T) {
	afterALongRest(t, chat.Leader, func(t *testing.T, nodes []*rig, vanish func(*rig)) {
		wantOnline(t, 3, nodes...)
		vanish(nodes[1])
		time.Sleep(55 * time.Second)
		wantOnline(t, 2, nodes[0], nodes[2])
		wantOnline(t, 1, nodes[1])
	})
}

func TestTypingInIdleRoomSpeedsUpDetectionOfLostMember(t *testing.T) {
	afterALongRest(t, chat.Leader, func(t *testing.T, nodes []*rig, vanish func(*rig)) {
		vanish(nodes[1])
		noError(t, nodes[2].Typing(t.Context(), lobby))
		time.Sleep(chat.BriefSilence + 4*time.Second)
		wantOnline(t, 2, nodes[0], nodes[2])
	})
}

func TestFirstMessageAfterIdlePeriodFinalizesQuicklyDespiteLostLeader(t *testing.T) {
	for order, limit := range map[chat.Order]time.Duration{chat.Leader: time.Second, chat.Lamport: 2 * time.Second} {
		t.Run(string(order), func(t *testing.T) {
			afterALongRest(t, order, func(t *testing.T, nodes []*rig, vanish func(*rig)) {
				vanish(nodes[2])
				began := time.Now()
				sent := must(nodes[0].Send(t.Context(), chat.Draft{Room: lobby, Text: "anybody?", UntilFinal: true}))(t)
				if took := time.Since(began); sent.Index == 0 || took > limit {
					t.Errorf("the index is %d after %s", sent.Index, took)
				}
			})
		})
	}
}
