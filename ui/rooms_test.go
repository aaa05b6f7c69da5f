package ui

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/rowview"
	"tertulia/node/invite"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/rooms"
	"tertulia/ui/internal/sheetstest"
)

// inRooms is a window that shows the rooms of furnish.
func inRooms(t *testing.T) (*fakenode.Node, *stage) {
	t.Helper()
	n := fakenode.New()
	fakenode.Populate(n)
	n.People = fakenode.ThreeMembers()
	s := newStage(t, n)
	s.Until("the first room", func() bool { return s.loadedRoom() == "a" })
	return n, s
}

func TestRoomEditingAndMemberRemovalAreOfferedOnlyToCreator(t *testing.T) {
	for _, rules := range []bool{true, false} {
		t.Run(fmt.Sprint(rules), func(t *testing.T) {
			n, s := inRooms(t)
			if n.People[0].Creator, n.People[1].Creator = rules, !rules; !rules {
				n.People[0].Admin, n.People[1].Admin = 0, 1
			}
			room := *s.room("a")
			labels := []string{}
			for _, item := range s.win.menu.items(room, rules) {
				labels = append(labels, item.Label)
			}
			if slices.Contains(labels, phrase.EditRoom) != rules || !slices.Contains(labels, phrase.Leave) {
				t.Errorf("menu = %q", labels)
			}
			s.win.dialogs.rooms.ShowRoom(room)
			s.Until("the room's sheet", s.SheetOpen)
			s.Press(phrase.Advanced)
			if (s.Button(phrase.EditRoom) != nil) != rules || (s.Button(phrase.Switch) != nil) != rules {
				t.Errorf("to edit: %v, to switch: %v", s.Button(phrase.EditRoom), s.Button(phrase.Switch))
			}
			s.closeSheets()
			s.win.dialogs.members.ShowMembers(room)
			s.Until("the members", s.SheetOpen)
			for i, may := range []bool{false, rules, rules} { // oneself, and two others
				test.Tap(sheetstest.OnTop[*kit.CardButton](s)[i])
				if (s.Button(phrase.RemoveMember) != nil) != may {
					t.Errorf("the %d. member can be removed: %v", i, !may)
				}
				s.Press(phrase.Close)
			}
			s.closeSheets()
			s.win.dialogs.rooms.AskLeave(room)
			s.Until("the question", s.SheetOpen)
			if strings.Contains(s.Words(), "nobody can rename it") != rules {
				t.Errorf("the sheet says %q", s.Words())
			}
		})
	}
}

func TestSwitchingOrderingModeShowsExplanationFirst(t *testing.T) {
	n, s := inRooms(t)
	s.win.dialogs.rooms.ShowRoom(*s.room("a"))
	s.Until("the room's sheet", s.SheetOpen)
	s.Press(phrase.Advanced)
	s.Press(phrase.Switch)
	for _, want := range []string{phrase.LeaderAbout, phrase.SwitchAbout} {
		if !strings.Contains(s.Words(), want) {
			t.Errorf("the sheet does not say %q", want)
		}
	}
	if s.win.win.Canvas().Focused() != s.Button(phrase.Cancel) {
		t.Error("Enter alone switches the order")
	}
	s.Press(phrase.Switch)
	s.WaitForCalls(n, "switch", "switch a to leader")
	s.Until("the sheet's end", func() bool { return !s.SheetOpen() })
	s.Until("the other mark", func() bool { return s.win.room.Header.Room.Order == chat.Leader })
}

func TestRenameRoomRemoveMemberAndLeave(t *testing.T) {
	n, s := inRooms(t)
	s.win.dialogs.rooms.AskEdit(*s.room("a"))
	name, ok := s.win.win.Canvas().Focused().(*kit.Entry)
	if !ok || name.SelectedText() != "Book circle" {
		t.Fatal("the name is not there to be typed over")
	}
	test.Type(name, "Evening circle")
	press(name, fyne.KeyReturn)
	s.WaitForCalls(n, "rename", "rename a to Evening circle")
	s.Until("the name", func() bool { return !s.SheetOpen() && s.win.room.Header.Room.Name == "Evening circle" })

	s.win.dialogs.members.ShowMembers(*s.room("a"))
	s.Until("the members", s.SheetOpen)
	test.Tap(sheetstest.OnTop[*kit.CardButton](s)[2])
	s.Press(phrase.RemoveMember)
	s.Until("the question", func() bool { return s.Button(phrase.Remove) != nil })
	if !strings.Contains(s.Words(), "n3 will no longer get messages") {
		t.Fatalf("the sheet says %q", s.Words())
	}
	s.Press(phrase.Remove)
	s.WaitForCalls(n, "remove", "remove peer-n3 from a")
	s.Until("two members", func() bool { return len(sheetstest.OnTop[*kit.CardButton](s)) == 2 })
	s.closeSheets()

	s.win.dialogs.rooms.AskLeave(*s.room("a"))
	s.Until("the question", s.SheetOpen)
	s.escape()
	if s.SheetOpen() || len(n.CallsWithPrefix("leave")) != 0 {
		t.Fatal("Escape does not leave it at that")
	}
	s.win.dialogs.rooms.AskLeave(*s.room("a"))
	s.Until("the question", s.SheetOpen)
	s.Press(phrase.LeaveConfirm)
	s.WaitForCalls(n, "leave", "leave room a")
	s.Until("another room", func() bool { return s.loadedRoom() == "b" && !s.SheetOpen() })
}

