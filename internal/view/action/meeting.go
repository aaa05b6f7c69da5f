package action

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roomtext"
)

// This file has the chair's panel.

// recentCards is how many of the newest cards are read, to find the last result.
const recentCards = 10

// meeting is the state of a room's cards at one moment. It assembles the chair's panel.
type meeting struct {
	cardForms
	cards   []*chat.Card // oldest first
	members []chat.Member

	// The newest official cards of these types that are open, or nil.
	roll, agenda, speakers *chat.Card
}

// MayChair reports whether the reader is offered [Set.MeetingMenu] in r.
func (s Set) MayChair(r *chat.Room) bool {
	hasCards := capability.Of(s.Node).Cards != nil
	return hasCards && mayGovern(r)
}

// load returns an action that reads the cards of the meeting and those that q selects, and then builds its dialog. build
// returns nil if the dialog is no longer offered.
func (s Set) load(id string, q chat.CardQuery, build func(*meeting) *Dialog) Action {
	q.Open = true
	q.Roll = true
	q.Agenda = true
	q.Names = true
	return Action{ID: id, Load: func(ctx context.Context) (*Dialog, error) {
		r, err := s.Node.Room(ctx, q.Room)
		if err != nil {
			return nil, err
		}
		node := capability.Of(s.Node).Cards
		if node == nil || !roomtext.MayWrite(&r) {
			return nil, s.gone()
		}
		cards, err := node.Cards(ctx, q)
		if err != nil {
			return nil, err
		}
		m := &meeting{cardForms: cardForms{s, r}}
		for i := range cards {
			m.cards = append(m.cards, &cards[i])
		}
		m.members, err = s.Node.Members(ctx, r.ID)
		if err != nil {
			return nil, err
		}
		m.roll, m.speakers = m.newestOpen(chat.CardRoll), m.newestOpen(chat.CardSpeakers)
		if agenda := m.newest(chat.CardAgenda); agenda != nil && !agenda.Closed {
			m.agenda = agenda
		}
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

// newest returns the newest official card of a type, open or closed, or nil.
func (m *meeting) newest(t chat.CardType) *chat.Card {
	for _, c := range slices.Backward(m.cards) {
		if c.Type == t && !c.Unofficial {
			return c
		}
	}
	return nil
}

func (m *meeting) rollActions() rollActions { return rollActions{m.cardForms, m.members} }

func (m *meeting) voteActions() voteActions {
	return voteActions{m.cardForms, m.members, m.roll, m.agenda, m.speakers}
}

func (m *meeting) agendaActions(c *chat.Card) agendaActions {
	a := agendaActions{cardForms: m.cardForms, votes: m.voteActions(), card: c, speakers: m.speakers}
	last := m.newest(chat.CardAgenda)
	hasEnded := last != nil && last.Closed
	if hasEnded && m.roll != nil && m.roll.Roll.Attending > 0 {
		a.usedRoll = m.roll
	}
	return a
}

// MeetingMenu opens the chair's panel. Its first button is the next step of the meeting.
func (s Set) MeetingMenu(room string) Action {
	title := s.Lang.Tr(phrase.ChairPanel)
	a := s.load("meeting", chat.CardQuery{Room: room, Newest: recentCards}, func(m *meeting) *Dialog {
		if !mayGovern(&m.room) {
			return nil
		}
		agenda := m.agendaActions(m.agenda)
		return &Dialog{Title: title, Live: true, Items: slices.Concat(
			m.section(phrase.ChairNow, append(m.now(), m.awaited())...),
			m.section(phrase.ChairNotes, m.lateNotes()...),
			m.section(phrase.ChairProposals, agenda.proposals()...),
			m.section(phrase.ChairSpeakers, m.nextSpeaker(), m.nextQuestion()),
			m.section(phrase.CardRoll, m.rollActions().attendance(m.roll)...),
			m.section(phrase.ChairProjector, m.projector()),
			m.section(phrase.CardAgenda, append(agenda.points(), m.voteActions().newElection(), m.minutes("minutes"), m.hall(), m.end("end"))...),
		)}
	})
	a.Label = title
	return a
}

// CardMenu opens the chair's actions for a roll, an agenda, a motion or an election.
func (s Set) CardMenu(room, id string) Action {
	return s.load("card", chat.CardQuery{Room: room, IDs: []string{id}}, func(m *meeting) *Dialog {
		i := slices.IndexFunc(m.cards, func(c *chat.Card) bool { return c.ID == id })
		if i < 0 || !m.cards[i].Chair && !m.room.Admin {
			return nil
		}
		switch c := m.cards[i]; {
		case c.Tally != nil:
			return m.voteActions().menu(c)
		case c.Type == chat.CardRoll && !c.Closed:
			return m.rollActions().rollList(c)
		case c.Type == chat.CardAgenda && !c.Closed:
			agenda := m.agendaActions(c)
			items := slices.Concat([]Action{agenda.askNext()}, agenda.proposals(), agenda.points())
			if c == m.agenda {
				items = append(items, m.end("end"))
			}
			return &Dialog{Title: m.tr(phrase.CardAgenda), Live: true, Items: offered(items...)}
		}
		return nil
	})
}

// projector says what the projector shows, and opens the choice. The agenda stores that choice.
func (m *meeting) projector() Action {
	if m.agenda == nil {
		return m.Projector(&m.room)
	}
	a := Action{
		ID:     "shown",
		Label:  m.tr(phrase.ChairAutomatic),
		Icon:   IconComputer,
		Dialog: &Dialog{Title: m.tr(phrase.ChairProjector), OneOf: true},
	}
	offer := func(id, label string) {
		choice := Action{
			ID:    "show " + id,
			Label: markup.VisibleLine(label),
			On:    new(id == m.agenda.Shown),
			Run:   m.plays(m.agenda, chat.Move{Do: chat.DoShow, Item: id}),
		}
		a.Dialog.Items = append(a.Dialog.Items, choice)
		if *choice.On {
			a.Label = choice.Label
		}
	}
	offer("", a.Label)
	for _, c := range slices.Backward(m.cards) {
		openOrVote := !c.Closed || c.Type.IsVote()
		if !c.Unofficial && c.Type != chat.CardMinutes && openOrVote {
			offer(c.ID, c.Title)
		}
	}
	for i := range m.agenda.Items {
		if p := &m.agenda.Items[i]; awaitsVote(p) {
			offer(p.ID, titleOf(p))
		}
	}
	a.Dialog.Items = offered(append(a.Dialog.Items, m.Projector(&m.room))...)
	return a
}
