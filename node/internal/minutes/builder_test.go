package minutes_test

import (
	"bytes"
	"context"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/meeting/minutes"
	"tertulia/node/internal/cards"
	"tertulia/node/internal/compose"
	"tertulia/node/internal/history"
	. "tertulia/node/internal/parttest"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

const lobby = "lobby"

// meeting is a room whose only member is Ana, with the components that write and read cards.
type meeting struct {
	*cards.Manager
	t      *testing.T
	room   *replica.Room
	sender *compose.Sender
}

func newMeeting(t *testing.T) *meeting {
	t.Helper()
	g := New(t)
	lines := history.New(g.Host, g.People, g.Rooms, g.Cache)
	keeper := cards.New(g.Host, g.People, g.Rooms, lines)
	sender := compose.New(g.Host, g.People, g.Rooms, lines, g.Cache, keeper, func(room string) string { return room })
	return &meeting{Manager: keeper, t: t, room: g.CreateRoom(ordering.Genesis{Name: lobby}), sender: sender}
}

// Send posts a draft in the room, and waits until it is final and the room's view includes it.
func (m *meeting) Send(ctx context.Context, d chat.Draft) (chat.Sent, error) {
	d.Room, d.UntilFinal = lobby, true
	o := m.sender.SendAll(ctx, []chat.Draft{d})[0]
	Check(m.t, m.room.Refresh(ctx))
	return o.Sent, o.Err
}

func (m *meeting) says(d chat.Draft) string {
	m.t.Helper()
	return Must(m.Send(m.t.Context(), d))(m.t).ID
}

func (m *meeting) openCard(spec chat.CardSpec) string { return m.says(chat.Draft{Card: &spec}) }

func (m *meeting) move(id string, move chat.Move) error {
	return ErrorOf(m.Send(m.t.Context(), chat.Draft{Kind: chat.KindMove, ReplyTo: id, Move: &move}))
}

func lunch() chat.CardSpec {
	return chat.CardSpec{Type: chat.CardPoll, Title: "Lunch?", Options: []string{"soup", "salad"}}
}

func (m *meeting) minutesAs(id string, form chat.MinutesForm) []byte {
	m.t.Helper()
	var out bytes.Buffer
	Check(m.t, m.Minutes(m.t.Context(), lobby, id, form, &out))
	return out.Bytes()
}

func TestMinutesRejectInvalidRangeAndFormat(t *testing.T) {
	t.Parallel()
	ana := newMeeting(t)
	one, two := ana.says(chat.Draft{Text: "one"}), ana.says(chat.Draft{Text: "two"})
	for code, spec := range map[chat.Code]chat.CardSpec{chat.CodeInvalid: {First: two, Last: one}, chat.CodeNotFound: {First: "nothing"}} {
		spec.Type, spec.Title = chat.CardMinutes, "Assembly"
		_, err := ana.Send(t.Context(), chat.Draft{Room: lobby, Card: &spec})
		WantCode(t, err, code)
	}
	WantCode(t, ana.move(ana.openCard(lunch()), chat.Move{Do: chat.DoSign}), chat.CodeInvalid)
	today := ana.openCard(chat.CardSpec{Type: chat.CardMinutes, Title: "Today", Conversation: true})
	WantCode(t, ana.Minutes(t.Context(), lobby, today, "pdf", new(bytes.Buffer)), chat.CodeInvalid)
	if m := Must(minutes.Verify(ana.minutesAs(today, chat.MinutesPage)))(t); !strings.Contains(m.Text(), "Ana: one") || !strings.Contains(m.Text(), "Ana: two") {
		t.Errorf("today's minutes say:\n%s", m.Text())
	}
}

func TestMinutesIncludeEarlierPollThatClosesWithinTheirRange(t *testing.T) {
	t.Parallel()
	ana := newMeeting(t)
	ana.says(chat.Draft{Text: "Small talk."})
	poll := ana.openCard(lunch())
	first := ana.says(chat.Draft{Text: "Welcome."})
	Check(t, ana.move(poll, chat.Move{Do: chat.DoClose}))
	id := ana.openCard(chat.CardSpec{Type: chat.CardMinutes, Title: "Assembly", First: first, Conversation: true})
	if m := Must(minutes.Verify(ana.minutesAs(id, chat.MinutesPage)))(t); len(m.Cards) != 1 || strings.Contains(m.Text(), "Small talk.") {
		t.Errorf("the minutes say:\n%s", m.Text())
	}
}

func TestDeletingMessageRemovesItFromMinutesWithoutChangingDigest(t *testing.T) {
	t.Parallel()
	ana := newMeeting(t)
	secret := ana.says(chat.Draft{Text: "My PIN is 1234"})
	id := ana.openCard(chat.CardSpec{Type: chat.CardMinutes, Title: "Assembly", First: secret, Conversation: true})
	before := Must(minutes.Verify(ana.minutesAs(id, chat.MinutesPage)))(t)
	ana.says(chat.Draft{Kind: chat.KindDeleted, ReplyTo: secret})
	after := Must(minutes.Verify(ana.minutesAs(id, chat.MinutesPage)))(t)
	if after.Digest != before.Digest || !strings.Contains(before.Text(), "My PIN") || strings.Contains(after.Text(), "My PIN") {
		t.Errorf("before the deletion:\n%s\nafter it:\n%s", before.Text(), after.Text())
	}
}
