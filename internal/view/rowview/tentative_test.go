package rowview

import (
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

func TestOnlyAMarkThatLastsIsExplained(t *testing.T) {
	now := time.Now()
	minority := chat.Room{Online: 2, Waiting: chat.Waiting{Reason: chat.WaitReturn}}
	direct := chat.Room{Kind: chat.Direct, Online: 1}
	for _, c := range []struct {
		name    string
		room    chat.Room
		message chat.Message
		want    bool
	}{
		{"no majority", minority, chat.Message{Kind: chat.KindText, Time: now}, true},
		{"a final message", minority, chat.Message{Kind: chat.KindText, State: chat.Final}, false},
		{"a system line, which has no mark", minority, chat.Message{Kind: chat.KindJoined}, false},
		{"a majority", chat.Room{Online: 3}, chat.Message{Kind: chat.KindText}, false},
		{"the only voter, alone", chat.Room{Waiting: chat.Waiting{Reason: chat.WaitNobody}}, chat.Message{Kind: chat.KindText}, false},
		{"a new direct message", direct, chat.Message{Kind: chat.KindText, Time: now}, false},
		{"a direct message that waits", direct, chat.Message{Kind: chat.KindText, Time: now.Add(-time.Minute)}, true},
	} {
		rows := []Row{RowOf(locale.English, &c.message)}
		if got := HasLastingMark(rows, &c.room, now); got != c.want {
			t.Errorf("%s: %t", c.name, got)
		}
	}
}

func TestTheTooltipExplainsTheMark(t *testing.T) {
	for state, want := range map[chat.State]bool{chat.Tentative: true, chat.Final: false} {
		row := RowOf(locale.English, &chat.Message{Kind: chat.KindText, State: state})
		if tip := TipOf(locale.English, &row); strings.Contains(tip, phrase.NotFinal) != want {
			t.Errorf("a message that is %v has the tip %q", state, tip)
		}
	}
}

func TestATentativeMessageWithoutRecipientsHasNoClock(t *testing.T) {
	for position, want := range map[string]Delivery{chat.BeforeTentative + "01": DeliveryNone, "": DeliveryLocal} {
		m := chat.Message{ID: "m", Kind: chat.KindText, State: chat.Tentative, Mine: true, Position: position}
		rows := MessageRange{Lang: locale.English, Messages: []chat.Message{m}, Room: chat.Room{Members: 1}}.Rows()
		if got := rows[len(rows)-1].Delivery; got != want {
			t.Errorf("at position %q, the delivery is %d, want %d", position, got, want)
		}
	}
}
