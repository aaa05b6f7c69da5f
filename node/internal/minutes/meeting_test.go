package minutes_test

import (
	"encoding/json"
	"errors"
	"slices"
	"strconv"
	"strings"
	"testing"

	"tertulia/chat"
	. "tertulia/node/internal/parttest"
)

func (m *meeting) agenda(items ...string) string {
	return m.openCard(chat.CardSpec{Type: chat.CardAgenda, Title: "Agenda", Options: items})
}

func (m *meeting) moves(id string, moves ...chat.Move) {
	m.t.Helper()
	for _, move := range moves {
		Check(m.t, m.move(id, move))
	}
}

func (m *meeting) decide(spec chat.CardSpec) string {
	spec.Type = chat.CardMotion
	id := m.openCard(spec)
	m.moves(id, chat.Move{Do: chat.DoClose})
	return id
}

func wantText(t *testing.T, text string, wanted map[string]bool) {
	t.Helper()
	for part, want := range wanted {
		if strings.Contains(text, part) != want {
			t.Errorf("%q should be there: %t. The minutes say:\n%s", part, want, text)
		}
	}
}

func TestMinutesCoverTheLastMeetingFromItsFirstItemToItsEnd(t *testing.T) {
	t.Parallel()
	ana := newMeeting(t)
	roll := ana.openCard(chat.CardSpec{Type: chat.CardRoll, Title: "Members", Entries: []chat.RollEntry{{Name: "Gil", Weight: chat.OneVote}}})
	morning := ana.agenda("Roof")
	ana.moves(morning, chat.Move{Do: chat.DoBegin})
	ana.decide(chat.CardSpec{Title: "Mend it"})
	ana.moves(morning, chat.Move{Do: chat.DoClose})

	evening := ana.agenda("Garden")
	floor := ana.openCard(chat.CardSpec{Type: chat.CardSpeakers, Title: "Floor"})
	ana.moves(roll, chat.Move{Do: chat.DoPresent, Item: "Gil"})
	ana.moves(evening, chat.Move{Do: chat.DoBegin}, chat.Move{Do: chat.DoNote, Item: "1", Text: "It is dry.\nVery dry."})
	ana.moves(floor, chat.Move{Do: chat.DoHand}, chat.Move{Do: chat.DoNext})
	vote := ana.decide(chat.CardSpec{Title: "Water it"})
	ana.moves(evening, chat.Move{Do: chat.DoClose})
	ana.moves(vote, chat.Move{Do: chat.DoVoid, Text: "It rains"})
	ana.moves(roll, chat.Move{Do: chat.DoAbsent, Item: "Gil"})
	ana.openCard(lunch())
	ana.agenda("Next year")

	m, _ := ana.drawUp(chat.CardSpec{})
	wantText(t, m.Text(), map[string]bool{
		"1. GARDEN": true, "  | It is dry.\n  | Very dry.\n": true, "Speakers: Ana": true, "Void: It rains": true, "Present (1): Gil": true,
		"Mend it": false, "Lunch?": false, "NEXT YEAR": false,
	})
	agenda := Must(ana.Cards(t.Context(), chat.CardQuery{Room: lobby, IDs: []string{evening}}))(t)[0]
	if from, to := m.Held(); !from.Equal(agenda.Items[0].Time) || !to.Equal(agenda.ClosedAt) {
		t.Errorf("the meeting was held from %v to %v, but its agenda is %+v", from, to, agenda)
	}
}

func TestMinutesStartAtFirstVoteOnAgendaMotion(t *testing.T) {
	t.Parallel()
	ana := newMeeting(t)
	ana.decide(chat.CardSpec{Title: "Earlier"})
	agenda := ana.agenda("Roof")
	ana.moves(agenda, chat.Move{Do: chat.DoAdd, Item: "1", Text: "Mend it", Mover: "Bo"})
	ana.decide(chat.CardSpec{Draft: Must(ana.Cards(t.Context(), chat.CardQuery{Room: lobby, IDs: []string{agenda}}))(t)[0].Items[1].ID})
	ana.moves(agenda, chat.Move{Do: chat.DoClose})
	id := ana.openCard(chat.CardSpec{Type: chat.CardMinutes, Title: "Assembly", Place: "Hall"})
	if c := Must(ana.Cards(t.Context(), chat.CardQuery{Room: lobby, IDs: []string{id}}))(t)[0]; c.Place != "Hall" {
		t.Errorf("the card is %+v", c)
	}
	wantText(t, string(ana.minutesAs(id, chat.MinutesText)), map[string]bool{"1. ROOF": true, "Moved by Bo.": true, "Earlier": false})
	var blocks []chat.MinutesBlock
	Check(t, json.Unmarshal(ana.minutesAs(id, chat.MinutesBlocks), &blocks))
	if !slices.Contains(blocks, chat.MinutesBlock{Shape: "subject", Label: "Motion", Text: "Mend it"}) {
		t.Errorf("the blocks are %+v", blocks)
	}
}

func TestOversizedMinutesErrorNamesLongestNote(t *testing.T) {
	t.Parallel()
	ana := newMeeting(t)
	agenda := ana.agenda(slices.Repeat([]string{"Roof" + strings.Repeat("!", 256)}, chat.MaxAgendaItems)...)
	ana.moves(agenda, chat.Move{Do: chat.DoBegin}, chat.Move{Do: chat.DoNote, Item: "34", Text: strings.Repeat("a", chat.MaxNoteText)})
	for i := range 7 {
		ana.moves(agenda, chat.Move{Do: chat.DoNote, Item: strconv.Itoa(i + 1), Text: strings.Repeat("a", chat.MaxNoteText-1)})
	}
	_, err := ana.Send(t.Context(), chat.Draft{Card: &chat.CardSpec{Type: chat.CardMinutes, Title: "Assembly"}})
	if e, ok := errors.AsType[*chat.Error](err); !ok || !strings.Contains(e.Hint, "34. Roof") {
		t.Errorf("got %v", err)
	}
}
