package action

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/card"
	"tertulia/internal/text/markup"
)

// This file has the chair's actions for an agenda. A point is an item, a motion or an amendment.

func titleOf(p *chat.CardItem) string {
	if p.Parent == "" {
		return markup.VisibleLine(card.TopicOf(p))
	}
	title, _ := card.SplitMotion(p.Text)
	return markup.VisibleLine(title)
}

// voted reports whether the vote on a draft is open or has decided it.
func voted(p *chat.CardItem) bool {
	return p.Card != "" && p.Verdict != chat.Voided && p.Verdict != chat.NoQuorum
}

// current returns the current item, or nil.
func (m *meeting) current() *chat.CardItem {
	if m.agenda != nil {
		if i := slices.IndexFunc(m.agenda.Items, func(p chat.CardItem) bool { return p.Now }); i >= 0 {
			return &m.agenda.Items[i]
		}
	}
	return nil
}

// children returns the points directly below the point with the given id, or the items if id is "".
func children(agenda *chat.Card, id string) (list []*chat.CardItem) {
	for i := range agenda.Items {
		if agenda.Items[i].Parent == id {
			list = append(list, &agenda.Items[i])
		}
	}
	return list
}

// nextDraft returns the first draft below a point that awaits its vote, or nil. Amendments precede their motion.
func nextDraft(agenda *chat.Card, id string) *chat.CardItem {
	for _, p := range children(agenda, id) {
		if !voted(p) {
			return cmp.Or(nextDraft(agenda, p.ID), p)
		}
	}
	return nil
}

// nextStep puts the next draft of the current item to the vote, or else begins the next item. The minutes follow the last item,
// and then the end.
func (m *meeting) nextStep() Action {
	if m.agenda == nil {
		return Action{}
	}
	items, label := children(m.agenda, ""), phrase.ChairFirstItem
	if current := m.current(); current != nil {
		if p := nextDraft(m.agenda, current.ID); p != nil {
			return Action{
				ID: "put " + p.ID, Label: m.tr(phrase.ChairPut), Below: joined(titleOf(p), m.tr(phrase.MajoritySimple)), Icon: IconVote,
				Run: m.opens(chat.CardSpec{Type: chat.CardMotion, Draft: p.ID}), More: new(m.putToVote("options "+p.ID, p)),
			}
		}
		items, label = items[current.Number:], phrase.AgendaNext
	} else {
		for len(items) > 0 && items[0].Done { // the current item was dropped
			items, label = items[1:], phrase.AgendaNext
		}
	}
	if n := len(m.cards); len(items) == 0 && m.cards[n-1].Type == chat.CardMinutes {
		end := m.askMove("adjourn", phrase.ChairEnd, m.tr(phrase.ChairEndSure), m.agenda, chat.Move{Do: chat.DoClose})
		end.Icon, end.Danger = IconTick, false
		return end
	} else if len(items) == 0 {
		return m.minutes("finish")
	}
	a := m.move("begin "+items[0].ID, label, IconForward, m.agenda, chat.Move{Do: chat.DoBegin, Item: items[0].ID})
	a.Below = titleOf(items[0])
	return a
}

