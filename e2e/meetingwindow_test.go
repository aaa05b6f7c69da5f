//go:build e2e

package e2e

import (
	"strings"
	"testing"

	"tertulia/internal/locale/phrase"
)

func TestAPersonHoldsAVoteAndRaisesAHandWithTheMouse(t *testing.T) {
	w, witness := newWindow(newDesktop(t), newMember(t, "ana"), ""), newMember(t, "n1")
	w.open("--join", witness.up("--bootstrap").Invite)
	w.write("Ana")
	w.clickOn(phrase.Continue)
	w.shows("lobby")
	sees := func(what, command, text string) {
		t.Helper()
		eventually(t, what+" at the other member", func() bool { return strings.Contains(witness.command(command), text) })
	}

	w.choose(phrase.MeetMenu, leftButton, phrase.MeetNewDecision)
	w.read("1 of 1 may vote")
	w.write("Mend the roof")
	w.picture("decision")
	w.clickOn(phrase.Start)
	w.clickOn(phrase.PollAgainst)
	w.read("1 of 1 have voted")
	w.clickOn(phrase.PollEnd)
	w.read("Close it for everybody?")
	w.clickOn(phrase.PollEnd)
	sees("the verdict", "history", phrase.NotCarried)

	w.choose(phrase.MeetMenu, leftButton, phrase.MeetNewPoll)
	w.read(phrase.MeetOptions)
	for _, line := range []string{"Lunch?", "soup", "salad"} {
		w.write(line)
		w.keys("Return")
	}
	w.clickOn(phrase.Start)
	w.gone(phrase.MeetOptions)
	w.read(phrase.PollNoVotes)
	w.still()
	w.clickOn("salad")
	w.read("1 vote")

	w.choose(phrase.MeetMenu, leftButton, phrase.CardSpeakers)
	w.clickOn(phrase.Start)
	w.clickOn(phrase.SpeakRaise)
	w.read("1. Ana")
	sees("the hand", "cards", "1. Ana")
	w.picture("cards")
	w.clickOn(phrase.MeetOpen)
	w.read(phrase.Meeting)
	w.clickOn("Call Ana")
	w.read(phrase.SpeakYourTurn)
	w.picture("meeting")
	w.clickOn(phrase.Close)
	w.gone(phrase.Meeting)
	w.write("thanks")
	w.composes("thanks")
	w.close()
}
