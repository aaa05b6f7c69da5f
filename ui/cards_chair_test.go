package ui

import (
	"os"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/ui/internal/cards"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/sheetstest"
)

func TestSpeakerMenuShowsNameAndMovesSpeakerUp(t *testing.T) {
	speakers := cardOf(chat.CardSpeakers, "Debate", "Kim", "Leo")
	speakers.Chair = true
	s := newMeeting(t, speakers)
	v := s.win.shown.Cards.Docked[0]
	s.win.room.Cards.Press(v, &cards.Draw(v, 300, cards.LocalState{}).Spots[1], fyne.Position{})
	if words := drawtest.WordsIn(s.win.win.Canvas().Overlays().Top()); !strings.Contains(words, "Leo") {
		t.Errorf("the menu says %q", words)
	}
	if os.Getenv("TERTULIA_SHOTS") != "" {
		drawtest.SavePicture(t, "cards-menu", s.win.win.Canvas().Capture())
	}
	s.press(fyne.KeyDown, fyne.KeyReturn)
	s.moved(chat.Move{Do: chat.DoUp, Item: "2"})
}

func TestNewPollIsScrolledIntoViewInOpenCardsSheet(t *testing.T) {
	speakers := cardOf(chat.CardSpeakers, "Debate", strings.Fields("Kim b c d e f")...)
	speakers.Seconds, speakers.Items[0].Now, speakers.Items[0].Time = 60, true, time.Now()
	s := newMeeting(t, cardOf(chat.CardQuestions, "Ask", strings.Fields("a b c d e f")...), speakers)
	c := s.win.win.Canvas()
	s.win.win.Resize(fyne.NewSize(1200, 500))
	s.win.room.Cards.ShowOpen()
	poll := cardOf(chat.CardPoll, "Lunch?", "soup", "salad")
	poll.ID, poll.Until = "new", time.Now().Add(time.Minute)
	s.node.change(func() { s.node.cards = append(s.node.cards, poll) })
	s.Until("the vote", func() bool { return len(sheetstest.OnTop[*cards.Widget](s)) == 3 })
	face := sheetstest.OnTop[*cards.Widget](s)[0]
	if top := s.win.app.Driver().AbsolutePositionForObject(face).Y; face.View.ID != poll.ID || top <= 0 || top+face.Size().Height > c.Size().Height {
		t.Errorf("the vote begins at %v in a window of %v", top, c.Size())
	}
	if os.Getenv("TERTULIA_SHOTS") != "" {
		drawtest.SavePicture(t, "cards-new-vote", c.Capture())
	}
}
