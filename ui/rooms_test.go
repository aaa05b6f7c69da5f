package ui

import (
	"fmt"
	"image"
	"image/color"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/widget"
	"rsc.io/qr"

	"tertulia/chat"
	"tertulia/node/invite"
)

// inRooms is a window that shows the rooms of furnish.
func inRooms(t *testing.T) (*fakeNode, *stage) {
	t.Helper()
	n := newFakeNode()
	furnish(n)
	n.members = threeMembers()
	s := newStage(t, n)
	s.until("the first room", func() bool { return s.win.shown.room == "a" })
	return n, s
}

// words is what the sheet on top says.
func (s *stage) words() string {
	var out []string
	for _, t := range onTop[*widget.RichText](s) {
		out = append(out, t.String())
	}
	return strings.Join(out, "\n")
}

func (s *stage) press(text string) {
	s.t.Helper()
	b := s.button(text)
	if b == nil || b.Disabled() {
		s.t.Fatalf("no button %q to press", text)
	}
	test.Tap(b)
}

func (s *stage) said(n *fakeNode, prefix string, want ...string) {
	s.t.Helper()
	s.until(prefix, func() bool { return slices.Equal(n.said(prefix), want) })
}

func TestOnlyWhoStartedARoomIsOfferedToChangeIt(t *testing.T) {
	for _, rules := range []bool{true, false} {
		t.Run(fmt.Sprint(rules), func(t *testing.T) {
			n, s := inRooms(t)
			if n.members[0].Creator, n.members[1].Creator = rules, !rules; !rules {
				n.members[0].Admin, n.members[1].Admin = 0, 1
			}
			room := *s.room("a")
			labels := []string{}
			for _, item := range s.win.menu.roomMenuItems(room, rules) {
				labels = append(labels, item.Label)
			}
			if slices.Contains(labels, textRename) != rules || !slices.Contains(labels, textLeave) {
				t.Errorf("menu = %q", labels)
			}
			s.win.dialogs.showRoom(room)
			s.until("the room's sheet", s.sheetOpen)
			s.press(textAdvanced)
			if (s.button(textRename) != nil) != rules || (s.button(textSwitch) != nil) != rules {
				t.Errorf("to rename: %v, to switch: %v", s.button(textRename), s.button(textSwitch))
			}
			s.closeSheets()
			s.win.dialogs.showMembers(room)
			s.until("the members", s.sheetOpen)
			for i, may := range []bool{false, rules, rules} { // oneself, and two others
				test.Tap(onTop[*cardButton](s)[i])
				if (s.button(textRemoveMember) != nil) != may {
					t.Errorf("the %d. member can be removed: %v", i, !may)
				}
				s.press(textClose)
			}
			s.closeSheets()
			s.win.dialogs.askLeave(room)
			s.until("the question", s.sheetOpen)
			if strings.Contains(s.words(), "nobody can rename it") != rules {
				t.Errorf("the sheet says %q", s.words())
			}
		})
	}
}

func TestTheOrderIsSwitchedAfterAnExplanation(t *testing.T) {
	n, s := inRooms(t)
	s.win.dialogs.showRoom(*s.room("a"))
	s.until("the room's sheet", s.sheetOpen)
	s.press(textAdvanced)
	s.press(textSwitch)
	for _, want := range []string{textLeaderAbout, textSwitchAbout} {
		if !strings.Contains(s.words(), want) {
			t.Errorf("the sheet does not say %q", want)
		}
	}
	if s.win.win.Canvas().Focused() != s.button(textCancel) {
		t.Error("Enter alone switches the order")
	}
	s.press(textSwitch)
	s.said(n, "switch", "switch a leader")
	s.until("the sheet's end", func() bool { return !s.sheetOpen() })
	s.until("the other mark", func() bool { return s.win.header.room.Order == chat.Leader })
}

