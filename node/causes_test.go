package node

import (
	"reflect"
	"sync/atomic"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p"
)

// deaf drops the messages of rooms while it is on. Its heartbeats go on.
type deaf struct {
	handler
	on *atomic.Bool
}

func (h deaf) Message(d ordering.DeviceKey, id ordering.RoomID, m ordering.Message) {
	if !h.on.Load() {
		h.handler.Message(d, id, m)
	}
}

func TestARoomThatStandsStillWithAMajorityIsNamed(t *testing.T) {
	for _, order := range []chat.Order{chat.Lamport, chat.Leader} {
		t.Run(string(order), func(t *testing.T) {
			t.Parallel()
			var on atomic.Bool
			cfg := loopback(t, "n1")
			cfg.answers = func(h handler) p2p.Handler { return deaf{h, &on} }
			a, b := start(t, cfg), start(t, loopback(t, "n2"))
			must(a.CreateRoom(t.Context(), lobby, order))(t)
			b.join(a.invite(chat.InviteOptions{}))
			var s stalls
			later := time.Now()
			stalled := func() bool { // two looks, stallAfter apart
				s.look(later, b.all())
				later = later.Add(stallAfter)
				s.look(later, b.all())
				return len(s.warnings([]*roomView{b.inner().view.Load()})) > 0
			}
			b.say("all is well")
			b.until("nothing waits", func() bool { return b.inner().view.Load().order.Tentative == 0 })
			on.Store(true)
			b.say("and now?")
			b.until("it is named", stalled)
			if w := s.warnings([]*roomView{b.inner().view.Load()})[0]; w.Kind != chat.WarnStalled || w.Room != lobby || w.Time < stallAfter {
				t.Errorf("the warning is %+v", w)
			}
			a.stop()
			b.until("a missing majority is no stall", func() bool { return !stalled() })
			on.Store(false)
			a.again()
			b.until("it goes on", func() bool { return b.inner().view.Load().order.Tentative == 0 && !stalled() })
		})
	}
}

func TestObstaclesNameMembersAndInvitersAndNoStrangers(t *testing.T) {
	ana, ben, cleo, inviter, stranger := ordering.DeviceKey{1}, ordering.DeviceKey{2}, ordering.DeviceKey{3}, ordering.DeviceKey{4}, ordering.DeviceKey{5}
	joined := &roomView{
		self: true, member: map[ordering.DeviceKey]bool{ana: true, ben: true, cleo: true},
		titles: map[ordering.DeviceKey]string{ana: "Ana", ben: "Ben", cleo: "Cleo"},
	}
	joining := &roomView{room: chat.Room{ID: "ab", Name: "choir", Waiting: chat.Waiting{Reason: chat.WaitInviters}}}
	joining.meta.Invite = invite.Link{Room: ordering.RoomID{1}, Name: "choir", Peers: []invite.Peer{{Device: inviter}}}.String()
	wall := func(port int) p2p.Obstacle { return p2p.Obstacle{Cause: p2p.ErrBlocked, Port: port, OwnPort: 9} }
	got := obstacleWarnings(map[ordering.DeviceKey]p2p.Obstacle{
		ana: wall(1), ben: wall(2), cleo: {Cause: p2p.ErrNewer}, inviter: wall(4), stranger: wall(5),
	}, []*roomView{joined, joined, joining})
	want := []chat.Warning{
		{Kind: chat.WarnFirewall, Members: []string{"Ana", "Ben"}, Port: 1, OwnPort: 9},
		{Kind: chat.WarnTooNew, Members: []string{"Cleo"}},
		{Kind: chat.WarnFirewall, Room: "choir", RoomID: "ab", Port: 4, OwnPort: 9},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("warnings:\n%+v, want\n%+v", got, want)
	}
}
