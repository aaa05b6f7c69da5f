package node

import (
	"sync/atomic"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/roomview"
	"tertulia/node/internal/status"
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

func TestStallWarningIsRaisedOnlyWhileQuorumIsOnline(t *testing.T) {
	t.Parallel()
	for _, order := range []chat.Order{chat.Lamport, chat.Leader} {
		t.Run(string(order), func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				var on atomic.Bool
				cfg := loopback(t, "n1")
				cfg.answers = func(h handler) p2p.Handler { return deaf{h, &on} }
				a, b := start(t, cfg), start(t, loopback(t, "n2"))
				must(a.CreateRoom(t.Context(), lobby, order))(t)
				b.join(a.invite(chat.InviteOptions{}))
				var s status.Stalls
				later := time.Now()
				stalled := func() bool { // two looks, stallAfter apart
					s.Check(later, b.rooms.All())
					later = later.Add(status.StallAfter)
					s.Check(later, b.rooms.All())
					return len(s.Warnings([]*roomview.View{b.inner().View()})) > 0
				}
				b.say("all is well")
				b.until("nothing waits", func() bool { return b.inner().View().Order.Tentative == 0 })
				on.Store(true)
				b.say("and now?")
				b.until("it is named", stalled)
				if w := s.Warnings([]*roomview.View{b.inner().View()})[0]; w.Kind != chat.WarnStalled || w.Room != lobby || w.Time < status.StallAfter {
					t.Errorf("the warning is %+v", w)
				}
				a.stop()
				b.until("a missing majority is no stall", func() bool { return !stalled() })
				on.Store(false)
				a.again()
				b.until("it goes on", func() bool { return b.inner().View().Order.Tentative == 0 && !stalled() })
			})
		})
	}
}

func TestFullSettlingMailboxDoesNotCountAsStall(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, _, box, _ := mailboxOfTwo(t, true)
		box.limitsTo(1)
		ana.untilFull(chat.FullForAll)
		ana.until("a message waits, and no restart would help", func() bool {
			v := ana.inner().View()
			if v.Order.Tentative == 0 {
				ana.say("too much")
			}
			return v.Order.Tentative > 0 && !v.ShouldProgress()
		})
	})
}