func TestARoomIsRenamedLeftAndRidOfAMember(t *testing.T) {
	n, s := inRooms(t)
	s.win.dialogs.askRename(*s.room("a"))
	name, ok := s.win.win.Canvas().Focused().(*entry)
	if !ok || name.SelectedText() != "Book circle" {
		t.Fatal("the name is not there to be typed over")
	}
	test.Type(name, "Evening circle")
	press(name, fyne.KeyReturn)
	s.said(n, "rename", "rename a Evening circle")
	s.until("the name", func() bool { return !s.sheetOpen() && s.win.header.room.Name == "Evening circle" })

	s.win.dialogs.showMembers(*s.room("a"))
	s.until("the members", s.sheetOpen)
	test.Tap(onTop[*cardButton](s)[2])
	s.press(textRemoveMember)
	if !strings.Contains(s.words(), "n3 will no longer get messages") {
		t.Fatalf("the sheet says %q", s.words())
	}
	s.press(textRemove)
	s.said(n, "remove", "remove a peer-n3")
	s.until("two members", func() bool { return len(onTop[*cardButton](s)) == 2 })
	s.closeSheets()

	s.win.dialogs.askLeave(*s.room("a"))
	s.until("the question", s.sheetOpen)
	s.escape()
	if s.sheetOpen() || len(n.said("leave")) != 0 {
		t.Fatal("Escape does not leave it at that")
	}
	s.win.dialogs.askLeave(*s.room("a"))
	s.until("the question", s.sheetOpen)
	s.press(textLeaveConfirm)
	s.said(n, "leave", "leave a")
	s.until("another room", func() bool { return s.win.shown.room == "b" && !s.sheetOpen() })
}

func TestMembersAreCalledByTheNamesOfThoseWhoWrite(t *testing.T) {
	n, s := inRooms(t)
	n.members[0].Title = "Ana"
	n.members[1].Title, n.members[1].People = "Bob", []chat.Person{{Name: "Bob", ID: "id-Bob", Owner: true}}
	n.members[2].Title, n.members[2].Name = "Bob (~x)", "Bob" // where nobody has written yet
	s.win.dialogs.showMembers(*s.room("a"))
	s.until("the members", s.sheetOpen)
	var got []string
	for _, c := range onTop[*cardButton](s) {
		got = append(got, c.title+", "+c.note+", "+c.below)
	}
	if want := []string{"Ana, You, admin, online", "Bob, , online", "Bob (~x), , away · perhaps not the one you know"}; !slices.Equal(got, want) {
		t.Errorf("the members are shown as %q, want %q", got, want)
	}
	test.Tap(onTop[*cardButton](s)[0])
	if !strings.Contains(s.words(), n.members[0].Fingerprint) {
		t.Errorf("of this computer it says %q", s.words())
	}
	s.press(textCopyFingerprint)
	if got := s.win.app.Clipboard().Content(); got != n.members[0].Fingerprint {
		t.Errorf("copied %q", got)
	}
}

func TestAClickOnAFaceShowsWhoItIs(t *testing.T) {
	n, s := inRooms(t)
	n.members[1].People = []chat.Person{{Name: "Bob", ID: "id-Bob"}}
	s.until("the talk", func() bool { return len(s.win.list.rows) > 0 })
	click := func(name string) {
		t.Helper()
		l := s.win.list
		l.jump(0)
		y := l.offset
		for i := l.anchor; i < l.last; i++ {
			y += l.height(i)
			if r := &l.rows[i]; r.kind == rowMessage && r.last && r.name == name {
				l.Tapped(&fyne.PointEvent{Position: fyne.NewPos(padEdge+sizeAvatar/2, y-sizeAvatar/2)})
				return
			}
		}
		t.Fatalf("no face of %s is in view", name)
	}
	click("Bob")
	s.until("Bob", func() bool { return strings.Contains(s.words(), "Compare these digits with Bob") })
	s.closeSheets()
	click("Carla")
	s.until("who left", s.sheetOpen)
	if c := onTop[*card](s); len(c) != 1 || c[0].below != textNoMember {
		t.Errorf("of somebody who is no member it says %+v", c)
	}
}

