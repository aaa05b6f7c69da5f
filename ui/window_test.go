package ui

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
)

func TestOnboardingAsksForNameThenRoomAndOpensIt(t *testing.T) {
	n := fakenode.New()
	s := newStage(t, n)
	o := s.win.onboarding
	s.Until("the name's step", o.Root.Visible)
	if !o.Naming.Visible() || o.Starting.Visible() || s.win.main.Visible() {
		t.Fatal("a node without a name must ask for it alone")
	}
	if s.win.win.Canvas().Focused() != o.Name.Entry {
		t.Error("the cursor is not in the name's field")
	}
	test.Tap(o.Next)
	if !o.Name.Remark.Text.Visible() || len(n.CallsWithPrefix("username")) > 0 {
		t.Error("an empty name was not refused at its field")
	}
	test.Type(o.Name.Entry, " Ana ")
	test.Tap(o.Next)
	s.Until("the room's step", o.Starting.Visible)
	s.Until("buttons that work again", func() bool { return !o.Create.Disabled() })
	if s.win.win.Canvas().Focused() != o.Room.Entry {
		t.Error("the cursor is not in the room's field")
	}
	test.Type(o.Room.Entry, "Friday")
	test.Tap(o.Create)
	s.Until("the room", func() bool { return s.win.main.Visible() && s.win.room.Header.Room.Name == "Friday" })
	if got, want := n.CallsWithPrefix(""), []string{"username Ana", "create Friday lamport"}; !slices.Equal(got, want) {
		t.Errorf("calls = %q, want %q", got, want)
	}
}

func TestOnboardingAsksOnlyForNameIfNodeAlreadyHasARoom(t *testing.T) {
	n := fakenode.New()
	n.State.Rooms = []chat.Room{{ID: "r1", Name: "lobby", State: chat.Joined, Members: 1}}
	n.Messages["r1"] = fakenode.Messages(3)
	s := newStage(t, n)
	o := s.win.onboarding
	s.Until("the name's step", o.Root.Visible)
	test.Type(o.Name.Entry, "Ana")
	test.Tap(o.Next)
	s.Until("the room", s.win.main.Visible)
	if s.win.win.Canvas().Focused() != s.win.room.Editor.Field {
		t.Error("the cursor is not in the composer")
	}
}

func TestJoiningByInviteShowsProgressThenFocusesComposer(t *testing.T) {
	n := fakenode.New()
	n.State.Username = "Ana"
	s := newStage(t, n)
	o := s.win.onboarding
	s.Until("the room's step", o.Starting.Visible)
	n.Fail = chat.Errorf(chat.CodeExpired, "This invite ran out.").WithHint("Ask for another one.")
	test.Type(o.Invite.Entry, fakenode.SomeInvite(time.Time{}))
	test.Tap(o.Join)
	s.Until("the refusal", s.win.notice.Root.Visible)
	if got := s.win.notice.Text.String(); strings.TrimSpace(got) != "This invite ran out. Ask for another one." {
		t.Errorf("notice = %q", got)
	}
	n.Fail = nil
	test.Tap(o.Join)
	s.Until("the room", s.win.main.Visible)
	if got, want := roomtext.RoomState(kit.Lang(), &s.win.room.Header.Room), "Loading messages: 1,200 of 10,000"; got != want {
		t.Errorf("header = %q, want %q", got, want)
	}
	if s.win.room.Editor.Root.Visible() {
		t.Error("one can write what cannot be sent yet")
	}
	n.Mu.Lock()
	n.State.Rooms[0].State = chat.Joined
	n.Mu.Unlock()
	n.Signal()
	s.Until("the composer", s.win.room.Editor.Root.Visible)
	if s.win.win.Canvas().Focused() != s.win.room.Editor.Field {
		t.Error("the cursor is not in the composer")
	}
	n.Mu.Lock()
	n.Fail = chat.Errorf(chat.CodeBusy, "lobby is not joined yet.")
	n.Mu.Unlock()
	test.Type(s.win.room.Editor.Field, "hello")
	s.win.room.Editor.Field.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	s.Until("the refusal", s.win.notice.Root.Visible)
	if got := s.win.room.Editor.Field.Text; got != "hello" {
		t.Errorf("what was not sent became %q", got)
	}
}

