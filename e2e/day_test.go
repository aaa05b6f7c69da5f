//go:build e2e

package e2e

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

// From the double click to a conversation: a name, and the click on a link that
// somebody sent. The room nearby is in the pictures of make shots.
func TestFirstRunJoinsByInviteLinkAndSendsWithinAMinute(t *testing.T) {
	other := newMember(t, "n1")
	invite := other.up("--bootstrap").Invite
	w := newWindow(newDesktop(t), newMember(t, "ana"), "")
	began := time.Now()
	w.open(invite) // as a desktop does when a link is clicked
	w.introduce("Ana")
	w.keys("Return") // the invite is filled in, and the cursor on its button
	w.shows("lobby")
	w.write("Good morning")
	w.keys("Return")
	other.has("lobby", "Good morning")
	if took := time.Since(began); took > time.Minute {
		t.Errorf("the first minute took %s", took)
	} else {
		t.Logf("from the start to a message on the other node: %s", took.Round(100*time.Millisecond))
	}
	w.close()
}

// day is what a person's day in the window is made of. The parts of the test below
// follow each other, and each begins where the one before ended.
type day struct {
	t      *testing.T
	bus    *sessionBus
	w      *window
	n1, n2 *member
	all    []*member // with the window's own
	lobby  string    // the invite to n1's room
	bruno  *process  // talks in the garden at n1
}

func TestWindowSupportsEverydayUseFromInviteToRestart(t *testing.T) {
	bus := newSessionBus(t)
	d := &day{t: t, bus: bus, w: newWindow(newDesktop(t), newMember(t, "ana"), bus.address), n1: newMember(t, "n1"), n2: newMember(t, "n2")}
	d.all = []*member{d.w.member, d.n1, d.n2}
	d.begins()
	d.invitesTwo()
	d.followsALink()
	d.switchesRooms()
	d.talksToBruno()
	d.findsWhatWasSaid()
	d.switchesTheOrder()
	d.outlivesTheLeader()
	d.isToldFromTheTray()
	d.startsAgain()
	d.agreesWithAll()
}

// The first start asks for a name, then for a first conversation.
func (d *day) begins() {
	w := d.w
	w.open(quick...)
	w.introduce("Ana")
	w.write("Garden")
	w.keys("Return")
	w.shows("Garden")
}

// The invite is copied from its sheet, and pasted.
func (d *day) invitesTwo() {
	t, w := d.t, d.w
	w.read(label(t, "textAlone"))
	w.opens("the invite", func() {
		w.back(1) // the button below the hint
		w.keys("Return")
	})
	w.clickOn(label(t, "textByLink"))
	w.read("It works") // this line loads last, and moves everything below it
	w.still()
	w.clickOn(label(t, "textLinkPicture"))
	eventually(t, "a code for cameras", func() bool { return black(w.grab()) > codePixels })
	w.picture("invite")
	w.clickOn(label(t, "textCopyLink"))
	w.keys("Escape", "ctrl+v")
	var invite string
	eventually(t, "an invite in the composer", func() bool {
		s := w.state()
		invite = s.Rooms[s.Room].Draft
		return strings.HasPrefix(invite, "tertulia:")
	})
	w.keys("ctrl+a", "BackSpace")
	w.composes("")
	d.lobby = d.n1.up(append([]string{"--bootstrap"}, quick...)...).Invite
	d.n1.command("rooms", "join", invite)
	d.n2.up(append([]string{"--join", invite}, quick...)...)
	eventually(t, "all in the garden", func() bool {
		r, ok := w.room("Garden")
		return ok && r.Members == 3 && r.Online == 3
	})
}