func TestClickOnAvatarOpensPersonCard(t *testing.T) {
	n, s := inRooms(t)
	n.People[1].People = []chat.Person{{Name: "Bob", ID: "id-Bob"}}
	s.Until("the talk", func() bool { return len(s.win.room.List.Rows) > 0 })
	click := func(name string) {
		t.Helper()
		l := s.win.room.List
		l.Jump(0)
		y := l.Offset
		for i := l.Anchor; i < l.Last; i++ {
			y += l.Height(i)
			if r := &l.Rows[i]; r.Kind == rowview.RowMessage && r.Last && r.Name == name {
				l.Tapped(&fyne.PointEvent{Position: fyne.NewPos(kit.PadEdge+kit.SizeAvatar/2, y-kit.SizeAvatar/2)})
				return
			}
		}
		t.Fatalf("no face of %s is in view", name)
	}
	click("Bob")
	s.Until("Bob", func() bool { return strings.Contains(s.Words(), "this is really Bob") })
	s.closeSheets()
	click("Carla")
	s.Until("who left", s.SheetOpen)
	if c := sheetstest.OnTop[*kit.Card](s); len(c) != 1 || c[0].Below != phrase.NoMember {
		t.Errorf("of somebody who is no member it says %+v", c)
	}
}

func TestOpenInvitesAreListedAndRevoked(t *testing.T) {
	n, s := inRooms(t)
	n.Link = fakenode.SomeInvite(time.Time{})
	until := s.win.session.Now().Add(time.Minute)
	n.Issued = []chat.Invite{
		{ID: "1", By: "Bob", Expires: until, Uses: 10, Used: 2},
		{ID: "2", By: "Ana", Link: n.Link, Revocable: true},
	}
	s.win.dialogs.invites.ShowLink(*s.room("a"))
	s.Until("a link", func() bool { return s.Button(phrase.CopyLink) != nil && !s.Button(phrase.CopyLink).Disabled() })
	s.Press(phrase.Invites)
	s.Until("the list", func() bool { return s.Button(phrase.Revoke) != nil })
	for _, want := range []string{"Expires: " + kit.Lang().Time(until, until) + " · Joined: 2 of 10", "Never expires · Joined: 0"} {
		if !strings.Contains(s.Words(), want) {
			t.Errorf("the sheet does not say %q: %q", want, s.Words())
		}
	}
	s.Press(phrase.Revoke) // Bob's is not one's own to end
	s.WaitForCalls(n, "revoke", "revoke 2 of a")
	s.Until("another link in place of the one that was shown", func() bool { return len(n.CallsWithPrefix("invite")) == 2 })
	s.Until("the shorter list", func() bool { return s.Button(phrase.Revoke) == nil })
}

func TestInviteIsValidatedWhileTyping(t *testing.T) {
	n, s := inRooms(t)
	s.win.dialogs.invites.AskJoin("")
	field := s.win.win.Canvas().Focused().(*kit.Entry)
	now := s.win.session.Now()
	until := now.Add(time.Minute)
	for _, c := range []struct {
		typed, want string
		valid       bool
	}{
		{"nonsense", "This is not an invite.", false},
		{fakenode.SomeInvite(time.Time{})[:60], "This invite is mistyped or incomplete.", false},
		{attachLink("Ana"), "This is an attach link, not an invite", false},
		{fakenode.SomeInvite(now.Add(-400 * 24 * time.Hour)), "This invite expired on", false},
		{fakenode.SomeInvite(until), "Expires: " + kit.Lang().Time(until, now), true},
		{"Here you go: " + strings.ToUpper(fakenode.SomeInvite(time.Time{})) + " see you", "An invite to “Book circle” · Never expires", true},
	} {
		field.SetText(c.typed)
		if !strings.Contains(s.Words(), c.want) {
			t.Errorf("of %.20q the sheet says %q, want %q", c.typed, s.Words(), c.want)
		}
		if s.Button(phrase.Join).Disabled() == c.valid {
			t.Errorf("of %.20q one can join: %v", c.typed, !c.valid)
		}
		if !c.valid {
			press(field, fyne.KeyReturn)
		}
		if len(n.CallsWithPrefix("join")) > 0 {
			t.Fatalf("joined by %.20q", c.typed)
		}
	}
	press(field, fyne.KeyReturn)
	s.WaitForCalls(n, "join", "join "+fakenode.SomeInvite(time.Time{}))
}

