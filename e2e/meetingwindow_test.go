//go:build e2e

package e2e

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
)

func TestAPersonHoldsAVoteAndRaisesAHandWithTheMouse(t *testing.T) {
	w, witness := newWindow(newDesktop(t), newMember(t, "ana"), ""), newMember(t, "n1")
	w.open("--join", witness.up("--bootstrap").Invite)
	w.write("Ana")
	w.clickOn(phrase.Continue)
	w.shows("lobby")

	w.choose(phrase.MeetMenu, leftButton, phrase.MeetNewDecision)
	w.read("1 of 1 may vote")
	w.write("Mend the roof")
	w.clickOn(phrase.Start)
	w.clickOn(phrase.PollAgainst)
	w.read("1 of 1 have voted")
	w.clickOn(phrase.PollEnd)
	w.read("Close this poll or list for everybody?")
	w.clickOn(phrase.PollEnd)
	eventually(t, "the verdict at the other member", func() bool { return strings.Contains(witness.command("history"), phrase.NotCarried) })
	w.read("For 0 · Against 1 · Abstain 0")

	w.choose(phrase.MeetMenu, leftButton, phrase.MeetNewPoll)
	w.read(phrase.MeetOptions)
	for _, line := range []string{"Lunch?", "soup", "salad"} {
		w.write(line)
		w.keys("Return")
	}
	w.read("salad") // the last option adds a line to the form, which moves the button
	w.still()
	w.clickOn(phrase.Start)
	w.gone(phrase.MeetOptions)
	w.read(phrase.PollNoVotes)
	w.still() // the list scrolls to the new poll
	w.clickOn("salad")
	w.read("1 vote")

	w.choose(phrase.MeetMenu, leftButton, phrase.CardSpeakers)
	w.clickOn(phrase.Start)
	w.clickOn(phrase.SpeakRaise)
	w.read("1. Ana")
	other := witness.listens(false).client
	eventually(t, "the vote and the hand at the other member", func() bool {
		open, err := other.Cards(t.Context(), chat.CardQuery{Room: chat.DefaultRoom, Open: true})
		return err == nil && len(open) == 2 && open[0].Items[1].Count == 1 && len(open[1].Items) == 1 && open[1].Items[0].By.Name == "Ana"
	})
	w.clickOn(phrase.MeetOpen)
	w.read(phrase.Meeting)
	w.clickOn("Call Ana")
	w.read(phrase.SpeakYourTurn)
	w.still()
	w.picture("meeting")
	w.clickOn(phrase.Close)
	w.gone(phrase.Meeting)
	w.write("thanks")
	w.composes("thanks")
	w.close()
}

// With E2E_DESKTOP and E2E_HEADLESS set to the installed programs, this test also checks the packages of a release.
func TestAWindowAHeadlessNodeAndABrowserTalkAndVote(t *testing.T) {
	h := newHall(t, "chromium")
	h.ana.writes("welcome")
	bea := h.village.laptop(2).member
	bea.addr = "/ip4/0.0.0.0/tcp/4001" // a window always gets --listen
	w := newWindow(newDesktop(t), bea, "")
	w.open("--join", strings.TrimSpace(h.host.command("invite")))
	w.write("Bea")
	w.clickOn(phrase.Continue)
	w.read("welcome")
	w.write("hello from the window")
	w.keys("Return")
	h.ana.hearsFrom("Bea", "hello from the window")
	phone := h.joins(h.address, "Caio")
	phone.sees(row("hello from the window"))
	w.read("Caio")

	h.ana.order(map[string]any{"decision": "Mend the roof", "voters": []string{"Ana", "Bea", "Caio"}})
	id := h.ana.expect("the decision", 1, event("poll")).ID
	h.ana.order(map[string]any{"vote": id, "choices": []int{chat.VoteFor}})
	phone.taps(choice("radio", phrase.PollFor))
	w.read("2 of 3 have voted")
	w.clickOn(phrase.PollAgainst)
	eventually(t, "three votes at the chair", func() bool { return strings.Contains(h.host.command("cards", "lobby"), "3 of 3 have voted") })
	h.ana.order(map[string]any{"close": id})
	eventually(t, "the result at the chair", func() bool { return strings.Contains(h.host.command("history"), "For: 2") })
	w.read(phrase.Carried)
	phone.sees(row("Final result").with(wording(phrase.Carried)))
	w.close()
}
