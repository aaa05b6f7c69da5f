package present

import (
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
)

func TestStricterOfRoomAndGlobalNotifyLevelApplies(t *testing.T) {
	for _, c := range []struct {
		room chat.Notify
		all  chat.Notify
		want chat.Notify
	}{
		{chat.NotifyAll, chat.NotifyAll, chat.NotifyAll}, {chat.NotifyAll, chat.NotifyMentions, chat.NotifyMentions}, {chat.NotifyAll, chat.NotifyNone, chat.NotifyNone},
		{chat.NotifyMentions, chat.NotifyAll, chat.NotifyMentions}, {chat.NotifyMentions, chat.NotifyNone, chat.NotifyNone}, {chat.NotifyNone, chat.NotifyAll, chat.NotifyNone},
	} {
		if got := alertOf(c.room, c.all); got != c.want {
			t.Errorf("alertOf(%q, %q) = %q, want %q", c.room, c.all, got, c.want)
		}
	}
}

// earLoop is a loop whose clock and node the test moves by hand.
func earLoop(n *fakenode.Node) (l *Session, notes *[]Notification, clock *time.Time) {
	now := fakenode.Start
	notes, clock = &[]Notification{}, &now
	l = Open(n, nil, locale.English, func(func()) {})
	l.Now = func() time.Time { return now }
	l.OnNotify = func(n Notification) { *notes = append(*notes, n) }
	l.feed.room = "a"
	return l, notes, clock
}

func TestNotificationsSkipVisibleMessagesAndAreRateLimited(t *testing.T) {
	n := fakenode.New()
	fakenode.TwoRooms(n)
	n.State.Rooms[1].Unread = 3
	l, notes, clock := earLoop(n)
	look := func() []Notification {
		t.Helper()
		l.view, _ = n.View(t.Context())
		l.feed.Messages = n.Messages["a"]
		*notes = nil
		l.sendNotifications(t.Context())
		return *notes
	}
	if got := look(); len(got) > 0 {
		t.Fatalf("what was there at the start is told: %v", got)
	}
	n.Arrive("a", "Bob", "in the open room", "")
	n.Arrive("b", "Ana", "said by oneself", "")
	if got := look(); len(got) > 0 {
		t.Fatalf("a visible or own message caused a notification: %v", got)
	}
	n.Arrive("b", "Bob", "hello\nthere", "")
	if got := look(); len(got) != 1 || got[0] != (Notification{"b", "Garden", "Bob: hello there", "Open"}) {
		t.Fatalf("told %v", got)
	}
	n.Arrive("b", "Bob", "second", "")
	n.Arrive("b", "Carol", "third", "")
	if got := look(); len(got) > 0 {
		t.Fatalf("told again at once: %v", got)
	}
	if got := l.nextNotification(); !got.Equal(clock.Add(notifyInterval)) {
		t.Errorf("to be told at %v", got)
	}
	*clock = clock.Add(notifyInterval)
	if got := look(); len(got) != 1 || got[0] != (Notification{"b", "Garden (2 new)", "Carol: third", "Open"}) {
		t.Fatalf("told %v", got)
	}
	n.ChangeRoom("b", func(r *chat.Room) { r.Unread = 0 })
	if got := look(); len(got) != 1 || got[0] != (Notification{Room: "b"}) {
		t.Errorf("what was read is not taken away: %v", got)
	}
	l.seen.Store(false)
	*clock = clock.Add(notifyInterval)
	n.Arrive("a", "Bob", "you are away", "")
	if got := look(); len(got) != 1 || got[0].Text != "Bob: you are away" {
		t.Errorf("not told while the window is not in front: %v", got)
	}
}