func TestSentMessageIsShownAndReadIsMarked(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 5)
	s := newStage(t, n)
	s.Until("five messages", func() bool { return len(s.win.shown.Messages) == 5 })
	if got, want := roomtext.RoomState(kit.Lang(), &s.win.room.Header.Room), "3 members, 2 online"; got != want {
		t.Errorf("header = %q, want %q", got, want)
	}
	test.Type(s.win.room.Editor.Field, "hello")
	s.win.room.Editor.Field.TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	s.Until("the message", func() bool { return len(s.win.shown.Messages) == 6 })
	if got, want := n.CallsWithPrefix("send"), []string{"send hello"}; !slices.Equal(got, want) {
		t.Errorf("calls = %q, want %q", got, want)
	}
	last := s.win.shown.Messages[5]
	s.Until("read mark", func() bool { return slices.Contains(n.CallsWithPrefix("read"), "read lobby "+last.Position) })
}

func TestFailedSendRestoresTextToComposer(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 5)
	s := newStage(t, n)
	s.Until("five messages", func() bool { return len(s.win.shown.Messages) == 5 })
	n.Mu.Lock()
	n.Fail = chat.Errorf(chat.CodeDisk, "The disk is full.").WithHint("Free some space.")
	n.Mu.Unlock()
	test.Type(s.win.room.Editor.Field, "hello")
	s.win.room.Editor.Field.TypedKey(&fyne.KeyEvent{Name: fyne.KeyEnter})
	s.Until("the refusal", s.win.notice.Root.Visible)
	if s.win.room.Editor.Field.Text != "hello" {
		t.Errorf("composer = %q, want what was written", s.win.room.Editor.Field.Text)
	}
}

func TestDraftIsKeptPerRoom(t *testing.T) {
	n := fakenode.New()
	fakenode.Populate(n)
	s := newStage(t, n)
	s.Until("the first room", func() bool { return s.loadedRoom() == "a" })
	test.Type(s.win.room.Editor.Field, "for a")
	s.win.openRoom("b")
	s.Until("the other room", func() bool { return s.loadedRoom() == "b" })
	if s.win.room.Editor.Field.Text != "" {
		t.Errorf("room b's composer holds %q", s.win.room.Editor.Field.Text)
	}
	s.win.openRoom("a")
	s.Until("the first room again", func() bool { return s.loadedRoom() == "a" })
	if s.win.room.Editor.Field.Text != "for a" {
		t.Errorf("room a's composer holds %q, want what was written", s.win.room.Editor.Field.Text)
	}
}

func TestHistoryLoadsByPageWhileItIsRead(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 2000)
	s := newStage(t, n)
	s.Until("a page", func() bool { return len(s.win.shown.Messages) == present.PageMessages })
	list := s.win.room.List
	for list.Rows[0].Key != "day/m/0" {
		before := s.win.shown.Messages[0].ID
		list.Jump(0)
		s.Until("an older page", func() bool { return s.win.shown.Messages[0].ID != before })
		if len(s.win.shown.Messages) > present.FeedMessages {
			t.Fatalf("%d messages held, limit %d", len(s.win.shown.Messages), present.FeedMessages)
		}
	}
	if !s.win.room.Newest.Visible() {
		t.Error("no button to the newest messages")
	}
	test.Tap(s.win.room.Newest)
	s.Until("the newest", func() bool { return list.Stuck && list.Rows[len(list.Rows)-1].Key == "m/1999" })
}

func TestTheTitleCountsWhatIsUnread(t *testing.T) {
	n, s := inRooms(t)
	for _, c := range []struct {
		unread int
		notify chat.Notify
		title  string
	}{{1200, chat.NotifyAll, "Tertulia (1,200)"}, {1200, chat.NotifyNone, "Tertulia"}, {0, chat.NotifyAll, "Tertulia"}, {2, chat.NotifyMentions, "Tertulia (2)"}} {
		n.Mu.Lock()
		n.ChangeRoom("b", func(r *chat.Room) { r.Unread, r.Settings.Notify = c.unread, c.notify })
		n.Mu.Unlock()
		n.Signal()
		s.Until(c.title, func() bool { return s.win.win.Title() == c.title })
	}
}
