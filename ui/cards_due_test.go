package ui

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/ui/internal/cards"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/sheetstest"
)

func TestNewPollMovesToTopOfOpenCardsDialog(t *testing.T) {
	s := newMeeting(t, cardOf(chat.CardPoll, "Lunch?", "Soup", "Salad"))
	bar := s.win.room.Cards.Bar
	if bar.Action.Text != "Show ballot" {
		t.Errorf("the bar offers %q", bar.Action.Text)
	}
	bar.Action.OnTapped()
	next := cardOf(chat.CardPoll, "Dinner?", "Fish", "Rice")
	next.ID = "next"
	s.node.change(func() {
		s.node.cards[0].Closed = true
		s.node.cards = append(s.node.cards, next)
	})
	s.Until("the next vote", func() bool { return sheetstest.OnTop[*cards.Widget](s)[0].View.ID == next.ID })
}

func TestAFoldedAgendaShowsItsCurrentItemAndHidesAtLeastThreeRows(t *testing.T) {
	for items, folds := range map[string]bool{"Apologies b c d e f Roof": false, "Apologies b c d e f g Roof": true} {
		t.Run(items, func(t *testing.T) {
			agenda := cardOf(chat.CardAgenda, "Annual meeting", strings.Fields(items)...)
			agenda.Items[len(agenda.Items)-1].Now = true
			words := drawtest.WordsIn(newMeeting(t, agenda).win.room.List)
			if strings.Contains(words, "Show all") != folds || strings.Contains(words, "Apologies") == folds {
				t.Errorf("the card shows %q", words)
			}
		})
	}
}