func TestAnInviteIsMadeAnewWhenItsLimitsChange(t *testing.T) {
	n, s := inRooms(t)
	n.link = someInvite(time.Time{})
	s.win.dialogs.showInvite(*s.room("a"))
	ready := func() bool { return s.button(textCopyLink) != nil && !s.button(textCopyLink).Disabled() }
	s.until("a link", ready)
	limits := s.selects()
	limits[0].SetSelected(textAlways)
	s.until("a second link", func() bool { return len(n.said("invite")) == 2 && ready() })
	limits[1].SetSelected("1")
	s.said(n, "invite", "invite a 168h0m0s 0", "invite a -1ms 0", "invite a -1ms 1")
	s.until("a third link", ready)
	link := onTop[*widget.Label](s)[0]
	if link.Text != n.link {
		t.Errorf("the link is shown as %q", link.Text)
	}
	s.press(textCopyLink)
	if got := s.win.app.Clipboard().Content(); got != n.link || s.button(textCopied) == nil {
		t.Errorf("copied %q", got)
	}
	n.mu.Lock()
	n.fail = chat.Errorf(chat.CodeDisk, "The disk is full.")
	n.mu.Unlock()
	limits[1].SetSelected("10")
	s.until("the refusal", func() bool { return strings.Contains(s.words(), textDiskTrouble) })
	if link.Text != "" || !s.button(textCopyLink).Disabled() {
		t.Error("a link with other limits than those that are shown can be copied")
	}
}

func TestOpenInvitesAreListedAndRevoked(t *testing.T) {
	n, s := inRooms(t)
	n.link = someInvite(time.Time{})
	until := s.win.loop.now().Add(time.Minute)
	n.invites = []chat.Invite{
		{ID: "1", By: "Bob", Expires: until, Uses: 10, Used: 2},
		{ID: "2", By: "Ana", Link: n.link, Revocable: true},
	}
	s.win.dialogs.showInvite(*s.room("a"))
	s.until("a link", func() bool { return s.button(textCopyLink) != nil && !s.button(textCopyLink).Disabled() })
	s.press(textInvites)
	s.until("the list", func() bool { return s.button(textRevoke) != nil })
	for _, want := range []string{"Expires: " + textOfTime(until, until) + " · Joined: 2 of 10", "Never expires · Joined: 0"} {
		if !strings.Contains(s.words(), want) {
			t.Errorf("the sheet does not say %q: %q", want, s.words())
		}
	}
	s.press(textRevoke) // Bob's is not one's own to end
	s.said(n, "revoke", "revoke a 2")
	s.until("another link in place of the one that was shown", func() bool { return len(n.said("invite")) == 2 })
	s.until("the shorter list", func() bool { return s.button(textRevoke) == nil })
}

func TestACodeIsBlackOnWhiteWithItsQuietZoneAtAnySize(t *testing.T) {
	test.NewTempApp(t)
	link := longInvite()
	p := newQRPicture()
	if !p.set(link) {
		t.Fatal("no code for a long link")
	}
	code, err := qr.Encode(strings.ToUpper(link), qr.L)
	if err != nil {
		t.Fatal(err)
	}
	black := func(img image.Image, x, y int) bool { return img.At(x, y) == color.Color(color.Black) }
	for _, side := range []int{280, 281, 413, 560, 840} {
		img := p.draw(side, side+7)
		module := side / (code.Size + 8)
		left, top := (side-module*code.Size)/2, (side+7-module*code.Size)/2
		if left < 4*module || top < 4*module {
			t.Errorf("at %d the quiet zone is %d by %d pixels, modules of %d", side, left, top, module)
		}
		for y := range side + 7 {
			for x := range side {
				mx, my := (x-left+module)/module-1, (y-top+module)/module-1
				if want := code.Black(mx, my); black(img, x, y) != want {
					t.Fatalf("at %d the pixel %d, %d is black: %v", side, x, y, !want)
				}
			}
		}
	}
	if p.set("tertulia:" + strings.Repeat("a", 5000)); p.code != nil {
		t.Error("a code for what no code can hold")
	}
}

