package action

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/card"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
)

// agendaActions creates the chair's actions for an agenda. Its entries are called points: the items, and below them the
// drafts of motions, amendments and elections.
type agendaActions struct {
	cardForms
	votes    voteActions
	card     *chat.Card // nil if the room has no agenda
	speakers *chat.Card // the open list of speakers, or nil
	usedRoll *chat.Card // the roll, if it may still have the attendance of a meeting that has ended
}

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

// awaitsVote reports whether p is a draft that can be put to the vote.
func awaitsVote(p *chat.CardItem) bool { return p.Parent != "" && !p.Proposed && !voted(p) }

// pointsWhere returns the points that match, in reading order.
func (m agendaActions) pointsWhere(match func(*chat.CardItem) bool) (list []*chat.CardItem) {
	for i := 0; m.card != nil && i < len(m.card.Items); i++ {
		if p := &m.card.Items[i]; match(p) {
			list = append(list, p)
		}
	}
	return list
}

// current returns the current item, or nil.
func (m agendaActions) current() *chat.CardItem {
	return cmp.Or(m.pointsWhere(func(p *chat.CardItem) bool { return p.Now })...)
}

// children returns the points directly below the point with the given id, or the items if id is "". It omits proposals.
func (m agendaActions) children(id string) []*chat.CardItem {
	return m.pointsWhere(func(p *chat.CardItem) bool { return p.Parent == id && !p.Proposed })
}

// nextDraft returns the first draft below a point that awaits its vote, or nil. Amendments precede their motion.
func (m agendaActions) nextDraft(id string) *chat.CardItem {
	for _, p := range m.children(id) {
		if awaitsVote(p) {
			return cmp.Or(m.nextDraft(p.ID), p)
		}
	}
	return nil
}

// nextStep puts the next draft of the current item to the vote, or else begins the next item. It is not offered after the last item.
func (m agendaActions) nextStep() Action {
	if current := m.current(); current != nil {
		if p := m.nextDraft(current.ID); p != nil {
			return m.putAtOnce(p)
		}
	}
	return m.nextItem()
}

// askNext is like nextItem, but asks first.
func (m agendaActions) askNext() Action {
	next := m.nextItem()
	if !next.Offered() {
		return next
	}
	question := &Dialog{
		Title:  next.Label,
		Text:   m.tr(phrase.AgendaNextSure, locale.Args{"Title": next.Below}),
		Submit: next,
	}
	question.Submit.Below = ""
	return Action{ID: "next", Label: next.Label, Below: next.Below, Icon: next.Icon, Dialog: question}
}

// nextItem begins the item after the current one, if there is one.
func (m agendaActions) nextItem() Action {
	items, label := m.children(""), phrase.ChairFirstItem
	if current := m.current(); current != nil {
		items, label = items[current.Number:], phrase.AgendaNext
	} else {
		for len(items) > 0 && items[0].Done { // the current item was dropped
			items, label = items[1:], phrase.AgendaNext
		}
	}
	if len(items) == 0 {
		return Action{}
	}
	a := m.begin("begin "+items[0].ID, label, items[0])
	a.Below = titleOf(items[0])
	return a
}

// putAtOnce opens the vote on a motion with one click. An election, a repeated vote and an amended motion need the chair's review first,
// and so do the proposals that would change the draft.
func (m agendaActions) putAtOnce(p *chat.CardItem) Action {
	isProposal := func(other *chat.CardItem) bool { return other.Proposed && other.Parent == p.ID }
	if waiting := m.pointsWhere(isProposal); len(waiting) > 0 {
		a := m.proposal("decide "+waiting[0].ID, waiting[0])
		a.Label, a.Below = m.tr(phrase.ChairDecideProposal), joined(a.Label, a.Below)
		return a
	}
	a := m.put("put "+p.ID, p)
	a.Below = titleOf(p)
	if p.Point == chat.PointElection || p.Card != "" || len(m.carriedAmendments(p)) > 0 {
		return a
	}
	once := newOnce()
	return Action{
		ID:    a.ID,
		Label: m.tr(phrase.ChairPut),
		Below: joined(a.Below, m.tr(cardview.MotionMajorities[cmp.Or(p.Majority, chat.MajoritySimple)])),
		Icon:  IconVote,
		Run: effect(func(ctx context.Context) error {
			return m.votes.start(ctx, once, chat.CardSpec{Type: chat.CardMotion, Draft: p.ID})
		}),
		More: new(m.put("options "+p.ID, p)),
	}
}

// put asks how the draft p is voted on.
func (m agendaActions) put(id string, p *chat.CardItem) Action {
	if p.Point == chat.PointElection {
		return m.votes.putElection(id, p)
	}
	return m.votes.putMotion(id, p, m.carriedAmendments(p))
}

