package action

import (
	"cmp"
	"context"
	"crypto/rand"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/card"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
)

// This file has the chair's panel, and what the chair's other dialogs share.

// recentCards is how many of the newest cards are read, to find the last result.
const recentCards = 10

// meeting is the state of a room's cards at one moment. It creates the chair's actions.
type meeting struct {
	Set
	room         chat.Room
	cards        []*chat.Card  // oldest first
	roll, agenda *chat.Card    // nil if the room has none
	members      []chat.Member // read only together with the roll
}

// MayChair reports whether the reader is offered [Set.MeetingMenu] in r.
func (s Set) MayChair(r *chat.Room) bool {
	_, ok := s.Node.(chat.Cards)
	return ok && mayGovern(r)
}

// load returns an action that reads the cards that q selects, and then builds its dialog. build returns nil if the dialog
// is no longer offered.
func (s Set) load(id string, q chat.CardQuery, build func(*meeting) *Dialog) Action {
	return Action{ID: id, Load: func(ctx context.Context) (*Dialog, error) {
		r, err := s.Node.Room(ctx, q.Room)
		if err != nil {
			return nil, err
		}
		node, ok := s.Node.(chat.Cards)
		if !ok || !present.MayWrite(&r) {
			return nil, s.gone()
		}
		cards, err := node.Cards(ctx, q)
		if err != nil {
			return nil, err
		}
		m := &meeting{Set: s, room: r}
		for i := range cards {
			m.cards = append(m.cards, &cards[i])
		}
		if q.Roll {
			if m.members, err = s.Node.Members(ctx, r.ID); err != nil {
				return nil, err
			}
		}
		m.roll, m.agenda = m.newestOpen(chat.CardRoll), m.newestOpen(chat.CardAgenda)
		if d := build(m); d != nil {
			return d, nil
		}
		return nil, s.gone()
	}}
}

func (m *meeting) newestOpen(t chat.CardType) *chat.Card {
	for _, c := range slices.Backward(m.cards) {
		if c.Type == t && !c.Closed && !c.Unofficial {
			return c
		}
	}
	return nil
}

// MeetingMenu opens the chair's panel. Its first button is the next step of the meeting.
func (s Set) MeetingMenu(room string) Action {
	return s.load("meeting", chat.CardQuery{Room: room, Open: true, Roll: true, Newest: recentCards, Names: true}, func(m *meeting) *Dialog {
		if !mayGovern(&m.room) {
			return nil
		}
		return &Dialog{Title: m.tr(phrase.ChairPanel), Live: true, Items: slices.Concat(
			m.section(phrase.ChairNow, append(m.now(), m.newElection())...), m.section(phrase.ChairSpeakers, m.speakers()), m.section(phrase.CardRoll, m.attendance()...),
			m.section(phrase.ChairProjector, m.projector()), m.section(phrase.CardAgenda, m.points(m.agenda)...),
		)}
	})
}

// CardMenu opens the chair's actions for a roll, an agenda, a motion or an election.
func (s Set) CardMenu(room, id string) Action {
	return s.load("card", chat.CardQuery{Room: room, IDs: []string{id}, Names: true}, func(m *meeting) *Dialog {
		if len(m.cards) == 0 || !m.cards[0].Chair && !m.room.Admin {
			return nil
		}
		switch c := m.cards[0]; {
		case c.Tally != nil:
			return m.voteMenu(c)
		case c.Type == chat.CardRoll && !c.Closed:
			return m.rollList(c)
		case c.Type == chat.CardAgenda && !c.Closed:
			return &Dialog{Title: m.tr(phrase.CardAgenda), Live: true, Items: m.points(c)}
		}
		return nil
	})
}

// section returns the offered actions, under a heading.
func (m *meeting) section(heading string, all ...Action) []Action {
	if all = offered(all...); len(all) > 0 {
		all[0].Heading = m.tr(heading)
	}
	return all
}