func TestAnInviteIsReadWhileItIsTyped(t *testing.T) {
	n, s := inRooms(t)
	s.win.dialogs.askJoin("")
	field := s.win.win.Canvas().Focused().(*entry)
	now := s.win.loop.now()
	until := now.Add(time.Minute)
	for _, c := range []struct {
		typed, want string
		valid       bool
	}{
		{"nonsense", textInviteWrong, false},
		{someInvite(time.Time{})[:60], textInviteWrong, false},
		{someInvite(now.Add(-400 * 24 * time.Hour)), "has expired", false},
		{someInvite(until), "Expires: " + textOfTime(until, now), true},
		{"Here you go: " + strings.ToUpper(someInvite(time.Time{})) + " see you", "An invite to “Book circle” · Never expires", true},
	} {
		field.SetText(c.typed)
		if !strings.Contains(s.words(), c.want) {
			t.Errorf("of %.20q the sheet says %q, want %q", c.typed, s.words(), c.want)
		}
		if s.button(textJoin).Disabled() == c.valid {
			t.Errorf("of %.20q one can join: %v", c.typed, !c.valid)
		}
		if !c.valid {
			press(field, fyne.KeyReturn)
		}
		if len(n.said("join")) > 0 {
			t.Fatalf("joined by %.20q", c.typed)
		}
	}
	press(field, fyne.KeyReturn)
	s.said(n, "join", "join "+someInvite(time.Time{}))
}

func TestALinkFromOutsideNeverJoinsByItself(t *testing.T) {
	n := newFakeNode()
	s := newStage(t, n)
	link := someInvite(time.Time{})
	s.win.OpenInvite(link) // before anything is shown
	s.until("the name's step", s.win.onboarding.root.Visible)
	n.hold = make(chan struct{}) // the next step may be seen before the call returns
	test.Type(s.win.onboarding.name.entry, "Ana")
	press(s.win.onboarding.name.entry, fyne.KeyReturn)
	s.until("the room's step", s.win.onboarding.starting.Visible)
	close(n.hold)
	s.until("the answer", func() bool { return !s.win.onboarding.busy })
	if s.win.onboarding.invite.link != link || s.win.win.Canvas().Focused() != s.win.onboarding.join {
		t.Fatal("the invite is not there to be taken by one key")
	}
	if got := n.said("join"); len(got) != 0 {
		t.Fatalf("calls = %q", got)
	}
	n.hold = make(chan struct{}) // the room may be seen before the call returns
	press(s.win.onboarding.join, fyne.KeyReturn)
	s.said(n, "join", "join "+link)
	s.until("the room", s.win.main.Visible)
	if s.sheetOpen() {
		t.Error("an invite that was taken is offered again")
	}
	close(n.hold)
	s.until("the answer", func() bool { return !s.win.onboarding.busy })
	if s.sheetOpen() {
		t.Error("an invite that was taken is offered after all")
	}
	s.win.OpenInvite(link) // while it runs
	if !s.sheetOpen() || s.win.win.Canvas().Focused() != s.button(textJoin) || len(n.said("join")) != 1 {
		t.Error("the invite is not offered in a sheet")
	}
}

func TestALinkFromOutsideWaitsForTheRooms(t *testing.T) {
	n := newFakeNode()
	furnish(n)
	s := newStage(t, n)
	s.win.OpenInvite(someInvite(time.Time{}))
	s.until("the offer", func() bool { return s.button(textJoin) != nil && !s.button(textJoin).Disabled() })
	s.closeSheets()
	s.elsewhere(n)
	if s.sheetOpen() || len(n.said("join")) != 0 {
		t.Error("an invite that was waved away is back")
	}
}

