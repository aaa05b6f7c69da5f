package ui

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

// lists waits until the list shows these rooms, each named by its id of one letter.
func (s *stage) lists(ids string) {
	s.t.Helper()
	s.Until("the list "+ids, func() bool {
		got := ""
		for _, r := range s.win.rooms.Rooms {
			got += r.ID
		}
		return got == ids
	})
}

func (s *stage) chooseFor(room, label string) {
	items := s.win.menu.items(*s.room(room), false)
	items[slices.IndexFunc(items, func(m *fyne.MenuItem) bool { return m.Label == label })].Action()
}

func (s *stage) pin(id string, kind chat.Kind) {
	s.win.room.Editor.Change(chat.Draft{Kind: kind, ReplyTo: id})
}

// knowing is a window whose person knows Zoe from the rooms.
func knowing(t *testing.T) (*fakenode.Node, *stage) {
	n, s := inRooms(t)
	n.Mu.Lock()
	defer n.Mu.Unlock()
	n.People[1].People = []chat.Person{{Name: "Zoe", ID: "zoe", Owner: true}}
	return n, s
}

func TestPinAndArchiveReorderRoomListAndShortcutsFollowIt(t *testing.T) {
	_, s := inRooms(t)
	s.chooseFor("e", phrase.PinRoom)
	s.chooseFor("b", phrase.ArchiveRoom)
	s.lists("eacd")
	s.key(fyne.Key1, kit.Ctrl)
	s.Until("the pinned room", func() bool { return s.loadedRoom() == "e" })
	s.key(fyne.KeyDown, kit.Alt)
	s.Until("the room below", func() bool { return s.loadedRoom() == "a" })
	s.key(fyne.KeyA, kit.Ctrl|kit.Shift)
	s.lists("ecd")
	s.win.rooms.List.Select(0)
	s.lists("ab")
	s.win.escape()
	s.lists("ecd")
	s.win.rooms.List.Select(0)
	s.win.win.Canvas().Focus(s.win.rooms.List)
	press(s.win.rooms.List, fyne.KeyDown)
	s.key(fyne.KeyA, kit.Ctrl|kit.Shift) // of the room that the keys have marked
	s.lists("a")
	s.chooseFor("a", phrase.UnarchiveRoom)
	s.lists("eabcd")
}

func TestTheOpenRoomStaysMarkedAsUnreadUntilItIsChosenAgain(t *testing.T) {
	n, s := inRooms(t)
	marked := func() bool { return s.room("a").Settings.MarkedUnread }
	s.key(fyne.KeyR, kit.Ctrl)
	s.Until("the mark", marked)
	if s.elsewhere(n); !marked() {
		t.Fatal("the mark goes by itself")
	}
	s.win.rooms.List.Select(0)
	s.Until("no mark", func() bool { return !marked() })
	s.chooseFor("b", phrase.MarkRead)
	s.Until("that b is read", func() bool { return len(n.CallsWithPrefix("read b")) > 0 })
}

func TestSearchListsPersonUntilDirectConversationReplacesThem(t *testing.T) {
	_, s := knowing(t)
	p := s.win.rooms.Search
	test.Type(p.Entry, "zo")
	press(p.Entry, fyne.KeyReturn) // before the people are known
	s.Until("the conversation with her", func() bool { return s.loadedRoom() == "with-zoe" })
	test.Type(p.Entry, "zoe")
	s.Until("that alone", func() bool { return p.None.Hidden && len(p.Items) == 1 && p.Items[0].Key == "with-zoe" })
}

func TestAMessageIsForwardedToAPersonWithoutAConversation(t *testing.T) {
	n, s := knowing(t)
	s.win.room.List.Several.OnForward([]chat.Message{*s.win.shown.Message(s.writes("plan")[0])})
	field := sheetstest.OnTop[*kit.PickerEntry](s)[0]
	test.Type(field, "zoe")
	s.Until("her", func() bool { return len(field.Picker.Items) == 1 })
	press(field, fyne.KeyReturn)
	s.Press(phrase.Send)
	s.Until("the notice", func() bool { return s.says("Forwarded to Zoe") })
	if s.win.shown.Room != "a" {
		t.Errorf("%s is open", s.win.shown.Room)
	}
	s.win.openRoom("with-zoe")
	s.Until("the message there", func() bool {
		return s.loadedRoom() == "with-zoe" && len(s.win.shown.Messages) == 1 && s.win.shown.Messages[0].Text == "plan"
	})
	s.WaitForCalls(n, "direct", "direct zoe")
}