// An invite that is clicked is offered by the window that runs already.
func (d *day) followsALink() {
	t, w := d.t, d.w
	w.opens("an offer to join", func() {
		if out, err := w.start(d.lobby).CombinedOutput(); err != nil {
			t.Fatalf("the second start: %v: %s", err, out)
		}
	})
	w.picture("join")
	w.keys("Return")
	w.shows("lobby")
	w.write("hello, square")
	w.keys("Return")
	if l := d.n1.has("lobby", "hello, square"); l.Sender != "Ana" {
		t.Errorf("the sender is %q, not Ana", l.Sender)
	}
	eventually(t, "nobody else in the lobby", func() bool {
		r, ok := w.room("lobby")
		return ok && r.Members == 2
	})
}

// Another room, by a part of its name.
func (d *day) switchesRooms() {
	w := d.w
	w.keys("ctrl+k")
	w.write("gard")
	w.keys("Return")
	w.shows("Garden")
}

// To and fro, with receipts both ways.
func (d *day) talksToBruno() {
	t, w := d.t, d.w
	w.write("typed into the window")
	w.keys("shift+Return")
	w.write("on two lines")
	w.picture("typing")
	w.keys("Return")
	const first = "typed into the window\non two lines"
	d.n1.has("Garden", first)
	d.bruno = d.n1.attach("Bruno", "--room", "Garden", "--follow")
	fmt.Fprintln(d.bruno.stdin, "read in the window")
	answer := d.bruno.expect("a final answer", 1, func(l line) bool { return l.State == "final" && l.Text == "read in the window" })
	w.has("Garden", "read in the window")
	d.bruno.expect("Ana's receipt", 1, func(l line) bool { return l.Event == "read" && l.Reader == "Ana" && l.UpTo >= answer.Index })
	said := d.n1.has("Garden", first)
	fmt.Fprintln(d.bruno.stdin, "/read "+said.ID)
	eventually(t, "Bruno's receipt", func() bool {
		list, err := w.node.Confirmations(t.Context(), "Garden", "Ana", said.ID)
		return err == nil && len(list) == 1 && slices.ContainsFunc(list[0].Readers, func(p chat.Person) bool { return p.Name == "Bruno" })
	})
	w.picture("read")
}

// What was said long ago is found and jumped to.
func (d *day) findsWhatWasSaid() {
	t, w := d.t, d.w
	const many = 60
	fmt.Fprintln(d.bruno.stdin, "a cornflower among the wheat")
	for i := range many {
		fmt.Fprintf(d.bruno.stdin, "wheat %d\n", i)
	}
	w.has("Garden", "wheat "+strconv.Itoa(many-1))
	stands(t, "all of it is final", "Garden", d.all, func(s standing) bool { return s.Tentative == 0 })
	w.opens("the search", func() { w.keys("ctrl+f") })
	w.opens("what was found", func() { w.write("cornfl") })
	w.picture("search")
	w.keys("Return")
	hit := w.has("Garden", "a cornflower among the wheat")
	eventually(t, "the message in view", func() bool {
		s := w.state()
		top := s.Rooms[s.Room].Top
		lines := w.listed("--room", "Garden")
		i := slices.IndexFunc(lines, func(l line) bool { return l.ID == top })
		return i >= 0 && lines[i].Index <= hit.Index && lines[i].Index+many/2 > hit.Index
	})
	w.picture("jump")
	w.keys("Escape", "Escape", "Escape", "Escape") // the search, its mark, perhaps the advice to name a second admin, the look at history
	eventually(t, "the end in view", func() bool {
		s := w.state()
		return s.Rooms[s.Room].Top == ""
	})
}

