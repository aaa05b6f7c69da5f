package rooms

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/ui/internal/kit"
)

// A toolkit that finds a new picture paints again, and lays out what has new
// objects: a widget that made them anew each time would be painted for ever.
func TestARoomInTheListIsDrawnAnewOnlyWhenItChanges(t *testing.T) {
	test.NewTempApp(t)
	cell := NewRoomCell(nil)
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

func TestTheHeaderSaysWhoseComputerMessagesWaitFor(t *testing.T) {
	waits := func(reason chat.WaitReason, last chat.State, members ...string) chat.Room {
		return chat.Room{State: chat.Joined, Members: 5, Online: 3, Last: &chat.Message{State: last}, Waiting: chat.Waiting{Reason: reason, Members: members}}
	}
	enough := func(some int, members ...string) chat.Room {
		r := waits(chat.WaitReturn, chat.Tentative, members...)
		r.Waiting.Enough = some
		return r
	}
	const usual = "5 members, 3 online"
	for _, c := range []struct {
		name string
		room chat.Room
		want string
	}{
		{"the only admin is away", waits(chat.WaitReturn, chat.Tentative, "Ana"), "Until Ana’s computer is on, the newest messages may change places."},
		{"two are away", waits(chat.WaitReturn, chat.Tentative, "Ana", "Ben"), "Until the computers of Ana and Ben are on, the newest messages may change places."},
		{"one of two has to return", enough(1, "Ana", "Ben"), "Until Ana or Ben’s computer is on, the newest messages may change places."},
		{"two of three have to return", enough(2, "Ana", "Ben", "Cid"), "Until the computers of 2 of Ana, Ben and Cid are on, the newest messages may change places."},
		{"nothing has been said since", waits(chat.WaitReturn, chat.Final, "Ana"), usual},
		{"somebody is soon left out", waits(chat.WaitAnswer, chat.Tentative, "Ana"), usual},
	} {
		h := Header{Room: c.room}
		if got, _ := h.about(); got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

func TestEveryChoiceOfARoomHasAName(t *testing.T) {
	for _, n := range notifies {
		if kit.Lang().NotifyName(n) == string(n) {
			t.Errorf("%q has none", n)
		}
	}
	for _, o := range allOrders {
		if kit.Lang().OrderName(o) == string(o) {
			t.Errorf("%q has none", o)
		}
	}
}
