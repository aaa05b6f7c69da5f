package web

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/view/rowview"
	"tertulia/node"
)

// secondHost returns another member of the room, who also serves phones.
func (h *host) secondHost() *host {
	h.t.Helper()
	b := startNode(h.t, node.Config{NodeID: "laptop", Web: node.WebConfig{Listen: "127.0.0.1:0"}})
	h.ok(b.SetUsername(h.ctx, "Bruno"))
	b.room = must(b.JoinRoom(h.ctx, must(h.Invite(h.ctx, chat.InviteOptions{Room: h.room.ID}))))
	b.until("Bruno has joined", func(r chat.Room) bool { return r.State == chat.Joined })
	b.address = must(b.OpenPhones(h.ctx, chat.PhoneOptions{Room: h.room.ID}))
	return b
}

func TestAPhoneCountsTheGuestsOfAnotherComputerAsOnline(t *testing.T) {
	h := newHost(t)
	b := h.secondHost()
	kim, lee, noa := h.phone("Kim"), b.phone("Lee"), b.phone("Noa")
	for _, p := range []phone{kim, lee} {
		p.until("all are online", func() bool { return p.Head.State == "5 members, 5 online" })
	}
	noa.Close()
	kim.until("Noa is offline", func() bool { return kim.Head.State == "5 members, 4 online" })
}

func TestTicksShowThatAGuestOfAnotherComputerHasRead(t *testing.T) {
	h := newHost(t)
	kim, lee := h.phone("Kim"), h.secondHost().phone("Lee")
	kim.send("Hello")
	kim.until("the other computer has it", func() bool { return kim.Row("Hello") != nil && kim.Row("Hello").Stand == int(rowview.DeliveryReceived) })
	lee.final("Hello")
	unread := lee.Mark
	lee.call(lee.Look())
	lee.until("it is read", func() bool { return lee.Mark != unread })
	lee.call(object{"call": "read", "text": lee.Mark})
	kim.until("Lee has read it", func() bool {
		row := kim.Row("Hello")
		return row.Stand == int(rowview.DeliveryRead) && strings.Contains(row.Tip, "Lee")
	})
}

func TestGuestReadsATentativeMessageWithoutAMajority(t *testing.T) {
	h := newHost(t)
	h.ok(h.Settle(h.ctx, chat.SettleOptions{Room: h.room.ID, Who: "desk", On: true})) // so that it keeps its vote when it stops
	b := h.secondHost()
	h.stop()
	kim, lee := b.phone("Kim"), b.phone("Lee")
	kim.send("Hello")
	lee.until("it is unread", func() bool { return lee.Row("Hello") != nil && lee.Head.Unread == "1" })
	unread := lee.Mark
	lee.call(lee.Look())
	lee.until("it is read", func() bool { return lee.Mark != unread && lee.Head.Unread == "" })
	lee.call(object{"call": "read", "text": lee.Mark})
	kim.until("Lee has read it", func() bool {
		row := kim.Row("Hello")
		return row != nil && row.Stand == int(rowview.DeliveryRead) && strings.Contains(row.Tip, "Lee")
	})
	if !kim.Row("Hello").Tail {
		t.Error("the message is final")
	}
}