// The order is switched in the sheet about the room: more, the first of its
// menu, and from the sheet's button back to what is folded, and into it.
func (d *day) switchesTheOrder() {
	t, w := d.t, d.w
	plain := w.still()
	w.opens("the menu", func() {
		w.back(2)
		w.keys("Return")
	})
	w.opens("about the room", func() { w.keys("Down", "Return") })
	w.opens("what a switch means", func() {
		w.back(1 + 1 + 3)                                      // past the row that leaves, and the members
		w.keys("Return", "Tab", "Tab", "Tab", "Tab", "Return") // past three settings
	})
	w.picture("switch")
	w.keys("Tab", "Return")
	// A sheet dims all there is below it.
	eventually(t, "the sheet closes", func() bool { return differ(plain, w.grab()) < len(plain)/3/2 })
	stands(t, "n2 leads three voters", "Garden", d.all, func(s standing) bool {
		return s.Ordering == "leader" && s.Leader == "n2" && len(s.Voters) == 3
	})
}

// The leader dies amid a sentence.
func (d *day) outlivesTheLeader() {
	t, w := d.t, d.w
	w.write("half of it was typed,")
	d.n2.kill()
	w.write(" and then the other half")
	w.keys("Return")
	const halves = "half of it was typed, and then the other half"
	for _, m := range d.all[:2] {
		if l := m.settles("Garden", halves); l.Leader == "n2" {
			t.Errorf("at %s one who was dead ordered it", m.name)
		}
	}
	d.n2.up(quick...)
	d.n2.has("Garden", halves)
}

// Closed, it stays in the tray and tells of what comes; its menu brings it back.
func (d *day) isToldFromTheTray() {
	t, w := d.t, d.w
	w.keys("alt+F4")
	eventually(t, "no window", func() bool { return w.visible() == "" })
	fmt.Fprintln(d.bruno.stdin, "who is there")
	d.bus.told(t, "Garden", "Bruno: who is there")
	missed := d.bruno.expect("what was missed", 1, func(l line) bool { return l.State == "final" && l.Text == "who is there" })
	receipt := func(l line) bool { return l.Event == "read" && l.Reader == "Ana" && l.UpTo >= missed.Index }
	w.has("Garden", "who is there")
	if d.bruno.count(receipt) > 0 {
		t.Error("what came while the window was closed was said to be read")
	}
	d.bus.choose(t, label(t, "textOpen"))
	eventually(t, "the window again", func() bool { return w.visible() == w.id })
	d.bruno.expect("the receipt of who looks again", 1, receipt)
}

// A restart leaves the draft, the room and the size as they were.
func (d *day) startsAgain() {
	t, w := d.t, d.w
	w.do("windowactivate", "--sync", w.id, "windowsize", w.id, "940", "640")
	for _, name := range []string{"lobby", "Garden"} { // advice comes when a conversation is opened, as it is by a start
		room, _ := w.room(name)
		w.keys("alt+Down")
		eventually(t, name+" is open", func() bool { return w.state().Room == room.ID })
	}
	w.write("here I am") // which ends what is new
	w.keys("Return")
	d.n1.has("Garden", "here I am")
	w.write("begun before the restart")
	w.composes("begun before the restart")
	eventually(t, "the size is kept", func() bool { s := w.state(); return s.Width == 940 && s.Height == 640 })
	before := w.still()
	d.bus.choose(t, label(t, "textQuit"))
	w.ends()
	w.bus = "" // without a tray from here on
	w.open(quick...)
	eventually(t, "the window as it was", func() bool {
		now := w.grab()
		return len(now) == len(before) && differ(before, now) < len(before)/3/openPixels
	})
	w.picture("restarted")
	w.write(", ended after it")
	w.keys("Return")
	d.n1.has("Garden", "begun before the restart, ended after it")
}

// All hold the same.
func (d *day) agreesWithAll() {
	t, w := d.t, d.w
	stands(t, "everything is final", "Garden", d.all, func(s standing) bool { return s.Tentative == 0 && s.Diverged == 0 })
	eventually(t, "the same history everywhere", func() bool {
		want := d.n1.listed("--room", "Garden")
		return slices.Equal(want, d.n2.listed("--room", "Garden")) && slices.Equal(want, w.listed("--room", "Garden"))
	})

	// Without a tray, closing ends it.
	w.keys("alt+F4")
	w.ends()
}