func TestRoomsNearbyAreJoinedByOneClick(t *testing.T) {
	n := newFakeNode()
	n.view.Username = "Ana"
	s := newStage(t, n)
	o := s.win.onboarding
	s.until("the room's step", o.starting.Visible)
	if o.near.root.Visible() {
		t.Error("a list of nothing is shown")
	}
	n.mu.Lock()
	n.nearby = []chat.Nearby{{Room: "Book\u202ecircle", RoomID: "near", By: "Bob", Invite: "tertulia:near"}}
	n.mu.Unlock()
	s.until("the room nearby", func() bool { return o.near.root.Visible() && len(o.near.buttons) == 1 })
	test.Tap(o.near.buttons[0])
	s.said(n, "join", "join tertulia:near")
	s.until("the room", s.win.main.Visible)

	n.mu.Lock()
	n.nearby = append(manyNearby(), chat.Nearby{Room: "ours", RoomID: "id-tertulia:near", Invite: "w"})
	n.mu.Unlock()
	s.win.dialogs.askJoin("")
	s.until("the rooms nearby", func() bool { return len(onTop[*card](s)) == 4 })
	for _, c := range onTop[*card](s) {
		if c.title == "ours" {
			t.Error("a room that one is in is offered")
		}
	}
	test.Tap(slices.DeleteFunc(onTop[*button](s), func(b *button) bool { return b.Text != textJoin })[2])
	s.said(n, "join", "join tertulia:near", "join y")
	s.until("the sheet's end", func() bool { return !s.sheetOpen() })
}

func TestANewConversationAsksForANameAndNothingElse(t *testing.T) {
	n, s := inRooms(t)
	s.win.dialogs.askNewRoom()
	if len(s.selects()) != 0 || len(onTop[*toggle](s)) != 0 || len(onTop[*entry](s)) != 1 {
		t.Errorf("it asks %q", s.words())
	}
	name := s.win.win.Canvas().Focused().(*entry)
	press(name, fyne.KeyReturn)
	if !strings.Contains(s.words(), textNameNeeded) {
		t.Error("an empty name is not told of at its field")
	}
	test.Type(name, "Friday")
	if strings.Contains(s.words(), textNameNeeded) {
		t.Error("the remark stays though the name is mended")
	}
	s.press(textAdvanced)
	s.selects()[0].SetSelected(textOrderLeader)
	if !strings.Contains(s.words(), textLeaderAbout) {
		t.Error("what the order means is not told")
	}
	press(name, fyne.KeyReturn)
	s.said(n, "create", "create Friday leader")
	s.until("the room", func() bool { return !s.sheetOpen() && s.win.header.room.Name == "Friday" })
}

func TestSettingsAreSavedOneAfterTheOther(t *testing.T) {
	n, s := inRooms(t)
	s.win.dialogs.showRoom(*s.room("a"))
	s.until("the room's sheet", s.sheetOpen)
	notify, toggles := s.selects()[0], onTop[*toggle](s)
	press(notify, fyne.KeyRight, fyne.KeyRight) // past mentions, while that is being saved
	test.Tap(toggles[0])
	last := "settings a {Notify:none HideRead:true Nearby:false KeepDays:0 FetchBelow:0}"
	s.until("the last of them", func() bool {
		said := n.said("settings")
		return len(said) > 0 && said[len(said)-1] == last
	})
	if got := n.said("settings"); len(got) != 2 || got[0] != "settings a {Notify:mentions HideRead:false Nearby:false KeepDays:0 FetchBelow:0}" {
		t.Errorf("saved %q", got)
	}
	s.until("the settings", func() bool { return s.room("a").Settings.HideRead })
	n.mu.Lock()
	n.fail = chat.Errorf(chat.CodeDisk, "The disk is full.")
	n.mu.Unlock()
	test.Tap(toggles[1])
	s.until("the refusal", func() bool { return strings.Contains(s.words(), textDiskTrouble) })
	if toggles[1].Checked || toggles[0].Checked || notify.Selected != textNone {
		t.Error("the sheet shows what was not saved")
	}
}

