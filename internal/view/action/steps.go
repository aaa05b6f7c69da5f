package action

import (
	"cmp"
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/card"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
)

// This file chooses the next step of a meeting.

// now returns the main button, which comes first so that it stays in one place, and then what the button refers to.
func (m *meeting) now() (list []Action) {
	votes, agenda := m.voteActions(), m.agendaActions(m.agenda)
	current := agenda.current()
	isOnCurrentItem := func(c *chat.Card) bool {
		return m.agenda == nil || current != nil && c.Topic == card.TopicOf(current)
	}
	var last *chat.Card
	for _, c := range m.cards {
		switch {
		case !c.Type.IsVote() || c.Unofficial:
		case c.Closed && isOnCurrentItem(c):
			last = c
		case c.Closed:
		default:
			list = append(list, primary(votes.finish(c)), votes.line(c), votes.deviceless("deviceless "+c.ID, c))
		}
	}
	if len(list) > 0 {
		return list
	}
	list = []Action{primary(m.nextStep())}
	if last != nil && last.Tally != nil {
		if runOff := votes.runOff(last); runOff.Offered() {
			list[0].Primary = false
			if last.Verdict != "" && last.Draft != "" { // the next step would repeat the election too, or pass over it
				list = nil
			}
			list = append([]Action{primary(runOff)}, list...)
		}
		list = append(list, votes.line(last))
	}
	if current != nil {
		menu := agenda.menu(current)
		list = append(list, Action{
			ID:     "current " + current.ID,
			Label:  menu.Title,
			Below:  m.tr(phrase.ChairCurrent),
			Icon:   IconForward,
			Dialog: menu,
		})
	}
	return list
}

func primary(a Action) Action {
	a.Primary = true
	return a
}

// nextStep follows the agenda. The end of the meeting comes after its last item, and then the minutes.
func (m *meeting) nextStep() Action {
	if m.agenda != nil {
		if step := m.agendaActions(m.agenda).nextStep(); step.Offered() {
			return step
		}
		end := m.end("adjourn")
		end.Icon, end.Danger = IconTick, false
		return end
	}
	ended := m.justEnded()
	if ended == nil {
		return Action{}
	}
	minutes := m.newest(chat.CardMinutes)
	if minutes == nil || minutes.Time.Before(ended.ClosedAt) {
		return m.minutes("finish")
	}
	notedLater := func(item chat.CardItem) bool { return item.NotedAt.After(minutes.Time) }
	if slices.ContainsFunc(ended.Items, notedLater) {
		again := m.minutes("finish")
		again.Below = m.tr(phrase.ChairNotesChanged)
		return again
	}
	return Action{}
}

// minutesDue is how long after the end of a meeting the panel offers its notes and minutes.
const minutesDue = 7 * 24 * time.Hour

// justEnded returns the agenda of a meeting that has ended recently, or nil.
func (m *meeting) justEnded() *chat.Card {
	c := m.newest(chat.CardAgenda)
	hasEnded := c != nil && c.Closed && card.HasBegun(c)
	if hasEnded && m.Now().Sub(c.ClosedAt) < minutesDue {
		return c
	}
	return nil
}

// lateNotes lists the items of a meeting that has just ended, so that their notes can still be corrected.
func (m *meeting) lateNotes() (list []Action) {
	agenda := m.agendaActions(m.justEnded())
	for _, item := range agenda.children("") {
		a := agenda.noteForm(item)
		a.ID = "note " + item.ID
		a.Label = titleOf(item)
		a.Below = markup.VisibleLine(item.Note)
		list = append(list, a)
	}
	return list
}

// end closes the agenda, together with the official lists of speakers and questions. It is refused while a vote is open,
// because the chair should see the turnout before closing one.
func (m *meeting) end(id string) Action {
	if m.agenda == nil {
		return Action{}
	}
	label := m.tr(phrase.ChairEnd)
	isOpenVote := func(c *chat.Card) bool { return c.Type.IsVote() && !c.Closed && !c.Unofficial }
	if vote := slices.IndexFunc(m.cards, isOpenVote); vote >= 0 {
		return Action{
			ID:     id,
			Label:  label,
			Icon:   IconBlock,
			Dialog: &Dialog{Title: label, Text: m.tr(phrase.ChairEndVoteOpen, named(m.cards[vote].Title))},
		}
	}
	d := m.confirm(label, m.tr(phrase.ChairEndSure), phrase.ChairEnd, func(ctx context.Context) error {
		for _, c := range m.cards {
			if cardview.TypeSpecs[c.Type].List != nil && !c.Closed && !c.Unofficial {
				if err := m.play(ctx, nil, c, chat.Move{Do: chat.DoClose}); err != nil {
					return err
				}
			}
		}
		return m.play(ctx, nil, m.agenda, chat.Move{Do: chat.DoClose})
	})
	for i := range m.agenda.Items {
		if p := &m.agenda.Items[i]; awaitsVote(p) {
			d.Notes = append(d.Notes, m.tr(phrase.ChairNotVotedOn, named(titleOf(p))))
		}
	}
	return Action{ID: id, Label: label, Icon: IconBlock, Danger: true, Dialog: d}
}

// minutes asks for the heading of new minutes. The fields begin with the values of the previous minutes.
func (m *meeting) minutes(id string) Action {
	before, agenda := chat.CardSpec{Title: m.room.Name}, m.newest(chat.CardAgenda)
	last := m.newest(chat.CardMinutes)
	if last != nil {
		before = last.CardSpec
	}
	if agenda != nil && (last == nil || last.Time.Before(agenda.Time)) { // these are the first minutes of that meeting
		before.Title, before.ChairName = m.room.Name, cmp.Or(before.ChairName, agenda.Author.Name)
		if agenda.Title != m.tr(phrase.CardAgenda) {
			before.Title += ": " + agenda.Title
		}
	}
	form := m.MinutesForm(&before)
	open := func(ctx context.Context, v Values) error {
		spec := chat.CardSpec{Type: chat.CardMinutes}
		FillMinutes(&spec, v)
		return m.open(ctx, v, spec)
	}
	a := m.form(id, phrase.ChairMinutes, IconPrint, phrase.ChairMinutes, form.Fields, open)
	var all []chat.Card
	for _, c := range m.cards {
		all = append(all, *c)
	}
	a.Dialog.Text, a.Dialog.Notes = cardview.OpenVoteWarning(all, m.Lang), form.Notes
	return a
}
