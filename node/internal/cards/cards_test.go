package cards_test

import (
	"context"
	"testing"

	"tertulia/chat"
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
	t       *testing.T
	room    *replica.Room
	history *history.History
	sender  *compose.Sender
}

func newMeeting(t *testing.T) *meeting {
	t.Helper()
	g := New(t)
	lines := history.New(g.Host, g.People, g.Rooms, g.Cache)
	keeper := cards.New(g.Host, g.People, g.Rooms, lines)
	sender := compose.New(g.Host, g.People, g.Rooms, lines, g.Cache, keeper, func(room string) string { return room })
	return &meeting{Manager: keeper, t: t, room: g.CreateRoom(ordering.Genesis{Name: lobby}), history: lines, sender: sender}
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

func TestRepeatedCardOrMoveIsDeduplicatedByClientID(t *testing.T) {
	t.Parallel()
	ana := newMeeting(t)
	spec := lunch()
	twice := func(d chat.Draft, between func()) string {
		first := Must(ana.Send(t.Context(), d))(t)
		between()
		if again := Must(ana.Send(t.Context(), d))(t); again.ID != first.ID || !again.Duplicate || again.Index == 0 {
			t.Errorf("first %+v, then %+v", first, again)
		}
		return first.ID
	}
	id := twice(chat.Draft{Room: lobby, Card: &spec, ClientID: "poll", UntilFinal: true}, func() {})
	vote := chat.Draft{Room: lobby, Kind: chat.KindMove, ReplyTo: id, Move: &chat.Move{Do: chat.DoVote, Choices: []int{2}}, ClientID: "vote", UntilFinal: true}
	twice(vote, func() { Check(t, ana.move(id, chat.Move{Do: chat.DoClose})) })
	vote.Move.Choices = []int{1}
	_, err := ana.Send(t.Context(), vote)
	WantCode(t, err, chat.CodeConflict)
	if c := Must(ana.Count(t.Context(), ana.room, id))(t); c.State != chat.Final || len(c.Items) != 2 || c.Items[0].Count != 0 || c.Items[1].Count != 1 {
		t.Errorf("the result is %+v", c)
	}
}

func TestAnOpenPollShowsAVotersCurrentNameAndAClosedOneDoesNotChange(t *testing.T) {
	t.Parallel()
	ana, ctx := newMeeting(t), t.Context()
	open, closed := ana.openCard(lunch()), ana.openCard(lunch())
	for _, id := range []string{open, closed} {
		Check(t, ana.move(id, chat.Move{Do: chat.DoVote, Choices: []int{1}}))
	}
	Check(t, ana.move(closed, chat.Move{Do: chat.DoClose}))
	minutes := ana.openCard(chat.CardSpec{Type: chat.CardMinutes, Title: "Lunch", First: closed})
	Check(t, ana.room.People.ChooseName(ctx, "Anabela", ana.room.Host.Now()))
	ana.says(chat.Draft{Text: "That is my whole name"})

	for id, want := range map[string]string{open: "Anabela", closed: "Ana"} {
		c := Must(ana.Cards(ctx, chat.CardQuery{Room: lobby, IDs: []string{id}}))(t)[0]
		if voters := c.Items[0].People; len(voters) != 1 || voters[0].Name != want || c.Author.Name != want {
			t.Errorf("the poll of %q has the voters %+v, want %q", c.Author.Name, voters, want)
		}
	}
	Check(t, ana.move(minutes, chat.Move{Do: chat.DoSign})) // signing compares the minutes with the history
}

func TestCardAndItsTextAreWrittenInOneRun(t *testing.T) {
	t.Parallel()
	ana := newMeeting(t)
	words := Must(ana.history.Row(t.Context(), ana.room, ana.openCard(lunch())))(t)
	for run, err := range ana.room.Host.Store.Runs(t.Context(), ana.room.ID, []ordering.Want{{Origin: words.ID.Origin, After: words.ID.Seq - 1}}, 1) {
		if last := Must(run, err)(t).Last(); last.Kind != ordering.LineMove || last.Seq != words.ID.Seq+1 {
			t.Errorf("the run of the words ends with entry %d of kind %d; the words are entry %d", last.Seq, last.Kind, words.ID.Seq)
		}
		return
	}
	t.Error("the words are in no run")
}

func TestMinutesAreRefusedWhileOpenPollHidesCountsOrAnswer(t *testing.T) {
	t.Parallel()
	ana := newMeeting(t)
	for _, hide := range []func(*chat.CardSpec){func(s *chat.CardSpec) { s.Answer = []int{1} }, func(s *chat.CardSpec) { s.HideCounts = true }} {
		spec := lunch()
		hide(&spec)
		id := ana.openCard(spec)
		ana.says(chat.Draft{Kind: chat.KindMove, ReplyTo: id, Move: &chat.Move{Do: chat.DoVote, Choices: []int{1}}})
		minutes := chat.Draft{Room: lobby, Card: &chat.CardSpec{Type: chat.CardMinutes, Title: "A look at the votes", First: id}}
		_, err := ana.Send(t.Context(), minutes)
		WantCode(t, err, chat.CodeInvalid)
		ana.says(chat.Draft{Kind: chat.KindMove, ReplyTo: id, Move: &chat.Move{Do: chat.DoClose}})
		Must(ana.Send(t.Context(), minutes))(t)
	}
}