func (m agendaActions) carriedAmendments(motion *chat.CardItem) []*chat.CardItem {
	return m.pointsWhere(func(p *chat.CardItem) bool { return p.Parent == motion.ID && p.Verdict == chat.Carried })
}

// begin makes an item current. Speakers belong to their item, so a list that has been used is replaced by an empty one.
func (m agendaActions) begin(id, label string, item *chat.CardItem) Action {
	return Action{
		ID:    id,
		Label: m.tr(label),
		Icon:  IconForward,
		Run: effect(func(ctx context.Context) error {
			err := m.play(ctx, nil, m.card, chat.Move{Do: chat.DoBegin, Item: item.ID})
			if err != nil {
				return err
			}
			old := m.speakers
			wasUsed := old != nil && len(old.Items) > 0
			if !wasUsed || m.current() == nil || m.card.Unofficial {
				return nil
			}
			if err := m.play(ctx, nil, old, chat.Move{Do: chat.DoClose}); err != nil {
				return err
			}
			spec := chat.CardSpec{Type: old.Type, Title: old.Title, Language: old.Language}
			sent, err := m.Node.Send(ctx, chat.Draft{Room: m.room.ID, Card: &spec})
			if err != nil || old.Seconds == 0 {
				return err
			}
			return m.play(ctx, nil, &chat.Card{ID: sent.ID}, chat.Move{Do: chat.DoTime, Seconds: old.Seconds})
		}),
	}
}

// points returns a line for each point that is not a proposal, and the actions for the whole agenda.
func (m agendaActions) points() (list []Action) {
	if m.card == nil {
		return []Action{m.newAgenda()}
	}
	for _, p := range m.pointsWhere(func(p *chat.CardItem) bool { return !p.Proposed }) {
		a := Action{
			ID:    "point " + p.ID,
			Label: titleOf(p),
			Icon:  IconClock,
			Load:  func(context.Context) (*Dialog, error) { return m.menu(p), nil },
		}
		switch {
		case p.Point == chat.PointAmendment:
			a.Below, a.Icon = cardview.DraftState(p, m.Lang), IconEdit
		case p.Parent != "":
			a.Below, a.Icon = cardview.DraftState(p, m.Lang), IconVote
		case p.Now:
			a.Below, a.Icon = m.tr(phrase.ChairCurrent), IconForward
		case p.Done:
			a.Icon = IconTick
		}
		list = append(list, a)
	}
	title := &chat.CardItem{ID: chat.AgendaTitle, Point: chat.PointItem, Text: m.card.Title}
	add := m.pointForm("add", phrase.ChairAddItem, chat.DoAdd, &chat.CardItem{Point: chat.PointItem})
	rename := m.pointForm("rename", phrase.ChairRename, chat.DoRevise, title)
	return append(list, add, rename)
}

func (m agendaActions) newAgenda() Action {
	fields := []Field{
		m.field("title", Text, phrase.ChairMeetingName, ""),
		m.field("items", Lines, phrase.ChairItems, ""),
	}
	if m.usedRoll != nil {
		reset := m.check("reset", phrase.ChairReset, true)
		reset.About = m.tr(phrase.ChairResetSure)
		fields = append(fields, reset)
	}
	return m.form("agenda", phrase.ChairNewAgenda, IconAdd, phrase.Save, fields, func(ctx context.Context, v Values) error {
		items := linesOf(v.Get("items"))
		if len(items) == 0 {
			return m.invalid(phrase.ChairNeedsItems)
		}
		err := m.open(ctx, v, chat.CardSpec{
			Type:    chat.CardAgenda,
			Title:   cmp.Or(strings.TrimSpace(v.Get("title")), m.tr(phrase.CardAgenda)),
			Options: items,
		})
		if err != nil || m.usedRoll == nil || v.Get("reset") != Checked {
			return err
		}
		return m.play(ctx, nil, m.usedRoll, chat.Move{Do: chat.DoAbsent})
	})
}