// points returns a line for each point of the agenda c, and the actions for the whole agenda. c may be nil.
func (m *meeting) points(c *chat.Card) (list []Action) {
	if c == nil {
		fields := []Field{m.field("items", Lines, phrase.ChairItems, "")}
		return []Action{m.form("agenda", phrase.ChairNewAgenda, IconAdd, phrase.Start, fields, func(ctx context.Context, v Values) error {
			items := linesOf(v.Get("items"))
			if len(items) == 0 {
				return m.invalid(phrase.MeetEmpty)
			}
			return m.open(ctx, v, chat.CardSpec{Type: chat.CardAgenda, Title: m.tr(phrase.CardAgenda), Options: items})
		})}
	}
	item := ""
	for i := range c.Items {
		p := &c.Items[i]
		a, add := Action{ID: "point " + p.ID, Label: titleOf(p), Icon: IconClock}, ""
		switch p.Parent {
		case "":
			if item, add = p.ID, phrase.ChairAddMotion; p.Now {
				a.Below, a.Icon = m.tr(phrase.ChairCurrent), IconForward
			} else if p.Done {
				a.Icon = IconTick
			}
		case item:
			a.Below, a.Icon, add = joined(m.tr(phrase.CardMotion), m.tr(verdicts[p.Verdict])), IconVote, phrase.ChairAddAmendment
		default:
			a.Below, a.Icon = joined(m.tr(phrase.CardAmendment), m.tr(verdicts[p.Verdict])), IconEdit
		}
		a.Load = func(context.Context) (*Dialog, error) { return m.pointMenu(c, p, add), nil }
		list = append(list, a)
	}
	return append(list,
		m.pointForm("add", phrase.ChairAddItem, c, chat.Move{Do: chat.DoAdd}, true), m.minutes("minutes"),
		m.askMove("end", phrase.ChairEnd, m.tr(phrase.ChairEndSure), c, chat.Move{Do: chat.DoClose}))
}

// pointMenu returns the actions for the point p. add is the label for adding a point below p, or "".
func (m *meeting) pointMenu(c *chat.Card, p *chat.CardItem, add string) *Dialog {
	d, isItem := &Dialog{Title: titleOf(p)}, p.Parent == ""
	offer := func(wanted bool, a Action) {
		if wanted {
			d.Items = append(d.Items, a)
		}
	}
	_, d.Text = card.SplitMotion(p.Text)
	offer(isItem && !p.Now, m.move("begin", phrase.ChairBegin, IconForward, c, chat.Move{Do: chat.DoBegin, Item: p.ID}))
	offer(!isItem && !voted(p) && c == m.agenda, m.putToVote("put", p))
	offer(add != "" && !voted(p), m.pointForm("add", add, c, chat.Move{Do: chat.DoAdd, Item: p.ID}, false))
	offer(!voted(p), m.pointForm("revise", phrase.ChairCorrect, c, chat.Move{Do: chat.DoRevise, Item: p.ID, Text: p.Text}, isItem))
	vote := m.CardMenu(m.room.ID, p.Card)
	vote.Label, vote.Icon = m.tr(phrase.ChairItsVote), IconVote
	offer(p.Card != "", vote)
	siblings := children(c, p.Parent)
	at := slices.Index(siblings, p)
	offer(at > 0, m.move("up", phrase.SpeakUp, IconUp, c, chat.Move{Do: chat.DoRaise, Item: p.ID}))
	if at+1 < len(siblings) {
		offer(true, m.move("down", phrase.ChairDown, IconDown, c, chat.Move{Do: chat.DoRaise, Item: siblings[at+1].ID}))
	}
	offer(true, m.askMove("drop", phrase.ChairDrop, m.tr(phrase.ChairDropSure, named(d.Title)), c, chat.Move{Do: chat.DoDrop, Item: p.ID}))
	return d
}

// pointForm asks for the text of move. An item has only a title, while a motion or an amendment also has a wording.
func (m *meeting) pointForm(id, label string, c *chat.Card, move chat.Move, isItem bool) Action {
	title, wording := card.SplitMotion(move.Text)
	fields, icon := []Field{m.field("title", Text, phrase.MeetTitle, title)}, IconEdit
	if !isItem {
		fields = append(fields, m.field("wording", Lines, phrase.ChairWording, wording))
	}
	if move.Do == chat.DoAdd {
		icon = IconAdd
	}
	return m.form(id, label, icon, phrase.Save, fields, func(ctx context.Context, v Values) error {
		title := strings.TrimSpace(v.Get("title"))
		if title == "" {
			return m.invalid(phrase.ChairNeedsTitle)
		}
		text := strings.TrimSpace(title + "\n" + strings.ReplaceAll(v.Get("wording"), "\r\n", "\n"))
		return m.play(ctx, v, c, chat.Move{Do: move.Do, Item: move.Item, Text: text})
	})
}
