package node

import (
	"fmt"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/ordering"
)

// oneOf returns the view that one of many members has of a room with three hubs.
func oneOf(size, self int) *roomView {
	v := &roomView{member: map[ordering.DeviceKey]bool{}, origin: ordering.Origin{Device: ordering.DeviceKey{byte(self)}}}
	for i := range size {
		v.member[ordering.DeviceKey{byte(i)}] = true
	}
	v.order.Mode = ordering.Leader
	for i := range 3 {
		v.order.Voters = append(v.order.Voters, ordering.Origin{Device: ordering.DeviceKey{byte(i)}})
	}
	return v
}

func TestWhoStaysConnectedWithWhom(t *testing.T) {
	for _, size := range []int{1, 2, smallRoom, smallRoom + 1, 100} {
		near := make(map[ordering.DeviceKey][]ordering.DeviceKey)
		quick := make(map[ordering.DeviceKey][]ordering.DeviceKey)
		for i := range size {
			v := oneOf(size, i)
			near[v.origin.Device], quick[v.origin.Device] = v.circle()
		}
		for a, list := range near {
			want := min(size-1, 3+2*neighbours)
			if size <= smallRoom || a[0] < 3 {
				want = size - 1
			}
			if len(list) > want || len(list) < want-3 || slices.Contains(list, a) || !slices.IsSortedFunc(list, ordering.DeviceKey.Compare) {
				t.Errorf("of %d members, %d is connected with %d, want %d", size, a[0], len(list), want)
			}
			for _, b := range list {
				if !slices.Contains(near[b], a) || slices.Contains(quick[a], b) != slices.Contains(quick[b], a) {
					t.Errorf("of %d members, %d and %d do not want the same", size, a[0], b[0])
				}
			}
			if size > smallRoom && len(quick[a]) > 2 {
				t.Errorf("of %d members, %d exchanges quick heartbeats with %d", size, a[0], len(quick[a]))
			}
		}
	}
}

func TestALargeRoomNeedsFewConnections(t *testing.T) {
	if testing.Short() {
		t.Skip("starts many nodes")
	}
	const size = smallRoom + 8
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
			if len(r.all()) == 0 {
				return false
			}
			v := r.inner().view.Load()
			return v.room.Online == size && (v.hubs()[v.origin.Device] || len(v.connected) < smallRoom)
		})
	}
	for _, r := range nodes {
		r.until("nobody seems to be behind a router", func() bool {
			return !slices.ContainsFunc(r.peerList(), func(p chat.Peer) bool { return len(p.HeardBy) > 0 })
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
}