// now returns the open votes with their buttons. If there are none, it returns the last result and the next step.
func (m *meeting) now() (list []Action) {
	var last *chat.Card
	for _, c := range m.cards {
		switch {
		case !c.Type.IsVote() || c.Unofficial:
		case c.Closed:
			last = c
		default:
			list = append(list, m.voteLine(c), primary(m.finish(c)))
		}
	}
	if len(list) > 0 {
		return list
	}
	current := m.current()
	if current != nil {
		menu := m.pointMenu(m.agenda, current, phrase.ChairAddMotion)
		list = append(list, Action{ID: "current " + current.ID, Label: menu.Title, Below: m.tr(phrase.ChairCurrent), Icon: IconForward, Dialog: menu})
	}
	if last == nil || last.Tally == nil || current != nil && last.Topic != card.TopicOf(current) {
		return append(list, primary(m.nextStep()))
	}
	if runOff := m.runOff(last); runOff.Offered() {
		return append(list, m.voteLine(last), primary(runOff), m.nextStep())
	}
	return append(list, m.voteLine(last), primary(m.nextStep()))
}

func primary(a Action) Action {
	a.Primary = true
	return a
}

// speakers returns the button that calls the next speaker, ends the last turn, or opens a list of speakers.
func (m *meeting) speakers() Action {
	c := m.newestOpen(chat.CardSpeakers)
	if c == nil {
		spec := chat.CardSpec{Type: chat.CardSpeakers, Title: m.tr(phrase.SpeakTopic)}
		return Action{ID: "speakers", Label: m.tr(phrase.ChairOpenSpeakers), Icon: IconAdd, Run: m.opens(spec)}
	}
	a := Action{ID: "speakers", Label: m.tr(phrase.SpeakNobody)}
	for i := range c.Items {
		switch s := &c.Items[i]; {
		case s.Now:
			a = m.move("lower "+s.ID, phrase.SpeakEndTurn, IconTick, c, chat.Move{Do: chat.DoLower, Item: s.ID})
			a.Below = m.tr(phrase.SpeakSpeaks, named(s.By.Called()))
		case !s.Done:
			label := m.tr(phrase.SpeakNext, named(s.By.Called()))
			return Action{ID: "call " + s.ID, Label: label, Below: a.Below, Icon: IconForward, Run: m.plays(c, chat.Move{Do: chat.DoNext, Item: s.ID})}
		}
	}
	return a
}

// projector says what the projector shows, and opens the choice. The agenda stores that choice.
func (m *meeting) projector() Action {
	if m.agenda == nil {
		return m.Projector(&m.room)
	}
	a := Action{ID: "shown", Label: m.tr(phrase.ChairAutomatic), Icon: IconComputer, Dialog: &Dialog{Title: m.tr(phrase.ChairProjector)}}
	offer := func(id, label string) {
		choice := Action{ID: "show " + id, Label: markup.VisibleLine(label), On: new(id == m.agenda.Shown), Run: m.plays(m.agenda, chat.Move{Do: chat.DoShow, Item: id})}
		if a.Dialog.Items = append(a.Dialog.Items, choice); *choice.On {
			a.Label = choice.Label
		}
	}
	offer("", a.Label)
	for _, c := range slices.Backward(m.cards) {
		if !c.Unofficial && c.Type != chat.CardMinutes && (!c.Closed || c.Type.IsVote()) {
			offer(c.ID, c.Title)
		}
	}
	for i := range m.agenda.Items {
		if p := &m.agenda.Items[i]; p.Parent != "" && !voted(p) {
			offer(p.ID, titleOf(p))
		}
	}
	a.Dialog.Items = offered(append(a.Dialog.Items, m.Projector(&m.room))...)
	return a
}

func (m *meeting) minutes(id string) Action {
	fields := []Field{
		m.field("title", Text, phrase.MeetTitle, m.room.Name), m.field("place", Text, phrase.MeetPlace, ""), m.field("chair", Text, phrase.MeetChair, ""),
		m.field("secretary", Text, phrase.MeetSecretary, ""), m.field("conversation", Check, phrase.MeetConversation, ""),
	}
	a := m.form(id, phrase.ChairMinutes, IconPrint, phrase.Start, fields, func(ctx context.Context, v Values) error {
		return m.open(ctx, v, chat.CardSpec{
			Type: chat.CardMinutes, Title: v.Get("title"), Place: v.Get("place"), ChairName: v.Get("chair"), Secretary: v.Get("secretary"),
			Conversation: v.Get("conversation") == Checked,
		})
	})
	a.Dialog.Notes = []string{m.tr(phrase.MeetToday), m.tr(phrase.MeetEvidence)}
	return a
}