func TestMentionsLevelNotifiesOnlyOfMentionsAndReplies(t *testing.T) {
	n := fakenode.New()
	fakenode.TwoRooms(n)
	n.State.Rooms[1].Settings.Notify = chat.NotifyMentions
	l, notes, clock := earLoop(n)
	look := func() int {
		t.Helper()
		l.view, _ = n.View(t.Context())
		*notes = nil
		*clock = clock.Add(notifyInterval)
		l.sendNotifications(t.Context())
		return len(*notes)
	}
	look()
	n.Arrive("b", "Bob", "nothing for anybody", "")
	n.People = []chat.Member{{People: []chat.Person{{ID: "1", Name: "Ana Lima"}}}}
	n.Arrive("b", "Bob", "an answer to Bob, for @Ana Lima", "m/3")
	if look() != 0 {
		t.Errorf("a message without a mention caused a notification: %v", *notes)
	}
	n.Arrive("b", "Bob", "Did ana see it?", "")
	if look() != 1 {
		t.Error("not told of the name")
	}
	n.Arrive("b", "Ana", "mine", "")
	n.Arrive("b", "Bob", "an answer to it", "m/6")
	if look() != 1 {
		t.Error("not told of the answer")
	}
	n.ChangeRoom("b", func(r *chat.Room) { r.Settings.Notify = chat.NotifyNone })
	n.Arrive("b", "Bob", "Ana!", "")
	if look() != 0 {
		t.Errorf("told of a muted room: %v", *notes)
	}
}

func TestInitialSyncCausesNoNotifications(t *testing.T) {
	n := fakenode.New()
	fakenode.TwoRooms(n)
	n.ChangeRoom("b", func(r *chat.Room) { r.State = chat.Joining })
	l, notes, _ := earLoop(n)
	look := func() {
		l.view, _ = n.View(t.Context())
		l.sendNotifications(t.Context())
	}
	look()
	for range 40 {
		n.Arrive("b", "Bob", "old", "")
		look()
	}
	n.ChangeRoom("b", func(r *chat.Room) { r.State, r.Progress = chat.Joined, chat.Progress{Have: 5, Want: 9} })
	n.Arrive("b", "Bob", "still old", "")
	look()
	n.ChangeRoom("b", func(r *chat.Room) { r.Progress = chat.Progress{} })
	n.Arrive("b", "Bob", "the last of the old", "")
	look()
	if len(*notes) > 0 {
		t.Fatalf("told of history: %v", *notes)
	}
	n.Arrive("b", "Bob", "new", "")
	look()
	if len(*notes) != 1 || (*notes)[0].Text != "Bob: new" {
		t.Errorf("told %v", *notes)
	}
}

func TestAdminIsNotifiedOncePerNewcomer(t *testing.T) {
	n := fakenode.New()
	fakenode.TwoRooms(n)
	l, notes, _ := earLoop(n)
	look := func(who ...chat.Newcomer) []Notification {
		t.Helper()
		*notes = nil
		n.ChangeRoom("b", func(r *chat.Room) { r.Newcomers = who })
		if err := l.refresh(t.Context(), chat.Changes{All: true}); err != nil {
			t.Fatal(err)
		}
		return *notes
	}
	look()
	if got := look(fakenode.Carla); len(got) != 1 || got[0].Room != "b" || got[0].Text != "“Carla” would like to join." {
		t.Errorf("told %+v", got)
	}
	if got := look(fakenode.Carla); len(got) != 0 {
		t.Errorf("told again: %+v", got)
	}
	if got := look(); len(got) != 1 || got[0] != (Notification{Room: "b"}) {
		t.Errorf("after the answer, the notification does not go: %+v", got)
	}
}

func TestDirectRequestCausesNotification(t *testing.T) {
	r := chat.Room{Kind: chat.Direct, State: chat.Joined, Waiting: chat.Waiting{Reason: chat.WaitRequest}}
	if note, ok := new(notifyState).newDirect(locale.English, &r, false); !ok || note.Text != phrase.Request {
		t.Errorf("the notification is %+v", note)
	}
}

func TestBlockedPersonsMessageCausesNoNotification(t *testing.T) {
	var n notifyState
	m := chat.Message{Kind: chat.KindText, Text: "rude", Blocked: true, Arrival: 1}
	if n.collect([]chat.Message{m}, false, func(*chat.Message) bool { return true }); n.count > 0 {
		t.Error("it notifies")
	}
}

func TestDeletedOrErasedMessageCausesNoNotification(t *testing.T) {
	var n notifyState
	deleted := chat.Message{Kind: chat.KindText, DeletedBy: chat.Person{Name: "Ana"}, Arrival: 1}
	erased := chat.Message{Kind: chat.KindText, Arrival: 2}
	if n.collect([]chat.Message{deleted, erased}, false, func(*chat.Message) bool { return true }); n.count > 0 {
		t.Error("it notifies")
	}
}