func TestTheMenuOfARoomMutesIt(t *testing.T) {
	n, s := inRooms(t)
	room := *s.room("b")
	items := s.win.menu.roomMenuItems(room, false)
	labelled := func(label string) func(*fyne.MenuItem) bool {
		return func(m *fyne.MenuItem) bool { return m.Label == label }
	}
	items[slices.IndexFunc(items, labelled(textMute))].Action()
	s.said(n, "settings", "settings b {Notify:none HideRead:false Nearby:false KeepDays:0 FetchBelow:0}")
	s.until("the mark", func() bool { return s.room("b").Settings.Notify == chat.NotifyNone })
	if !slices.ContainsFunc(s.win.menu.roomMenuItems(*s.room("b"), false), labelled(textUnmute)) {
		t.Error("the menu does not offer to end it")
	}
	marks := func(id string) (names []string) {
		c := newRoomCell(nil)
		c.room = *s.room(id)
		for _, o := range c.draw(fyne.NewSize(290, 60)) {
			if img, ok := o.(*canvas.Image); ok {
				names = append(names, img.Resource.Name())
			}
		}
		return names
	}
	if a, b := marks("a"), marks("b"); len(a) != 0 || len(b) != 1 || !strings.Contains(b[0], "muted") {
		t.Errorf("the marks are %q and %q", a, b)
	}
}

func TestWhoIsWritingStandsInPlaceOfThePreview(t *testing.T) {
	n, s := inRooms(t)
	for _, c := range []struct {
		people []chat.Person
		want   string
	}{
		{nil, "You: Welcome, Dan!"},
		{[]chat.Person{{Name: "Bob\u202e"}}, `Bob\u202e is typing…`},
		{[]chat.Person{{Name: "Bob"}, {Name: "Ana"}}, "Bob and Ana are typing…"},
		{[]chat.Person{{Name: "Bob"}, {Name: "Ana"}, {Name: "Dan"}}, "3 people are typing…"},
	} {
		r := *s.room("a")
		r.Typing = c.people
		if who, text, _ := roomPreview(&r); who+text != c.want {
			t.Errorf("of %v the list says %q, want %q", c.people, who+text, c.want)
		}
	}
	n.mu.Lock()
	n.view.Rooms[0].Typing = []chat.Person{{Name: "Bob"}}
	n.mu.Unlock()
	n.signal()
	s.until("the header's line", func() bool {
		return slices.ContainsFunc(s.win.header.place(fyne.NewSize(600, 52)), func(o fyne.CanvasObject) bool {
			t, ok := o.(*canvas.Text)
			return ok && t.Text == "Bob is typing…"
		})
	})
}

func TestEscapeClosesTheSheetOnTopWhereverTheCursorIs(t *testing.T) {
	_, s := inRooms(t)
	c := s.win.win.Canvas()
	open := func() { s.win.dialogs.askNewRoom() }
	const fields = 4 // name, advanced, cancel, create
	next := c.(interface{ FocusNext() }).FocusNext
	open()
	first := c.Focused()
	for i := range fields {
		if next(); (c.Focused() == first) != (i == fields-1) {
			t.Fatalf("after %d steps the focus is on %T", i+1, c.Focused())
		}
	}
	s.closeSheets()
	for i := range fields {
		open()
		for range i {
			next()
		}
		s.escape()
		if s.sheetOpen() {
			t.Fatalf("Escape does nothing in %T", c.Focused())
		}
	}
	open()
	c.Unfocus()
	s.escape()
	if s.sheetOpen() {
		t.Fatal("Escape does nothing without a focus")
	}
	s.win.dialogs.showMembers(*s.room("a"))
	s.until("the members", s.sheetOpen)
	test.Tap(onTop[*cardButton](s)[1])
	s.press(textRemoveMember)
	s.escape()
	if !s.sheetOpen() || len(onTop[*cardButton](s)) != 3 {
		t.Fatal("Escape closed more than the sheet on top")
	}
	s.escape()
	if s.sheetOpen() || c.Focused() != s.win.composer {
		t.Error("the cursor is not back in the composer")
	}
}

