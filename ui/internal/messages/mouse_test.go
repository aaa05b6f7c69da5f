package messages

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
)

// answering is a list of texts that can be answered. It notes what is asked of it.
func answering(t *testing.T, texts ...string) (hand mouse, asked *[]string) {
	l, _ := newListWindow(t)
	asked = new([]string)
	note := func(what string) func(string) { return func(s string) { *asked = append(*asked, what+" "+s) } }
	l.MayAnswer = func(string) bool { return true }
	l.OnReply, l.OnLink, l.OnNamedLink = note("reply"), note("open"), note("ask")
	l.OnReact = func(id, emoji string) { note(emoji)(id) }
	l.OnAllReactions = func(id string, _ fyne.Position) { note("all")(id) }
	ms := said(texts...)
	for i := range ms {
		ms[i].Mine = false
	}
	l.SetRows(rowsOf(ms), false, false)
	return mouse{t, l}, asked
}

func (m mouse) move(to fyne.Position) {
	m.list.MouseMoved(&desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: to}})
}

func TestHoverShowsQuickReactionsBesideBubble(t *testing.T) {
	hand, asked := answering(t, "rain?", strings.Repeat("wide ", 60))
	l := hand.list
	if hand.move(hand.over("rain?", true).AddXY(150, 0)); l.hoverBar.key != "" {
		t.Error("they come beside the bubble")
	}
	for i, text := range []string{"rain?", "wide"} {
		hand.move(hand.over(text, false))
		test.WidgetRenderer(l).Layout(l.Size()) // as the toolkit does for new objects
		s, at, size := l.Shape(i+1), l.hoverBar.root.Position(), l.hoverBar.size()
		if l.hoverBar.key != s.row.Key || at.X < s.Top.X+s.Bubble.Width || at.X+size.Width > l.Size().Width+4 {
			t.Fatalf("for %s, the bar of %q is at %v", text, l.hoverBar.key, at)
		}
		to := at.AddXY([]float32{5, size.Width - 5}[i], 10)
		hand.move(to)
		hand.clicks(to, 2)
	}
	if want := []string{"👍 " + l.Rows[1].Key, "all " + l.Rows[2].Key}; !slices.Equal(*asked, want) {
		t.Errorf("asked for %q, want %q", *asked, want)
	}
	l.MayAnswer = func(string) bool { return false }
	if hand.move(hand.over("rain?", false)); l.hoverBar.key != "" {
		t.Error("they come where nobody may write")
	}
}

func TestDoubleClickSelectsWordOnTextAndRepliesBesideIt(t *testing.T) {
	hand, asked := answering(t, "rain today")
	hand.clicks(hand.over("today", false).AddXY(5, 0), 2)
	if got := hand.list.SelectedText(); got != "today" || len(*asked) > 0 {
		t.Errorf("on a word, it selects %q and asks for %q", got, *asked)
	}
	for _, beside := range []float32{6, 300} {
		*asked = nil
		hand.clicks(hand.over("today", true).AddXY(beside, 0), 3)
		if got := hand.list.SelectedText(); got != "" || !slices.Equal(*asked, []string{"reply " + hand.list.Rows[1].Key}) {
			t.Errorf("%v beside the text, it selects %q and asks for %q", beside, got, *asked)
		}
	}
}

func TestASpoilerIsCoveredUntilItIsClicked(t *testing.T) {
	hand, asked := answering(t, "it was ||[the butler](https://example.org/a)||", "and ||the cook||")
	l, at := hand.list, hand.over("the butler", false).AddXY(5, 0)
	if hand.move(at); strings.Contains(drawtest.WordsIn(l.content), "butler") || l.Tip.Root.Visible() {
		t.Error("it can be read")
	}
	hand.clicks(at, 1)
	if words := drawtest.WordsIn(l.content); !strings.Contains(words, "butler") || strings.Contains(words, "cook") || len(*asked) > 0 {
		t.Errorf("after a click, the list reads %q and asks for %q", words, *asked)
	}
	hand.move(at)
	if tip := l.Tip.Text.Text; tip != "https://example.org/a" {
		t.Errorf("the tip of the named link is %q", tip)
	}
	if hand.clicks(at, 1); !slices.Equal(*asked, []string{"ask https://example.org/a"}) {
		t.Errorf("a click on the named link asks for %q", *asked)
	}
}

func TestSearchMatchesAreHighlighted(t *testing.T) {
	hand, _ := answering(t, "a Café by the sea")
	l := hand.list
	v := l.Views[l.Rows[1].Key]
	l.SetFound("cafe")
	if at := hand.over("Café", false); v.used.patches != 1 || v.patches[0].Position().X != at.X-1 {
		t.Fatalf("%d marks, and none at %v", v.used.patches, at)
	}
	if l.SetFound(""); v.used.patches != 0 {
		t.Error("the mark stays")
	}
}

func TestSenderNameAndAvatarStayVisibleInLongRun(t *testing.T) {
	l, _ := newListWindow(t)
	ms := fakenode.Messages(120)
	for i := range ms {
		ms[i].Sender, ms[i].SenderID, ms[i].Mine, ms[i].Time = []string{"Ana", "Bia"}[i/60], fmt.Sprint(i/60), false, ms[0].Time
	}
	l.SetRows(rowsOf(ms), false, false)
	var who string
	l.OnPerson = func(_, name string) { who = name }
	for l.Anchor > 0 {
		l.ScrollBy(17)
		top, low := &l.Rows[l.Anchor], &l.Rows[l.Last-1]
		cut := l.plate.root.Position().Y < 0
		if cut && !l.plate.root.Hidden {
			t.Fatal("the top edge cuts the plate")
		}
		if top.IsMessage() && !top.First && (l.plate.root.Hidden && !cut || l.plate.text.Text != top.Name) {
			t.Fatalf("above a message of %s, the plate reads %q", top.Name, l.plate.text.Text)
		}
		if low.First || l.Rows[l.Last-2].First {
			continue // the face comes in with the run
		}
		at, v := fyne.NewPos(kit.PadEdge+9, l.Size().Height-kit.PadList-9), l.Views[low.Key]
		mouse{t, l}.clicks(at, 1)
		if !slices.Contains(v.Root.Objects, fyne.CanvasObject(v.avatar)) || !inside(at, v.Root.Position().Add(v.avatar.Position()), v.avatar.Size()) || who != low.Name {
			t.Fatalf("the face of %s is at %v, and a click shows %q", low.Name, v.Root.Position().Add(v.avatar.Position()), who)
		}
	}
	if !l.plate.root.Hidden {
		t.Error("the plate stays beside the name")
	}
}