func (m *meeting) tr(text string, args ...locale.Args) string { return m.Lang.Tr(text, args...) }

func (m *meeting) field(id string, kind FieldKind, label, value string) Field {
	return Field{ID: id, Kind: kind, Label: m.tr(label), Value: value}
}

// onceField is the ID of the hidden field that holds a form's idempotency key.
const onceField = "once"

// form returns an action that opens a form. The form has an idempotency key, so that a retry never has its effect twice.
func (m *meeting) form(id, title string, icon Icon, button string, fields []Field, run func(context.Context, Values) error) Action {
	return Action{ID: id, Label: m.tr(title), Icon: icon, Dialog: &Dialog{
		Title: m.tr(title), Fields: append(fields, Field{ID: onceField, Kind: Hidden, Value: rand.Text()}),
		Submit: m.submit(button, func(ctx context.Context, v Values) (Result, error) { return Result{}, run(ctx, v) }),
	}}
}

// open opens a card from the form with the values v.
func (m *meeting) open(ctx context.Context, v Values, spec chat.CardSpec) error {
	spec.Title, spec.Language = strings.TrimSpace(spec.Title), string(m.Lang)
	if spec.Title == "" && spec.Draft == "" {
		return m.invalid(phrase.ChairNeedsTitle)
	}
	_, err := m.Node.Send(ctx, chat.Draft{Room: m.room.ID, Card: &spec, ClientID: v.Get(onceField)})
	return err
}

// play makes a move on c from the form with the values v, which may be nil.
func (m *meeting) play(ctx context.Context, v Values, c *chat.Card, move chat.Move) error {
	_, err := m.Node.Send(ctx, chat.Draft{Room: m.room.ID, Kind: chat.KindMove, ReplyTo: c.ID, Move: &move, ClientID: v.Get(onceField)})
	return err
}

// opens returns the effect of a button that opens a card without a form.
func (m *meeting) opens(spec chat.CardSpec) func(context.Context, Values) (Result, error) {
	v := Values{onceField: {rand.Text()}}
	return effect(func(ctx context.Context) error { return m.open(ctx, v, spec) })
}

// plays returns the effect of a button that makes a move.
func (m *meeting) plays(c *chat.Card, move chat.Move) func(context.Context, Values) (Result, error) {
	return effect(func(ctx context.Context) error { return m.play(ctx, nil, c, move) })
}

func (m *meeting) move(id, label string, icon Icon, c *chat.Card, move chat.Move) Action {
	return Action{ID: id, Label: m.tr(label), Icon: icon, Run: m.plays(c, move)}
}

// askMove is like move for a move that takes something away. It asks the question first.
func (m *meeting) askMove(id, label, question string, c *chat.Card, move chat.Move) Action {
	call := func(ctx context.Context) error { return m.play(ctx, nil, c, move) }
	return Action{ID: id, Label: m.tr(label), Icon: IconTrash, Danger: true, Dialog: m.confirm(m.tr(label), question, label, call)}
}

func (m *meeting) weight(w chat.Weight) string { return card.WeightIn(w, string(m.Lang)) }

// parseWeight reads a number with the reader's decimal mark. The other mark is refused, because it may separate thousands.
func (m *meeting) parseWeight(text string) (chat.Weight, error) {
	text = strings.TrimSpace(text)
	number := text
	if m.Lang == locale.Portuguese {
		number = strings.NewReplacer(",", ".", ".", ",").Replace(text)
	}
	w, err := chat.ParseWeight(cmp.Or(number, "0"))
	if err != nil {
		return 0, m.invalid(phrase.ChairNoNumber, locale.Args{"Text": markup.VisibleLine(text)})
	}
	return w, nil
}

// linesOf returns the lines of text that are not blank.
func linesOf(text string) (lines []string) {
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); line != "" {
			lines = append(lines, line)
		}
	}
	return lines
}

// joined joins the texts that are not empty into one line.
func joined(texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), " · ")
}