// menu returns the actions for the point p.
func (m agendaActions) menu(p *chat.CardItem) *Dialog {
	_, wording := card.SplitMotion(p.Text)
	d, isItem := &Dialog{Title: titleOf(p), Text: markup.Visible(cmp.Or(p.Note, wording))}, p.Point == chat.PointItem
	if movers := cardview.Movers(p.Mover, p.Seconder, m.Lang); movers != "" {
		d.Notes = []string{movers}
	}
	offer := func(wanted bool, a Action) {
		if wanted {
			d.Items = append(d.Items, a)
		}
	}
	add := func(id, label string, of chat.PointType) Action {
		return m.pointForm(id, label, chat.DoAdd, &chat.CardItem{ID: p.ID, Point: of, Seats: 1})
	}
	offer(isItem && !p.Now, m.begin("begin", phrase.ChairBegin, p))
	offer(awaitsVote(p) && m.card == m.votes.agenda, m.put("put", p))
	offer(isItem, add("add", phrase.ChairAddMotion, chat.PointMotion))
	offer(isItem, add("election", phrase.ChairAddElection, chat.PointElection))
	offer(isItem, m.noteForm(p))
	offer(p.Point == chat.PointMotion && !voted(p), add("add", phrase.ChairAddAmendment, chat.PointAmendment))
	offer(!voted(p), m.pointForm("revise", phrase.ChairCorrect, chat.DoRevise, p))
	vote := m.CardMenu(m.room.ID, p.Card)
	vote.Label, vote.Icon = m.tr(phrase.ChairItsVote), IconVote
	offer(p.Card != "" && p.Point == chat.PointElection, vote) // its menu also has the run-off
	offer(p.Card != "", m.votes.void(&chat.Card{
		ID:       p.Card,
		CardSpec: chat.CardSpec{Title: d.Title},
		Verdict:  p.Verdict,
	}))
	siblings := m.children(p.Parent)
	at := slices.Index(siblings, p)
	offer(at > 0, m.move("up", phrase.SpeakUp, IconUp, m.card, chat.Move{Do: chat.DoRaise, Item: p.ID}))
	if at+1 < len(siblings) {
		raiseNext := chat.Move{Do: chat.DoRaise, Item: siblings[at+1].ID}
		offer(true, m.move("down", phrase.ChairDown, IconDown, m.card, raiseNext))
	}
	question := m.tr(phrase.ChairDropSure, named(d.Title))
	offer(!voted(p), m.askMove("drop", phrase.ChairDrop, question, m.card, chat.Move{Do: chat.DoDrop, Item: p.ID}))
	return d
}

func (m agendaActions) noteForm(item *chat.CardItem) Action {
	note := m.field("note", Lines, phrase.ChairNoteText, item.Note)
	note.About = m.tr(phrase.ChairNoteAbout)
	save := func(ctx context.Context, v Values) error {
		return m.play(ctx, v, m.card, chat.Move{Do: chat.DoNote, Item: item.ID, Text: draftText(v.Get("note"), "")})
	}
	a := m.form("note", phrase.ChairNote, IconEdit, phrase.Save, []Field{note}, save)
	a.Dialog.Text = titleOf(item)
	return a
}

// pointForm asks for the fields that a point of the type p.Point has, beginning with the values of p. It then makes the move do on p.ID.
func (m agendaActions) pointForm(id, label string, do chat.Action, p *chat.CardItem) Action {
	title, wording := card.SplitMotion(p.Text)
	fields, icon := []Field{m.field("title", Text, phrase.MeetTitle, title)}, IconEdit
	switch p.Point {
	case chat.PointMotion, chat.PointAmendment:
		fields = append(fields, m.field("wording", Lines, phrase.ChairWording, wording),
			m.field("mover", Text, phrase.ChairMover, p.Mover),
			m.field("seconder", Text, phrase.ChairSeconder, p.Seconder),
			m.majorityField(p.Majority))
	case chat.PointElection:
		fields = append(fields,
			m.field("wording", Lines, phrase.ChairCandidates, wording),
			m.field("seats", Text, phrase.ChairSeats, strconv.Itoa(p.Seats)))
	case chat.PointItem, chat.PointNomination:
	}
	if do == chat.DoAdd {
		icon = IconAdd
	}
	return m.form(id, label, icon, phrase.Save, fields, func(ctx context.Context, v Values) (err error) {
		if strings.TrimSpace(v.Get("title")) == "" {
			return m.invalid(phrase.ChairNeedsTitle)
		}
		move := chat.Move{
			Do:       do,
			Item:     p.ID,
			Text:     draftText(v.Get("title"), v.Get("wording")),
			Mover:    v.Get("mover"),
			Seconder: v.Get("seconder"),
		}
		move.Majority = chat.Majority(v.Get("majority"))
		if p.Point == chat.PointElection {
			move.Seats, err = m.parseSeats(v.Get("seats"))
			if err != nil {
				return err
			}
		}
		return m.play(ctx, v, m.card, move)
	})
}

// draftText joins a title and a wording into the text of a point, with plain line breaks.
func draftText(title, wording string) string {
	return strings.TrimSpace(strings.ReplaceAll(strings.TrimSpace(title)+"\n"+wording, "\r\n", "\n"))
}
