package present

import (
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

func TestAWaitingMessageShowsItsTimer(t *testing.T) {
	r := RowOf(locale.English, &chat.Message{Kind: chat.KindText, Text: "hi", Timer: time.Hour})
	tip := TipOf(locale.English, &r)
	if !strings.HasPrefix(r.Footer, timerMark) || !strings.HasSuffix(tip, "Disappears: 1 hour after delivery") {
		t.Errorf("the footer is %q, and the tip %q", r.Footer, tip)
	}
}

func TestAQuoteSaysThatItsOriginalDisappeared(t *testing.T) {
	cached := map[string]*chat.Message{"1": {Kind: chat.KindText, Text: "secret"}}
	reply := chat.Message{Kind: chat.KindText, Text: "yes", ReplyTo: "1", OriginalDisappeared: true}
	r := MessageRange{lang: locale.English, quotes: cached}.row(&reply)
	if r.Quote.Text != phrase.TimerOriginalGone {
		t.Errorf("the quote is %+v", r.Quote)
	}
}

func TestOnlyItsOwnRoomReportsUndeliveredMessagesBesideOtherCauses(t *testing.T) {
	v := chat.View{Warnings: []chat.Warning{
		{Kind: chat.WarnUndelivered, RoomID: "a", Members: []string{"Bob"}, Count: 2},
		{Kind: chat.WarnUpload, RoomID: "a", File: "plan.pdf"},
	}}
	const want = "\n2 disappearing messages or their files were erased without a confirmed delivery to Bob."
	banner, _ := RoomTexts(locale.English, &v, &chat.Room{ID: "a", State: chat.Joined})
	if !strings.Contains(banner, "plan.pdf") || !strings.HasSuffix(banner, want) {
		t.Errorf("the banner is %q", banner)
	}
	if other, _ := RoomTexts(locale.English, &v, &chat.Room{ID: "b", State: chat.Joined}); other != "" {
		t.Errorf("another room's banner is %q", other)
	}
}
