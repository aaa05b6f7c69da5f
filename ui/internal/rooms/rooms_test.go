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

func TestTheHeaderSaysWhoIsThereAndWhetherPhonesCanJoin(t *testing.T) {
	room := chat.Room{
		ID: "a", State: chat.Joined, Members: 5, Online: 3,
		Last: &chat.Message{State: chat.Tentative}, Waiting: chat.Waiting{Reason: chat.WaitReturn, Members: []string{"Ana"}}, // messages still arrive
	}
	for open, want := range map[string]string{"b": "5 members, 3 online", "a": "5 members, 3 online · open to phones"} {
		h := Header{Room: room, phones: []string{open}}
		if got, _ := h.about(); got != want {
			t.Errorf("the header says %q, want %q", got, want)
		}
	}
}

func TestEveryNotifyLevelAndOrderingModeHasDisplayName(t *testing.T) {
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
