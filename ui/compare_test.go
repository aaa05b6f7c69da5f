package ui

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/messages"
	"tertulia/ui/internal/sheetstest"
)

func TestComparingCodesMarksPersonAsVerified(t *testing.T) {
	n, s := inRooms(t)
	n.People[1].Title, n.People[1].People = "Bob", []chat.Person{{Name: "Bob", ID: "id-Bob", Owner: true}}
	s.Until("the talk", func() bool { return len(s.win.room.List.Rows) > 0 })
	marked := func() (names []string) {
		for _, r := range s.win.room.List.Rows {
			if r.Verified {
				names = append(names, r.Name)
			}
		}
		return names
	}
	s.win.dialogs.members.ShowMembers(*s.room("a"))
	s.Until("the members", s.SheetOpen)
	sheetstest.OnTop[*kit.CardButton](s)[1].OnTap()
	if strings.Contains(s.Words(), "18460") || s.Button(phrase.WriteTo) == nil {
		t.Errorf("his card says %q", s.Words())
	}
	s.Press(phrase.Compare)
	s.Until("the code", func() bool { return strings.Contains(s.Words(), "18460 89308\n67520 45925\n58446 77006") })
	if s.Button(phrase.Unverify) != nil || len(marked()) > 0 {
		t.Error("Bob has a mark before the code was compared")
	}
	if s.win.win.Canvas().Focused() != s.Button(phrase.Close) {
		t.Error("Enter alone says that the codes match")
	}
	right := func(b *kit.Button) float32 { return b.Position().X + b.Size().Width }
	edge := right(s.Button(phrase.Match))
	s.Press(phrase.Match)
	s.Until("the mark beside his messages", func() bool { return len(marked()) > 0 })
	s.Until("and in his sheet", func() bool { return s.Button(phrase.Match) == nil })
	if got := right(s.Button(phrase.Close)); got != edge {
		t.Errorf("a gap of %v remains after Close", edge-got)
	}
	for _, name := range marked() {
		if name != "Bob" {
			t.Errorf("%s has a mark, too", name)
		}
	}

	l := s.win.room.List
	l.Jump(0)
	y := l.Offset
	for i := l.Anchor; i < l.Last; i++ {
		if r := &l.Rows[i]; r.Verified && r.First {
			over := fyne.NewPos(messages.BubbleLeft+kit.PadBubbleSide+3, y+l.Shape(i).Top.Y+kit.PadBubbleTop+3)
			if what, _, _, _ := l.SpotAt(over); what != messages.SpotName {
				t.Errorf("over the name of Bob the pointer finds %v", what)
			}
		}
		y += l.Height(i)
	}

	s.Press(phrase.Close)
	s.Until("and on his card", func() bool { return sheetstest.OnTop[*kit.Card](s)[0].Verified && s.Reads("it matched") })
	s.Press(phrase.Compare)
	s.Until("the code", func() bool { return s.Button(phrase.Unverify) != nil })
	s.Press(phrase.Unverify)
	s.Until("the question again", func() bool { return s.Button(phrase.Match) != nil })
	s.Press(phrase.Close)
	s.Until("no mark", func() bool { return len(marked()) == 0 && !sheetstest.OnTop[*kit.Card](s)[0].Verified })
}

func TestClickOnNamesakeWarningOpensVerification(t *testing.T) {
	n, s := inRooms(t)
	n.People[2].Title, n.People[2].People = "Dan", []chat.Person{{Name: "Dan", ID: "id-Dan", Owner: true, Namesake: chat.NamesakeKnown}}
	s.Until("the talk", func() bool { return len(s.win.room.List.Rows) > 0 })
	n.Mu.Lock()
	for i := range n.Messages["a"] {
		if m := &n.Messages["a"][i]; m.Kind == chat.KindJoined {
			m.Namesake = chat.NamesakeKnown
		}
	}
	n.Mu.Unlock()
	n.Signal()
	l := s.win.room.List
	at := -1
	s.Until("the warning", func() bool {
		at = slices.IndexFunc(l.Rows, func(r rowview.Row) bool { return r.Kind == rowview.RowNamesake })
		return at >= 0
	})
	if before := l.Rows[at-1]; before.Kind != rowview.RowSystem || !strings.Contains(l.Rows[at].Text, "not the Dan whom you know") || l.Rows[at].Alarm {
		t.Errorf("after %+v it says %+v", before, l.Rows[at])
	}
	l.Jump(at)
	y := l.Offset
	for i := l.Anchor; i < at; i++ {
		y += l.Height(i)
	}
	l.Tapped(&fyne.PointEvent{Position: fyne.NewPos(l.Size().Width/2, y+l.Height(at)/2)})
	s.Until("the code", func() bool { return strings.Contains(s.Words(), "this is really Dan") })
	if c := sheetstest.OnTop[*kit.Card](s); !strings.HasSuffix(c[0].Below, phrase.NamesakeShort) {
		t.Errorf("in the sheet it says %q", c[0].Below)
	}
}