func TestExternalInviteLinkNeverJoinsWithoutConfirmation(t *testing.T) {
	n := fakenode.New()
	s := newStage(t, n)
	link := fakenode.SomeInvite(time.Time{})
	s.win.OpenInvite(link) // before anything is shown
	s.Until("the name's step", s.win.onboarding.Root.Visible)
	n.Hold = make(chan struct{}) // the next step may be seen before the call returns
	test.Type(s.win.onboarding.Name.Entry, "Ana")
	press(s.win.onboarding.Name.Entry, fyne.KeyReturn)
	s.Until("the room's step", s.win.onboarding.Starting.Visible)
	close(n.Hold)
	s.Until("the answer", func() bool { return !s.win.onboarding.Busy })
	if s.win.onboarding.Invite.Link != link || s.win.win.Canvas().Focused() != s.win.onboarding.Join {
		t.Fatal("the invite is not there to be taken by one key")
	}
	if got := n.CallsWithPrefix("join"); len(got) != 0 {
		t.Fatalf("calls = %q", got)
	}
	n.Hold = make(chan struct{}) // the room may be seen before the call returns
	press(s.win.onboarding.Join, fyne.KeyReturn)
	s.WaitForCalls(n, "join", "join "+link)
	s.Until("the room", s.win.main.Visible)
	if s.SheetOpen() {
		t.Error("an invite that was taken is offered again")
	}
	close(n.Hold)
	s.Until("the answer", func() bool { return !s.win.onboarding.Busy })
	if s.SheetOpen() {
		t.Error("an invite that was taken is offered after all")
	}
	s.win.OpenInvite(link) // while it runs
	if !s.SheetOpen() || s.win.win.Canvas().Focused() != s.Button(phrase.Join) || len(n.CallsWithPrefix("join")) != 1 {
		t.Error("the invite is not offered in a sheet")
	}
}

func TestExternalInviteLinkIsOfferedOnceAfterRoomsLoad(t *testing.T) {
	n := fakenode.New()
	fakenode.Populate(n)
	s := newStage(t, n)
	s.win.OpenInvite(fakenode.SomeInvite(time.Time{}))
	s.Until("the offer", func() bool { return s.Button(phrase.Join) != nil && !s.Button(phrase.Join).Disabled() })
	s.closeSheets()
	s.elsewhere(n)
	if s.SheetOpen() || len(n.CallsWithPrefix("join")) != 0 {
		t.Error("an invite that was waved away is back")
	}
}

func TestRoomsNearbyAreJoinedByOneClick(t *testing.T) {
	n := fakenode.New()
	n.State.Username = "Ana"
	s := newStage(t, n)
	o := s.win.onboarding
	s.Until("the room's step", o.Starting.Visible)
	if o.Near.Root.Visible() {
		t.Error("a list of nothing is shown")
	}
	n.Mu.Lock()
	n.Offered = []chat.Nearby{{Room: "Book\u202ecircle", RoomID: "near", By: "Bob", Invite: "tertulia:near"}}
	n.Mu.Unlock()
	s.Until("the room nearby", func() bool { return o.Near.Root.Visible() && len(o.Near.Buttons) == 1 })
	test.Tap(o.Near.Buttons[0])
	s.WaitForCalls(n, "join", "join tertulia:near")
	s.Until("the room", s.win.main.Visible)

	n.Mu.Lock()
	n.Offered = append(manyNearby(), chat.Nearby{Room: "ours", RoomID: "id-tertulia:near", Invite: "w"})
	n.Mu.Unlock()
	s.win.dialogs.invites.AskJoin("")
	s.Until("the rooms nearby", func() bool { return len(sheetstest.OnTop[*kit.Card](s)) == 4 })
	for _, c := range sheetstest.OnTop[*kit.Card](s) {
		if c.Title == "ours" {
			t.Error("a room that one is in is offered")
		}
	}
	test.Tap(slices.DeleteFunc(sheetstest.OnTop[*kit.Button](s), func(b *kit.Button) bool { return b.Text != phrase.Join })[2])
	s.WaitForCalls(n, "join", "join tertulia:near", "join y")
	s.Until("the sheet's end", func() bool { return !s.SheetOpen() })
}

