package ui

import (
	"os"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestDecisionFormScrollsFocusedFieldIntoView(t *testing.T) {
	s := newMeeting(t)
	s.node.change(func() {
		s.node.People = s.node.People[:1]
		s.node.People[0].People = fakenode.OnPhones(chat.MaxVoters - 1)
	})
	s.win.win.Resize(fyne.NewSize(700, 480))
	lines, c := s.form(1), s.win.win.Canvas()
	scroll, title := sheetstest.OnTop[*kit.Scroll](s)[0], sheetstest.OnTop[*kit.WrappedEntry](s)[0]
	inSight := func(what string, o fyne.CanvasObject) {
		t.Helper()
		at := s.win.app.Driver().AbsolutePositionForObject
		if top := at(o).Y - at(scroll).Y; top < -1 || top+o.Size().Height > scroll.Size().Height+1 {
			t.Errorf("%s is out of sight, at %v", what, top)
		}
		if os.Getenv("TERTULIA_SHOTS") != "" {
			drawtest.SavePicture(t, "decision-"+what, c.Capture())
		}
	}
	for i, o := range []fyne.CanvasObject{title, lines[0], lines[1], sheetstest.OnTop[*kit.Toggle](s)[9]} {
		c.Focus(o.(fyne.Focusable))
		was := scroll.Offset.Y
		if test.Scroll(c, s.win.app.Driver().AbsolutePositionForObject(o).AddXY(20, 15), 0, -10); scroll.Offset.Y <= was {
			t.Errorf("part %d of the form keeps the wheel", i)
		}
	}
	motion := strings.Repeat("Build a new shed :) ", 8) + "now"
	if test.Type(title, motion); title.Rows < 3 || title.Size().Height < title.MinSize().Height {
		t.Errorf("a long motion has %d rows in %v", title.Rows, title.Size())
	}
	boxes := sheetstest.OnTop[*kit.Toggle](s)
	if len(boxes) > 2*kit.CardsAtOnce {
		t.Errorf("the form has %d boxes", len(boxes))
	}
	c.Focus(boxes[len(boxes)-1])
	inSight("box", boxes[len(boxes)-1])
	c.Focus(title)
	inSight("motion", title)

	lines[0].SetText("many")
	s.Press("Create")
	inSight("quorum", lines[0])
	for _, text := range sheetstest.OnTop[*widget.RichText](s) {
		if strings.Contains(text.String(), "up to") {
			inSight("error", text)
		}
	}
	lines[0].SetText("")
	c.Focus(lines[1])
	test.Type(lines[1], "799")
	s.press(fyne.KeyReturn)
	inSight("search", lines[1])
	s.Press("Create")
	if got := s.sent().Card; len(got.Voters) != chat.MaxVoters-1 || got.Title != motion {
		t.Errorf("opened %q for %d people", got.Title, len(got.Voters))
	}
}

func TestCardBarShowsCurrentSpeakerDespiteNewerQuestionList(t *testing.T) {
	speakers := cardOf(chat.CardSpeakers, "Budget", "Dora", "Emil")
	speakers.Chair, speakers.Items[0].Now = true, true
	bar := newMeeting(t, speakers, cardOf(chat.CardQuestions, "Ask")).win.room.Cards.Bar
	if words := drawtest.WordsIn(bar.Line); !strings.Contains(words, "Dora is speaking") || bar.Action.Text != "Call Emil" {
		t.Errorf("the bar says %q and %q", words, bar.Action.Text)
	}
}
