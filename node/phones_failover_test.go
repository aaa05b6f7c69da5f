package node

import (
	"slices"
	"testing"

	"tertulia/chat"
)

func TestJoinCodeIsUnreachableNotExpiredWhenFallbackMemberStopsServing(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea")
		a, b := nodes[0], nodes[1]
		anas, beas := a.openPhones(), b.openPhones()
		b.untilOpens(anas)
		kim, lee := b.visit(passOf(anas, 1, "Kim")), b.visit(passOf(beas, 2, "Lee"))
		noError(t, b.RevokePhones(t.Context(), beas.ID))
		kim.ends(chat.CodeUnreachable)
		lee.ends(chat.CodeExpired)
		b.refuses(passOf(anas, 1, "Kim"), chat.CodeUnreachable)

		noError(t, a.RevokePhones(t.Context(), anas.ID))
		b.until("Ana's code has expired", func() bool {
			return chat.CodeOf(second(b.Door(t.Context(), secretOf(anas), false))) == chat.CodeExpired
		})
	})
}

func TestJoinCodeIsUnreachableNotExpiredWhenFallbackMemberLeaves(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea")
		a, b := nodes[0], nodes[1]
		anas, beas := a.openPhones(), b.openPhones()
		b.untilOpens(anas)
		kim, lee := b.visit(passOf(anas, 1, "Kim")), b.visit(passOf(beas, 2, "Lee"))
		a.stop()
		noError(t, b.LeaveRoom(t.Context(), lobby))
		kim.ends(chat.CodeUnreachable)
		lee.ends(chat.CodeExpired)
		b.refuses(passOf(anas, 1, "Kim"), chat.CodeUnreachable)
	})
}

func TestAPhoneIsPresentOnlyUnderTheMemberThatServesIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Bea")
		a, b := nodes[0], nodes[1]
		anas := a.openPhones()
		b.openPhones()
		b.untilOpens(anas)
		a.visit(passOf(anas, 1, "Kim")).Presence.SetAway(true)
		b.untilPhones(1)
		b.visit(passOf(anas, 1, "Kim")).say("through Bea")
		for _, r := range nodes {
			r.until("Kim is listed twice, and is present at Bea's", func() bool {
				var listed, present []string
				for _, m := range must(r.Members(t.Context(), lobby))(t) {
					for _, p := range m.People {
						if p.Phone && !p.Away {
							listed = append(listed, m.Title)
						}
						if p.Here || p.Elsewhere {
							present = append(present, m.Title)
						}
					}
				}
				return len(listed) == 2 && slices.Equal(present, []string{"Bea"})
			})
		}
		if kim := a.openPhones().People[0]; kim.Online || kim.Here || !kim.Elsewhere {
			t.Errorf("Ana's address lists %+v", kim)
		}
	})
}

func TestMailboxJoinURLIsKeptAndMarkedDownWhileMailboxIsOffline(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		free := must(socketsOf(t).Listen("127.0.0.1:0"))(t)
		free.Close()
		cfg := loopback(t, "box")
		cfg.Mailbox, cfg.Web.Listen = true, free.Addr().String()
		box, a := start(t, cfg), hosts(t, "Ana")[0]
		link := must(box.mailbox.NewLink(t.Context(), ""))(t)
		a.uses(link.Link, false)
		a.until("the mailbox forwards", func() bool { return a.openPhones().Anywhere != "" && !a.openPhones().AnywhereDown })
		up := a.openPhones()
		if tunnel := <-box.PageTunnels(); tunnel.Room != up.RoomID || tunnel.Link != link.ID {
			t.Errorf("the tunnel counts for the room %q and the link %q", tunnel.Room, tunnel.Link)
		}
		box.stop()
		a.until("the mailbox is down", func() bool { return a.openPhones().AnywhereDown })
		a = a.restart()
		if down := a.openPhones(); down.Anywhere != up.Anywhere || !down.AnywhereDown {
			t.Errorf("after a restart, the address is %+v", down)
		}
		box.again()
		a.until("the mailbox is back", func() bool { return !a.openPhones().AnywhereDown })
	})
}