func TestANewConversationAsksForANameAndNothingElse(t *testing.T) {
	n, s := inRooms(t)
	s.win.dialogs.rooms.AskNewRoom()
	if len(s.Selects()) != 0 || len(sheetstest.OnTop[*kit.Toggle](s)) != 0 || len(sheetstest.OnTop[*kit.Entry](s)) != 1 {
		t.Errorf("it asks %q", s.Words())
	}
	name := s.win.win.Canvas().Focused().(*kit.Entry)
	press(name, fyne.KeyReturn)
	if !strings.Contains(s.Words(), phrase.NameNeeded) {
		t.Error("an empty name is not told of at its field")
	}
	test.Type(name, "Friday")
	if strings.Contains(s.Words(), phrase.NameNeeded) {
		t.Error("the remark stays though the name is mended")
	}
	s.Press(phrase.Advanced)
	s.Selects()[0].SetSelected(phrase.OrderLeader)
	if !strings.Contains(s.Words(), phrase.LeaderAbout) {
		t.Error("what the order means is not told")
	}
	press(name, fyne.KeyReturn)
	s.WaitForCalls(n, "create", "create Friday leader")
	s.Until("the room", func() bool { return !s.SheetOpen() && s.win.room.Header.Room.Name == "Friday" })
}

func TestTheMenuOfARoomMutesIt(t *testing.T) {
	n, s := inRooms(t)
	room := *s.room("b")
	items := s.win.menu.items(room, false)
	labelled := func(label string) func(*fyne.MenuItem) bool {
		return func(m *fyne.MenuItem) bool { return m.Label == label }
	}
	items[slices.IndexFunc(items, labelled(phrase.Mute))].Action()
	s.chooseInMenu(3) // forever
	s.WaitForCalls(n, "settings", fmt.Sprintf("settings b %+v", chat.RoomSettings{Notify: chat.NotifyNone}))
	s.Until("the mark", func() bool { return s.room("b").Settings.Notify == chat.NotifyNone })
	if !slices.ContainsFunc(s.win.menu.items(*s.room("b"), false), labelled(phrase.Unmute)) {
		t.Error("the menu does not offer to end it")
	}
	marks := func(id string) (names []string) {
		c := rooms.NewRoomCell(nil)
		c.Room = *s.room(id)
		for _, o := range c.Draw(fyne.NewSize(290, 60)) {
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

func TestTypingIndicatorReplacesRoomPreview(t *testing.T) {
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
		if who, text, _ := rowview.RoomPreview(kit.Lang(), &r); who+text != c.want {
			t.Errorf("of %v the list says %q, want %q", c.people, who+text, c.want)
		}
	}
	n.Mu.Lock()
	n.State.Rooms[0].Typing = []chat.Person{{Name: "Bob"}}
	n.Mu.Unlock()
	n.Signal()
	s.Until("the header's line", func() bool {
		return slices.ContainsFunc(s.win.room.Header.Place(fyne.NewSize(600, 52)), func(o fyne.CanvasObject) bool {
			t, ok := o.(*canvas.Text)
			return ok && t.Text == "Bob is typing…"
		})
	})
}

func TestEscapeClosesTheSheetOnTopWhereverTheCursorIs(t *testing.T) {
	_, s := inRooms(t)
	c := s.win.win.Canvas()
	open := func() { s.win.dialogs.rooms.AskNewRoom() }
	const fields = 5 // name, advanced, import, cancel, create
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
		if s.SheetOpen() {
			t.Fatalf("Escape does nothing in %T", c.Focused())
		}
	}
	open()
	c.Unfocus()
	s.escape()
	if s.SheetOpen() {
		t.Fatal("Escape does nothing without a focus")
	}
	s.win.dialogs.members.ShowMembers(*s.room("a"))
	s.Until("the members", s.SheetOpen)
	test.Tap(sheetstest.OnTop[*kit.CardButton](s)[1])
	s.Press(phrase.RemoveMember)
	s.Until("the question", func() bool { return s.Button(phrase.Remove) != nil })
	s.escape()
	if !s.SheetOpen() || len(sheetstest.OnTop[*kit.CardButton](s)) != 3 {
		t.Fatal("Escape closed more than the sheet on top")
	}
	s.escape()
	if s.SheetOpen() || c.Focused() != s.win.room.Editor.Field {
		t.Error("the cursor is not back in the composer")
	}
}

func TestUnfocusedTypingReachesComposerUnlessSheetOrPageCoversIt(t *testing.T) {
	_, s := inRooms(t)
	c := s.win.win.Canvas()
	c.Unfocus() // as the toolkit does when a button is pressed
	c.OnTypedRune()('h')
	if c.Focused() != s.win.room.Editor.Field || s.win.room.Editor.Field.Text != "h" {
		t.Errorf("the composer holds %q", s.win.room.Editor.Field.Text)
	}
	c.Unfocus()
	s.win.dialogs.rooms.AskNewRoom()
	c.OnTypedRune()('x')
	s.closeSheets()
	if s.win.room.Editor.Field.Text != "h" {
		t.Errorf("under a sheet the composer took %q", s.win.room.Editor.Field.Text)
	}
	s.win.pages.openNetwork()
	c.Unfocus()
	c.OnTypedRune()('x')
	if s.win.room.Editor.Field.Text != "h" {
		t.Errorf("under the network page the composer took %q", s.win.room.Editor.Field.Text)
	}
}

func TestWindowReloadsOnlyChangedRoomsAndPages(t *testing.T) {
	n, s := inRooms(t)
	s.elsewhere(n)
	reads := func(change func(), shown func() bool) []string {
		n.Mu.Lock()
		n.Reads = nil
		change()
		n.Mu.Unlock()
		n.Signal()
		s.Until("the change", shown)
		n.Mu.Lock()
		defer n.Mu.Unlock()
		return slices.Compact(slices.Sorted(slices.Values(n.Reads)))
	}
	writes := reads(func() {
		n.ChangeRoom("b", func(r *chat.Room) { r.Typing = []chat.Person{{Name: "Bob"}} })
	}, func() bool {
		return slices.ContainsFunc(s.win.shown.View.Rooms, func(r chat.Room) bool { return len(r.Typing) > 0 })
	})
	if !slices.Equal(writes, []string{"room b"}) {
		t.Errorf("somebody writes elsewhere, and read is %q", writes)
	}
	count := len(s.win.shown.Messages)
	says := reads(func() {
		n.Messages["a"] = append(n.Messages["a"], fakenode.Message(len(n.Messages["a"]), "Bob"))
	}, func() bool { return len(s.win.shown.Messages) > count })
	if !slices.Equal(says, []string{"page a", "room a"}) {
		t.Errorf("somebody said something in the open room, and read is %q", says)
	}
}

func TestSoleAdminIsAdvisedToAppointAnotherUntilDismissed(t *testing.T) {
	n, s := inRooms(t)
	bar := s.win.room.Advice
	change := func(f func(*chat.Room)) {
		n.Mu.Lock()
		n.ChangeRoom("a", f)
		n.Mu.Unlock()
		n.Signal()
	}
	alone := func(is bool) { s.change(n, func(r *chat.Room) { r.LoneAdmin, r.Total = is, adviceAfter }) }
	rename := func(name string) {
		change(func(r *chat.Room) { r.Name = name })
		s.Until("the change", func() bool { return s.win.room.Header.Room.Name == name })
	}
	alone(true)
	s.reopen()
	s.Until("the question", bar.Root.Visible)
	alone(false)
	s.Until("the end of the question, as there is another one", func() bool { return !bar.Root.Visible() })
	alone(true)
	s.reopen()
	s.Until("the question, as that one has gone", bar.Root.Visible)

	bar.Close.OnTapped()
	if !s.stateNow().Rooms["a"].Advised {
		t.Error("that the person has closed it is not kept")
	}
	rename("Morning circle")
	if s.reopen(); bar.Root.Visible() {
		t.Error("it is asked again")
	}
}

func TestInviteLinkPromptsOnceAndNotForJoinedRoom(t *testing.T) {
	n := fakenode.New()
	fakenode.TwoRooms(n)
	link := fakenode.SomeInvite(time.Time{})
	s := newStage(t, n)
	s.Until("the room", func() bool { return s.loadedRoom() == "a" })
	s.win.OpenInvite(link)
	s.win.OpenInvite(link)
	if sheets := len(s.win.win.Canvas().Overlays().List()); sheets != 1 {
		t.Fatalf("%d sheets ask", sheets)
	}
	to, _ := invite.Parse(link, time.Now())
	s.win.shown.View.Rooms = append(slices.Clone(s.win.shown.View.Rooms), chat.Room{ID: to.Room.String(), State: chat.Joined})
	s.win.OpenInvite(link)
	if s.SheetOpen() {
		t.Error("a member is asked to join")
	}
}
