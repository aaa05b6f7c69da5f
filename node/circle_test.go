package node

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/roomview"
)

func TestALargeRoomNeedsFewConnections(t *testing.T) {
	if !testenv.Long() {
		t.Skip("starts many nodes")
	}
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		const size = roomview.SmallRoom + 8
		a := start(t, loopback(t, "n1"))
		a.create(lobby)
		a.switchTo(chat.Leader)
		link := a.invite(chat.InviteOptions{})
		nodes := []*rig{a}
		for i := 2; i <= size; i++ {
			r := start(t, loopback(t, fmt.Sprint("n", i)))
			must(r.JoinRoom(t.Context(), link))(t)
			nodes = append(nodes, r)
		}
		for _, r := range nodes {
			r.until("it sees everybody, with few connections", func() bool {
				if len(r.rooms.All()) == 0 {
					return false
				}
				v := r.inner().View()
				return v.Room.Online == size && (v.Hubs()[v.Origin.Device] || len(v.Connected) < roomview.SmallRoom)
			})
		}
		for _, r := range nodes {
			r.until("nobody seems to be behind a router", func() bool {
				return !slices.ContainsFunc(r.reporter.PeerList(), func(p chat.Peer) bool { return len(p.HeardBy) > 0 })
			})
		}
		last := nodes[size-1]
		m := last.say("hello, all of you")
		for _, r := range nodes {
			r.untilFinal(m.ID)
		}
		if err := last.ConfirmRead(t.Context(), lobby, "", m.ID); err != nil {
			t.Fatal(err)
		}
		for _, r := range nodes {
			r.until("the receipt is here", func() bool { return len(must(r.Readers(t.Context(), lobby))(t)) > 0 })
		}
		for _, m := range must(last.Members(t.Context(), lobby))(t) {
			if m.State != chat.PeerConnected {
				t.Errorf("%s is shown as %s", m.Name, m.State)
			}
		}
	})
}

func TestAnyTwoMembersOfALargeRoomMeetWithoutTheHubs(t *testing.T) {
	t.Parallel()
	testenv.Slow(t)
	inVirtualTime(t, func(t *testing.T) {
		creator := start(t, loopback(t, "n1"))
		creator.create(lobby)
		creator.switchTo(chat.Leader)
		link := creator.invite(chat.InviteOptions{})
		nodes := []*rig{creator}
		for i := range roomview.SmallRoom + 1 {
			r := start(t, loopback(t, fmt.Sprint("n", i+2)))
			r.join(link)
			nodes = append(nodes, r)
		}
		time.Sleep(time.Minute) // the seats settle, and connections between distant members close
		hubs := creator.inner().View().Hubs()
		a := nodes[slices.IndexFunc(nodes, func(r *rig) bool { return !hubs[r.device()] })]
		isDistant := func(r *rig) bool { return r != a && !slices.Contains(a.inner().View().Near, r.device()) }
		b := nodes[slices.IndexFunc(nodes, isDistant)]
		for _, r := range nodes {
			r.stop()
		}

		a, b = a.again(), b.again()
		b.untilShown(a.say("is anybody here?").ID)
		a.untilShown(b.say("only me").ID)
	})
}
