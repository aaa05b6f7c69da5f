package present

import (
	"cmp"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/view/rowview"
)

// rowIn returns the row of m as the only message of a range.
func rowIn(r rowview.MessageRange, m chat.Message) rowview.Row {
	m.ID = cmp.Or(m.ID, "only")
	r.Messages = []chat.Message{m}
	rows := r.Rows()
	return rows[len(rows)-1]
}

func TestOnlyTheReaderIsCalledYou(t *testing.T) {
	marta, cron := chat.Person{ID: "m", Name: "Marta"}, chat.Person{ID: "c", Name: "Cron"}
	reader := readerID([]chat.Member{{People: []chat.Person{{ID: "other", Name: "Marta"}}}, {Self: true, People: []chat.Person{marta, cron}}}, "Marta")
	for want, m := range map[string]chat.Message{
		"You left":                      {Kind: chat.KindLeft, Mine: true, SenderID: "m", Change: chat.Change{Who: "Marta"}},
		"Cron left":                     {Kind: chat.KindLeft, Mine: true, SenderID: "c", Change: chat.Change{Who: "Cron"}},
		"You gave up your admin rights": {Kind: chat.KindDemoted, Mine: true, SenderID: "m", Change: chat.Change{Who: "Marta", By: "Marta"}},
		"You deleted this message.":     {Kind: chat.KindText, SenderID: "n", DeletedBy: marta},
		"Cron deleted this message.":    {Kind: chat.KindText, SenderID: "n", DeletedBy: cron},
	} {
		if r := rowIn(rowview.MessageRange{Lang: locale.English, ReaderID: reader}, m); r.Text+r.Note != want {
			t.Errorf("it reads %q, want %q", r.Text+r.Note, want)
		}
	}
	pins := pinsFor(locale.English, []chat.Message{{PinnedBy: marta}, {PinnedBy: cron}}, reader)
	if pins[0].PinnedBy.Called() != "you" || pins[1].PinnedBy != cron {
		t.Errorf("they are pinned by %v and %v", pins[0].PinnedBy, pins[1].PinnedBy)
	}
}
