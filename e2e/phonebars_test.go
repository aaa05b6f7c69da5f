//go:build e2e

package e2e

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
)

var nextBar = part{{Role: "button", Begins: "Next notice"}}

func TestSmallPageShowsOneBannerAndPrefersVoteOverPin(t *testing.T) {
	s := newStudy(t)
	pin, ballot, letIn := saying("button", "Pinned message"), dock.with(button("Show ballot")), button("Let in")
	shows := func(screen string, front part, covered ...part) {
		t.Helper()
		s.sees(front)
		for _, one := range covered {
			s.do("lacks", one)
		}
		s.do("holds", `document.querySelector(".bars").offsetHeight <= innerHeight / 6`)
		s.isAccessible(screen)
		s.picture(screen)
	}
	s.do("resize", 360, 640)
	s.taps(saying("button", "Rehearsal is on Thursday"))
	s.ana.order(map[string]any{"poll": "Where do we sing?", "options": []string{"Hall", "Park"}})
	s.sees(ballot)
	s.ana.order(map[string]string{"pin": s.ana.writes("Bring your scores")})
	s.sees(button("Next notice 1/2"))
	shows("vote", ballot, pin)
	s.taps(nextBar)
	shows("pin", pin, ballot)
	s.do("holds", `!!document.querySelector(".step .icon")`)
	s.ana.order(map[string]any{"poll": "When do we start?", "options": []string{"Six", "Seven"}})
	shows("second-vote", ballot, pin)

	must(t, s.host.client().SetRule(t.Context(), "lobby", chat.RuleAsk, true))
	newcomer := s.village.laptop(3)
	newcomer.up()
	newcomer.command("rooms", "join", s.host.command("invite", "lobby"), "--wait", "0s")
	shows("newcomer", letIn, ballot, pin)
	s.do("resize", 1280, 800)
	s.sees(letIn, ballot, pin)
	s.do("lacks", nextBar)
	s.picture("stacked")
	s.do("resize", 360, 640)
	s.taps(nextBar, nextBar, nextBar, letIn)
	shows("admitted", ballot, letIn, pin)

	s.host.stop()
	s.do("holds", `!!document.querySelector("[role=status]:not(.covered) > .banner") && !!document.querySelector(".step .icon")`)
	shows("offline", button("Next notice 1/3"), ballot, pin)
	s.taps(nextBar)
	shows("offline-vote", ballot, pin)
}

func TestThePageListsOnlyUnreadConversationsOnRequest(t *testing.T) {
	s := newStudy(t)
	_, err := s.host.client().CreateRoom(t.Context(), "Choir", chat.Lamport)
	must(t, err)
	rooms, filter := named("navigation", "Conversations"), button(phrase.OnlyUnread)
	choir, lobby := rooms.with(saying("button", "Choir")), rooms.with(saying("button", "lobby"))
	s.do("holds", `document.title === "lobby"`)
	s.taps(choir, filter)
	s.do("lacks", lobby)
	s.sees(choir) // the open conversation stays
	s.his.writes("Anybody there?")
	s.taps(lobby)
	s.sees(row("Anybody there?"), lobby)
	s.do("lacks", choir)
	s.do("holds", `document.title === "lobby"`)

	s.do("resize", 360, 640)
	s.taps(button("Back"))
	s.sees(wording(phrase.NothingUnread))
	s.picture("nothing-unread")
	s.do("fill", named("searchbox", phrase.SwitchHint), "cho") // a search ignores the filter
	s.sees(choir)
	s.do("fill", named("searchbox", phrase.SwitchHint), "")
	s.taps(filter)
	s.sees(choir, lobby)
}

func TestThePagesHeaderMarksAConversationWhoseMessagesDisappear(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	bia, mark := h.joins(h.address, "Bia"), named("img", "Disappearing messages: 1 day")
	const room = "The garden club of the northern valley"
	h.host.command("rooms", "rename", "lobby", room)
	h.host.command("rooms", "disappear", room, "1d")
	bia.sees(saying("heading", "The garden club").with(mark))
	bia.isAccessible("the timer's mark")
	bia.picture("timer")
	h.host.command("rooms", "disappear", room, "off")
	bia.do("lacks", mark)
}

func TestThePageKeepsTheTextOfAnEditWhoseMessageHasDisappeared(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	bia := h.joins(h.address, "Bia")
	h.host.command("rooms", "disappear", "lobby", "10s")
	bia.writes("Bring spades")
	bia.acts("Bring spades", "Edit")
	bia.do("fill", composer, "Bring spades and the key")
	bia.sees(wording("The message that you were editing is gone"))
	bia.do("holds", `document.querySelector("textarea")?.value === "Bring spades and the key"`)
}
