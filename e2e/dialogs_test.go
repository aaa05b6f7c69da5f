//go:build e2e

package e2e

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/testenv"
)

// lobbyWithWitness returns a window that shows a lobby of its own, and the node of another member.
func lobbyWithWitness(t *testing.T) (*window, *member) {
	w, witness := newWindow(newDesktop(t), newMember(t, "ana"), ""), newMember(t, "n1")
	w.open("--bootstrap")
	w.write("Ana")
	w.clickOn(phrase.Continue)
	w.shows("lobby")
	witness.up("--join", strings.TrimSpace(w.command("invite", "lobby")))
	w.read("2 online")
	return w, witness
}

func TestDisappearingMessagesAreSwitchedOnAndOffWithTheMouse(t *testing.T) {
	w, witness := lobbyWithWitness(t)
	for _, step := range []struct{ choice, line, witnessed string }{
		{"After 1 day", "You set new messages to disappear after 1 day", "after 1 day"},
		{phrase.TimerNever, phrase.TimerYouOff, "do not disappear"},
	} {
		w.opens("the conversation info", func() { w.choose(phrase.More, leftButton, phrase.About) })
		w.picture("info")
		w.opens("the choice of a timer", func() { w.clickOn(phrase.Timer) })
		w.read(phrase.TimerField)
		w.clickOn(step.choice)
		w.picture("choice")
		w.clickOn(phrase.Save)
		w.read(step.line)
		eventually(t, "the witness says "+step.witnessed, func() bool {
			return strings.Contains(witness.command("rooms", "disappear", "lobby"), step.witnessed)
		})
	}
	w.close()
}

func TestTheListIsFilteredToUnreadConversationsWithTheMouse(t *testing.T) {
	w, witness := lobbyWithWitness(t)
	for _, name := range []string{"Garden", "Choir"} {
		w.clickOn(phrase.NewRoom)
		w.read(phrase.RoomName)
		w.write(name)
		w.clickOn(phrase.Start)
		w.shows(name)
	}
	w.clickOn(phrase.OnlyUnread)
	w.gone("Garden")
	w.gone("lobby")
	fmt.Fprintln(witness.attach("Bruno", "--room", "lobby", "--follow").stdin, "rain?")
	w.clickOn("lobby")
	w.shows("lobby")
	w.gone("Choir")
	w.clickOn(phrase.OnlyUnread)
	w.read("Garden")
	w.read("Choir")
	w.close()
}

func TestASpellingSuggestionIsAcceptedWithTheMouse(t *testing.T) {
	if _, err := os.Stat("/usr/share/hunspell/en_US.dic"); err != nil {
		testenv.Lacks(t, "hunspell-en-us is needed")
	}
	const misspelt = "neccessary" //nolint:misspell // the test data
	w, witness := lobbyWithWitness(t)
	w.write(misspelt + " ")
	w.composes(misspelt + " ")
	w.choose(misspelt, rightButton, "necessary")
	w.composes("necessary ")
	w.clickOn(phrase.Send)
	witness.has("lobby", "necessary")
	w.close()
}