func TestANewConversationInvitesThePeopleWhoAreTicked(t *testing.T) {
	n, s := knowing(t)
	s.win.dialogs.rooms.AskNewRoom()
	test.Type(s.win.win.Canvas().Focused(), "Trip")
	s.Until("the people", func() bool { return len(sheetstest.OnTop[*kit.PickerEntry](s)) == 1 })
	press(sheetstest.OnTop[*kit.PickerEntry](s)[0], fyne.KeyReturn)
	if !s.Reads("To: Zoe") {
		t.Errorf("the sheet says %s", s.Words())
	}
	s.Press(phrase.Start)
	s.Until("who was invited", func() bool { return strings.Contains(s.win.notice.Text.String(), "Invited: Zoe") })
	s.WaitForCalls(n, "invite", "invite id-Trip 0s 1")

	s.win.dialogs.rooms.AskPeople(*s.room("a"))
	s.Until("that she is there already", func() bool { return s.SheetOpen() && s.Reads(phrase.InviteKnownNone) })
}

func TestInviteLinkJoinsWithoutConfirmationOnlyInAcceptedDirectConversation(t *testing.T) {
	for _, why := range []chat.WaitReason{"", chat.WaitRequest} {
		n, s := inRooms(t)
		s.change(n, func(r *chat.Room) { r.Kind, r.Waiting.Reason, r.Members = chat.Direct, why, 2 })
		s.win.room.OpenLink("tertulia:x")
		if s.SheetOpen() != (why != "") {
			t.Errorf("where the room waits for %q, a sheet is open: %t", why, s.SheetOpen())
		}
		if why == "" {
			s.WaitForCalls(n, "join", "join tertulia:x")
		}
	}
}

func TestRoomAndGlobalSearchLoadResultsBeyondFirstPage(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 143)
	s := newStage(t, n)
	s.Until("a page", func() bool { return len(s.win.shown.Messages) > 0 })
	bar := s.win.room.Search.InRoom
	at := func(count, lit string) {
		t.Helper()
		s.Until(count, func() bool { return strings.TrimSpace(bar.Count.String()) == count && s.win.room.List.Lit == lit })
	}
	s.win.pages.openFinder()
	test.Type(bar.Entry, "words")
	at("143 results", "")
	press(bar.Entry, fyne.KeyReturn, fyne.KeyReturn, fyne.KeyF3)
	at("3 of 143", "m/140")
	bar.List.Select(present.PageHits - 1)
	test.Tap(bar.Older)
	at("101 of 143", "m/42")
	test.Tap(bar.Newer)
	at("100 of 143", "m/43")
	if !bar.Root.Visible() || !bar.Results.Visible() || s.win.win.Canvas().Focused() != bar.Entry {
		t.Error("a step ends the search")
	}

	s.win.pages.openSearch()
	p := s.win.rooms.Search
	p.Entry.SetText("words")
	s.Until("a page of hits", func() bool { return len(p.Items) == present.PageHits })
	p.List.ScrollToBottom()
	s.Until("all hits", func() bool { return len(p.Items) == 143 })
	if p.List.GetScrollOffset() == 0 {
		t.Error("the list is back at its top")
	}
}

func TestBarsAndPanelsDoNotRaiseMinimumWindowSize(t *testing.T) {
	n, s := inRooms(t)
	w := s.win
	w.win.Resize(fyne.NewSize(600, 360))
	least := w.win.Content().MinSize()
	s.pin("m/0", chat.KindPinned)
	s.change(n, func(r *chat.Room) { r.Members, r.Forked = 9, []string{"Bob"} })
	s.Until("the pin", w.room.Pins.Root.Visible)
	w.room.Editor.StartReply(w.shown.Message("m/1"))
	w.pages.openFinder()
	test.Type(w.room.Search.InRoom.Entry, "the")
	s.Until("hits", func() bool { return len(w.room.Search.InRoom.Items) > 2 })
	if high := w.room.List.Size().Height; high < 60 {
		t.Errorf("the messages have a height of %v", high)
	}
	w.room.Door.Set(&chat.Room{State: chat.Joined, Newcomers: []chat.Newcomer{{Name: "Kim"}}})
	w.notice.Info("Something failed.", "Try again.")
	if now := w.win.Content().MinSize(); now != least || now.Height > 360 {
		t.Errorf("the window needs %v, and needed %v", now, least)
	}
}

func TestAllPinsAreListedAndLeadToTheirMessages(t *testing.T) {
	_, s := inRooms(t)
	cards := func() []*kit.CardButton { return sheetstest.OnTop[*kit.CardButton](s) }
	for _, id := range []string{"m/0", "m/1", "m/2"} {
		s.pin(id, chat.KindPinned)
	}
	s.Until("the pins", func() bool { return len(s.win.room.Pins.Pins) == 3 })
	test.Tap(s.win.room.Pins.All)
	if all := cards(); len(all) != 3 || all[0].Title != "Ana" || all[0].Note == "" || !s.draws("I have it here") {
		t.Fatalf("the sheet says %s", s.Words())
	}
	s.pin("m/2", chat.KindUnpinned)
	s.Until("one less", func() bool { return len(cards()) == 2 })
	test.Tap(cards()[1])
	s.Until("the oldest", func() bool { return s.win.room.List.Lit == "m/0" && !s.SheetOpen() })
}