func TestWhatIsTypedAfterAClickIsWrittenInTheOpenRoom(t *testing.T) {
	_, s := inRooms(t)
	c := s.win.win.Canvas()
	c.Unfocus() // as the toolkit does when a button is pressed
	c.OnTypedRune()('h')
	if c.Focused() != s.win.composer || s.win.composer.Text != "h" {
		t.Errorf("the composer holds %q", s.win.composer.Text)
	}
	c.Unfocus()
	s.win.dialogs.askNewRoom()
	c.OnTypedRune()('x')
	s.closeSheets()
	if s.win.composer.Text != "h" {
		t.Errorf("under a sheet the composer took %q", s.win.composer.Text)
	}
	s.win.openNetwork()
	c.Unfocus()
	c.OnTypedRune()('x')
	if s.win.composer.Text != "h" {
		t.Errorf("under the network page the composer took %q", s.win.composer.Text)
	}
}

// A toolkit that finds a new picture paints again, and lays out what has new
// objects: a widget that made them anew each time would be painted for ever.
func TestARoomInTheListIsDrawnAnewOnlyWhenItChanges(t *testing.T) {
	test.NewTempApp(t)
	cell := newRoomCell(nil)
	cell.Resize(fyne.NewSize(280, 60))
	cell.set(chat.Room{ID: "r", Name: "lobby", State: chat.Joined}, false, "")
	r := test.WidgetRenderer(cell)
	was := r.Objects()
	r.Layout(cell.Size())
	if now := r.Objects(); !slices.Equal(now, was) {
		t.Error("laid out at the size it has, it is another")
	}
	cell.set(chat.Room{ID: "r", Name: "foyer", State: chat.Joined}, false, "")
	if slices.Equal(r.Objects(), was) {
		t.Error("it has another name and is not drawn anew")
	}
	was = r.Objects()
	cell.Resize(fyne.NewSize(200, 60))
	if slices.Equal(r.Objects(), was) {
		t.Error("it has another size and is not drawn anew")
	}
}

func TestOnlyWhatChangedIsRead(t *testing.T) {
	n, s := inRooms(t)
	s.elsewhere(n)
	reads := func(change func(), shown func() bool) []string {
		n.mu.Lock()
		n.reads = nil
		change()
		n.mu.Unlock()
		n.signal()
		s.until("the change", shown)
		n.mu.Lock()
		defer n.mu.Unlock()
		return slices.Compact(slices.Sorted(slices.Values(n.reads)))
	}
	writes := reads(func() {
		n.changeRoom("b", func(r *chat.Room) { r.Typing = []chat.Person{{Name: "Bob"}} })
	}, func() bool {
		return slices.ContainsFunc(s.win.shown.view.Rooms, func(r chat.Room) bool { return len(r.Typing) > 0 })
	})
	if !slices.Equal(writes, []string{"room b"}) {
		t.Errorf("somebody writes elsewhere, and read is %q", writes)
	}
	count := len(s.win.shown.messages)
	says := reads(func() {
		n.messages["a"] = append(n.messages["a"], message(len(n.messages["a"]), "Bob"))
	}, func() bool { return len(s.win.shown.messages) > count })
	if !slices.Equal(says, []string{"page a", "room a"}) {
		t.Errorf("somebody said something in the open room, and read is %q", says)
	}
}

func TestARoomGoesOnWithoutComputersThatAreLost(t *testing.T) {
	n, s := inRooms(t)
	room := *s.room("a")
	room.Waiting = chat.Waiting{Reason: chat.WaitReturn, Members: []string{"Carla"}}
	s.win.dialogs.showRoom(room)
	s.until("the room's sheet", s.sheetOpen)
	s.press(textAdvanced)
	if !strings.Contains(s.words(), "until Carla can be reached") {
		t.Errorf("the sheet does not say for whom the room waits: %q", s.words())
	}
	s.press(textRecover)
	if s.win.win.Canvas().Focused() != s.button(textCancel) {
		t.Error("Enter alone goes on without them")
	}
	s.press(textRecover)
	s.said(n, "recover", "recover a")
}

