//go:build e2e

package e2e

import (
	"fmt"
	"testing"
)

// visit is a view of the window: how it is opened, a text that only it has, what is
// done there, and how it is left.
type visit struct {
	open  func()
	shows string
	use   func()
	leave func()
}

// visits goes through views. What is typed after each goes into the composer, as the
// draft shows at the end.
func (w *window) visits(all []visit) {
	w.screen.t.Helper()
	typed := ""
	for i, v := range all {
		v.open()
		w.read(v.shows)
		if v.use != nil {
			v.use()
		}
		v.leave()
		w.gone(v.shows)
		letter := string(rune('a' + i))
		w.write(letter)
		typed += letter
	}
	w.composes(typed)
	w.keys("ctrl+a", "BackSpace")
	w.composes("")
}

// tour is a window, and another node where Bruno talks in the lobby.
type tour struct {
	t     *testing.T
	w     *window
	other *member
	bruno *process
}

// say is a text of the window.
func (o *tour) say(name string) string { return label(o.t, name) }

// Each view is opened, used and left with the mouse, then with the keys.
func TestWindowIsNavigableByMouseAndByKeyboard(t *testing.T) {
	o := &tour{t: t, w: newWindow(newDesktop(t), newMember(t, "ana"), ""), other: newMember(t, "n1")}
	o.w.open("--join", o.other.up("--bootstrap").Invite)
	o.w.write("Ana")
	o.w.clickOn(o.say("textContinue"))
	o.w.shows("lobby")
	o.opensConversations()
	o.answers()
	o.opensViews()
	o.readsWhatIsNew()
	o.walksThroughPanes()
	o.usesKeys()
	o.w.rests()
	o.w.close()
}

// A click on a conversation opens it; a new one stands on top.
func (o *tour) opensConversations() {
	t, w := o.t, o.w
	w.clickOn(o.say("textNewRoom"))
	w.write("Garden")
	w.clickOn(o.say("textStart"))
	w.shows("Garden")
	if lobby, garden := w.read("lobby"), w.read("Garden"); garden.Y > lobby.Y {
		t.Error("the new conversation is not on top")
	}
	w.clickOn("lobby")
	w.shows("lobby")
	w.write("said after a click")
	w.clickOn(o.say("textSend"))
	o.other.has("lobby", "said after a click")
}

// An answer, from the menu of a message.
func (o *tour) answers() {
	t, w := o.t, o.w
	o.bruno = o.other.attach("Bruno", "--room", "lobby", "--follow")
	fmt.Fprintln(o.bruno.stdin, "rain?")
	question := w.has("lobby", "rain?")
	w.choose("rain?", rightButton, o.say("textReply"))
	w.write("sunshine")
	w.clickOn(o.say("textSend"))
	if l := o.other.has("lobby", "sunshine"); l.ReplyTo != question.ID {
		t.Errorf("what was said from the menu of %s answers %q", question.ID, l.ReplyTo)
	}
}

func (o *tour) opensViews() {
	w := o.w
	more, shut := o.say("textMore"), func() { w.clickOn(o.say("textClose")) }
	w.visits([]visit{
		{open: func() { w.clickOn(o.say("textInvite")) }, shows: o.say("textByLinkAbout"), leave: shut},
		{open: func() { w.clickOn(o.say("textNetwork")) }, shows: o.say("textDetails"), leave: shut},
		{open: func() { w.clickOn(o.say("textSearch")) }, shows: o.say("textSearchHint"), use: func() {
			w.write("rain")
			w.read("Bruno")
		}, leave: shut},
		{open: func() { w.choose(more, leftButton, o.say("textMembers")) }, shows: o.say("textAdmin"), leave: shut},
		{open: func() { w.choose(more, leftButton, o.say("textAbout")) }, shows: o.say("textWhoJoins"), leave: shut},
		{open: func() { w.clickOn(o.say("textSettings")) }, shows: o.say("textLook"), leave: shut},
		{open: func() { w.clickOn(o.say("textJoin")) }, shows: o.say("textInviteLink"), leave: func() { w.clickOn(o.say("textCancel")) }},
	})
}

// What is new is counted down as one reads.
func (o *tour) readsWhatIsNew() {
	t, w := o.t, o.w
	w.clickOn("Garden")
	w.shows("Garden")
	const many = 60
	for i := range many {
		fmt.Fprintf(o.bruno.stdin, "wheat %d\n", i)
	}
	unread := func(what string, is func(int) bool) {
		t.Helper()
		eventually(t, what, func() bool {
			r, ok := w.room("lobby")
			return ok && is(r.Unread)
		})
	}
	unread("all is new", func(n int) bool { return n == many })
	w.clickOn("lobby")
	unread("what is in view is not", func(n int) bool { return n < many })
	unread("what is below it is", func(n int) bool { return n > many/2 })
	w.press("wheat 1", wheelDown)
	w.do("click", "--repeat", "40", "--delay", "10", wheelDown)
	unread("nothing is new", func(n int) bool { return n == 0 })

	// The wheel leaves the end, a click comes back.
	w.press("wheat 58", wheelUp)
	w.do("click", "--repeat", "30", "--delay", "10", wheelUp)
	w.gone("wheat 58") // the list of conversations has the last one
	w.clickOn(o.say("textNewMessages"))
	w.read("wheat 58")
}

// In a narrow window there is one pane, and a way back.
func (o *tour) walksThroughPanes() {
	w := o.w
	w.do("windowsize", w.id, "500", "640")
	w.clickOn(o.say("textBack"))
	w.clickOn("Garden")
	w.shows("Garden")
	w.clickOn(o.say("textBack"))
	w.clickOn("lobby")
	w.shows("lobby")
	w.do("windowsize", w.id, "1100", "760")
}

// The same by keys.
func (o *tour) usesKeys() {
	t, w := o.t, o.w
	escape := func() { w.keys("Escape") }
	press := func(keys ...string) func() { return func() { w.keys(keys...) } }
	w.visits([]visit{
		{open: press("ctrl+shift+n"), shows: o.say("textDetails"), leave: escape},
		{open: press("ctrl+f"), shows: o.say("textSearchHint"), leave: escape},
		{open: func() { w.keys("ctrl+k"); w.write("quince") }, shows: o.say("textNothing"), leave: escape},
		{open: press("ctrl+comma"), shows: o.say("textLook"), leave: escape},
		{open: press("ctrl+slash"), shows: o.say("textKeyHelp"), leave: escape},
		{open: press("ctrl+Up", "Menu"), shows: o.say("textInfo"), leave: press("Escape", "Escape")},
	})
	w.keys("ctrl+Up", "ctrl+Up", "shift+F10", "Down", "Return")
	w.write("bread")
	w.keys("Return")
	if l, answered := o.other.has("lobby", "bread"), o.other.has("lobby", "wheat 58"); l.ReplyTo != answered.ID {
		t.Errorf("what was said at %s answers %s", answered.ID, l.ReplyTo)
	}
	w.keys("ctrl+Tab")
	w.shows("Garden")
	number := 1
	if w.read("Garden").Y < w.read("lobby").Y {
		number++
	}
	w.keys(fmt.Sprintf("ctrl+%d", number))
	w.shows("lobby")
	w.keys("alt+Down")
	w.shows("Garden")
}
