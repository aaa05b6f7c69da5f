package welcome

import (
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

func TestWelcomePageAsksForUsernameThenRoom(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(kit.NewTheme("light", "teal", locale.English))
	var answers []string
	var focused fyne.Focusable
	p := New(time.Now, nil)
	p.OnName = func(name string) { answers = append(answers, "name "+name) }
	p.OnCreate = func(room string) { answers = append(answers, "room "+room) }
	p.OnFocus = func(f fyne.Focusable) { focused = f }
	p.Root.Hide()

	p.Set(&present.Snapshot{})
	if focused != p.Name.Entry || p.Starting.Visible() {
		t.Fatal("the page does not ask for the name alone")
	}
	p.Name.Entry.SetText("Ana")
	test.Tap(p.Next)
	p.Set(&present.Snapshot{View: chat.View{Username: "Ana"}})
	if focused != p.Room.Entry || p.Naming.Visible() {
		t.Fatal("the page does not ask for the room alone")
	}
	p.Room.Entry.SetText("Garden")
	test.Tap(p.Create)
	p.SetBusy(true)
	p.Room.Submit()
	if want := []string{"name Ana", "room Garden"}; !slices.Equal(answers, want) {
		t.Errorf("the answers are %q, want %q", answers, want)
	}
}
