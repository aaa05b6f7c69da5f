//go:build e2e

package e2e

import (
	"fmt"
	"testing"
)

func TestWindowJumpsToMentionsAndMarksOnlyShownMessagesRead(t *testing.T) {
	w, other := newWindow(newDesktop(t), newMember(t, "ana"), ""), newMember(t, "n1")
	w.open("--join", other.up("--bootstrap").Invite)
	w.introduce("Ana")
	w.shows("lobby")
	bruno := other.attach("Bruno", "--room", "lobby", "--follow")
	unread := func(want int) {
		t.Helper()
		eventually(t, fmt.Sprint(want, " are unread"), func() bool {
			r, _ := w.room("lobby")
			return r.Unread == want
		})
	}
	write := func(stem string, n int) {
		for i := range n {
			fmt.Fprintf(bruno.stdin, "%s %d\n", stem, i)
		}
	}
	write("oats", 40)
	w.press("oats 38", wheelUp)
	w.do("click", "--repeat", "30", "--delay", "10", wheelUp)
	w.read(label(t, "textNewMessages"))
	unread(0)
	for _, stem := range []string{"rye", "barley"} {
		write(stem, 30)
		fmt.Fprintln(bruno.stdin, "@Ana, is the", stem, "ripe?")
	}
	write("wheat", 30)
	unread(92)

	w.clickOn("@ 2 for you")
	w.read("rye 29")
	w.read("@ 1 for you")
	unread(92)

	w.write("later")
	w.keys("Return")
	other.has("lobby", "later")
	unread(92)
	w.keys("ctrl+End")
	unread(0)
	w.close()
	w.open()
	w.clickOn("@ 1 for you")
	w.read("barley 29")
	w.gone("@ 1 for you")
	w.close()
}
