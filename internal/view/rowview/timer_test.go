package rowview

import (
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

func TestDisappearingMessageShowsItsLifetimeBeforeDelivery(t *testing.T) {
	r := RowOf(locale.English, &chat.Message{Kind: chat.KindText, Text: "hi", State: chat.Final, Timer: time.Hour})
	tip := TipOf(locale.English, &r)
	if !strings.HasPrefix(r.Footer, timerMark) || !strings.HasSuffix(tip, "Disappears: 1 hour after delivery") {
		t.Errorf("the footer is %q, and the tip %q", r.Footer, tip)
	}
}

func TestAQuoteSaysThatItsOriginalDisappeared(t *testing.T) {
	cached := map[string]*chat.Message{"1": {Kind: chat.KindText, Text: "secret"}}
	reply := chat.Message{Kind: chat.KindText, Text: "yes", ReplyTo: "1", OriginalDisappeared: true}
	r := MessageRange{Lang: locale.English, Quotes: cached}.row(&reply)
	if r.Quote.Text != phrase.TimerOriginalGone {
		t.Errorf("the quote is %+v", r.Quote)
	}
}