func TestAMemberIsMadeAdminAndThatIsTakenBack(t *testing.T) {
	n, s := inRooms(t)
	s.win.dialogs.showMembers(*s.room("a"))
	s.until("the members", s.sheetOpen)
	test.Tap(onTop[*cardButton](s)[1])
	s.press(textPromote)
	if !strings.Contains(s.words(), "n2 can then invite people and let them in") {
		t.Fatalf("the sheet says %q", s.words())
	}
	s.press(textPromote)
	s.said(n, "promote", "promote a peer-n2")
	s.closeSheets()
	s.win.dialogs.showMembers(*s.room("a"))
	s.until("the mark", func() bool { return len(onTop[*cardButton](s)) == 3 && onTop[*cardButton](s)[1].note == textAdmin })
	test.Tap(onTop[*cardButton](s)[1])
	s.press(textDemote)
	if !strings.Contains(s.words(), "Take back n2’s admin rights?") || len(n.said("demote")) > 0 {
		t.Fatalf("the sheet says %q", s.words())
	}
	s.press(textDemote)
	s.said(n, "demote", "demote a peer-n2")
}

func TestAnElderAdminIsNotOfferedForRemoval(t *testing.T) {
	n, s := inRooms(t)
	n.members[0].Creator, n.members[0].Admin, n.members[1].Creator, n.members[1].Admin = false, 2, true, 1
	s.win.dialogs.showMembers(*s.room("a"))
	s.until("the members", s.sheetOpen)
	for i, may := range []bool{false, false, true} {
		test.Tap(onTop[*cardButton](s)[i])
		if (s.button(textRemoveMember) != nil) != may {
			t.Errorf("the %d. member can be removed: %v", i, !may)
		}
		s.press(textClose)
	}
}

func TestTheOnlyAdminIsAskedToNameAnother(t *testing.T) {
	n, s := inRooms(t)
	said := func(room string) bool {
		return strings.Contains(s.win.notice.text.String(), "Only you can remove members of “"+room) && s.win.notice.root.Visible()
	}
	change := func(f func(*chat.Room)) {
		n.mu.Lock()
		n.changeRoom("a", f)
		n.mu.Unlock()
		n.signal()
	}
	alone := func(is bool) { change(func(r *chat.Room) { r.LoneAdmin = is }) }
	rename := func(name string) {
		change(func(r *chat.Room) { r.Name = name })
		s.until("the change", func() bool { return s.win.header.room.Name == name })
	}
	alone(true)
	s.until("the question", func() bool { return s.win.notice.root.Visible() })
	rename("Evening circle")
	s.until("the question with the new name", func() bool { return said("Evening circle") })
	alone(false)
	s.until("the end of the question, as there is another one", func() bool { return !s.win.notice.root.Visible() })
	alone(true)
	s.until("the question, as that one has gone", func() bool { return said("Evening circle") })

	s.win.notice.dismiss()
	if !s.stateNow().Rooms["a"].Advised {
		t.Error("that the person has closed it is not kept")
	}
	rename("Morning circle")
	if s.win.notice.root.Visible() {
		t.Error("it is asked again")
	}
}

func TestALinkAsksOnceAndOpensARoomThatOneIsIn(t *testing.T) {
	n := newFakeNode()
	twoRooms(n)
	link := someInvite(time.Time{})
	s := newStage(t, n)
	s.until("the room", func() bool { return s.win.shown.room == "a" })
	s.win.OpenInvite(link)
	s.win.OpenInvite(link)
	if sheets := len(s.win.win.Canvas().Overlays().List()); sheets != 1 {
		t.Fatalf("%d sheets ask", sheets)
	}
	to, _ := invite.Parse(link, time.Now())
	s.win.shown.view.Rooms = append(slices.Clone(s.win.shown.view.Rooms), chat.Room{ID: to.Room.String(), State: chat.Joined})
	s.win.OpenInvite(link)
	if s.sheetOpen() {
		t.Error("a member is asked to join")
	}
}
