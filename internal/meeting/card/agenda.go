package card

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

func init() {
	Types[chat.CardAgenda] = Type{
		emoji:   "📋",
		open:    newAgenda,
		table:   agendaTable,
		meeting: true,
		text:    func(o *Opening) string { return numberedLines(o.Terms.Items) },
		Moves: map[chat.Action]Fields{
			chat.DoAdd:     {Needs: "text", Takes: "item mover seconder majority seats"},
			chat.DoRevise:  {Needs: "item text", Takes: "mover seconder majority seats"},
			chat.DoNote:    {Needs: "item", Takes: "text"},
			chat.DoPropose: {Needs: "item text", anybody: true},
			chat.DoAdmit:   {Needs: "item", Takes: "seconder"},
			chat.DoDrop:    {Needs: "item"},
			chat.DoRaise:   {Needs: "item"},
			chat.DoBegin:   {Takes: "item"},
			chat.DoShow:    {Takes: "item"},
		},
	}
}

// Limits of the ids in an agenda, in bytes.
const (
	maxPointID = 32
	maxShownID = 200
)

// agenda is the state of an agenda (C9). Its slice of points is replaced, never modified. Siblings are in the order of
// that slice.
type agenda struct {
	journal *undoLog
	title   string
	points  []point
	current string // the id of the current item, or ""
	shown   string // the id of what the chair has put on the projector, or ""; see chat.DoShow
}

func newAgenda(o *Opening, j *undoLog) (rules, error) {
	a := &agenda{journal: j, title: o.Title}
	if len(o.Terms.Items) > chat.MaxAgendaItems {
		return nil, errFull
	}
	for i, text := range o.Terms.Items {
		p := point{id: strconv.Itoa(i + 1), kind: chat.PointItem, text: text}
		if err := p.check(); err != nil {
			return nil, err
		}
		a.points = append(a.points, p)
	}
	return a, nil
}

// find returns the index of the point with the given id, or -1.
func (a *agenda) find(id string) int {
	return slices.IndexFunc(a.points, func(p point) bool { return p.id == id })
}

func (a *agenda) play(m *Played) error {
	isOpenToMembers := m.Do == chat.DoPropose || a.withdrawsOwnProposal(m)
	if !m.chair && !isOpenToMembers {
		return errNotChair
	}

	// These moves do not refer to an existing point.
	switch {
	case m.Do == chat.DoShow && len(m.Item) <= maxShownID:
		set(a.journal, &a.shown, m.Item)
		return nil
	case m.Do == chat.DoBegin && m.Item == "":
		return a.beginNext(m.Time)
	case m.Do == chat.DoAdd && m.Item == "":
		return a.add(m, nil)
	case m.Do == chat.DoRevise && m.Item == chat.AgendaTitle:
		return a.setTitle(m.Text)
	}

	i := a.find(m.Item)
	switch {
	case i < 0:
		return errNoSuchItem
	case m.Do == chat.DoAdd || m.Do == chat.DoPropose:
		return a.add(m, &a.points[i])
	case m.Do == chat.DoBegin:
		return a.begin(i, m.Time)
	}
	points, err := a.edited(m, i)
	if err != nil {
		return err
	}
	set(a.journal, &a.points, points)
	return nil
}

// withdrawsOwnProposal reports whether m drops a pending proposal that its sender made.
func (a *agenda) withdrawsOwnProposal(m *Played) bool {
	i := a.find(m.Item)
	if m.Do != chat.DoDrop || i < 0 {
		return false
	}
	proposer := a.points[i].proposer
	return proposer != nil && proposer.Key == m.By.Key
}

func (a *agenda) setTitle(title string) error {
	if err := checkText(title, chat.MaxCardText); err != nil {
		return err
	}
	set(a.journal, &a.title, title)
	return nil
}

// edited returns a copy of the points, in which the move m has changed points[i]. The copy must be discarded if
// there is an error.
func (a *agenda) edited(m *Played, i int) ([]point, error) {
	points := slices.Clone(a.points)
	p := &points[i]
	switch {
	case m.Do == chat.DoRevise:
		p.text = m.Text
		p.mover = m.Details.Mover
		p.seconder = m.Details.Seconder
		p.majority = m.Details.Majority
		p.seats = m.Details.Seats
		return points, p.check()
	case m.Do == chat.DoNote && p.kind == chat.PointItem:
		p.note = m.Text
		p.noted = m.Time
		return points, cmp.Or(p.check(), checkAllNotes(points))
	case m.Do == chat.DoAdmit && p.kind == chat.PointNomination:
		election := &points[a.find(p.parent)]
		err := election.addCandidate(p.text)
		return slices.Delete(points, i, i+1), err
	case m.Do == chat.DoAdmit && p.proposer != nil:
		p.proposer = nil
		p.seconder = m.Details.Seconder
		return points, p.check()
	case m.Do == chat.DoDrop:
		dropped := a.subtree(m.Item)
		return slices.DeleteFunc(points, func(p point) bool { return dropped[p.id] }), nil
	case m.Do == chat.DoRaise:
		moveUp(points, i)
		return points, nil
	}
	return nil, errNoSuchMove
}

// subtree returns the set of ids of a point and of all points below it.
func (a *agenda) subtree(id string) map[string]bool {
	ids := map[string]bool{id: true}
	for _, p := range a.outline() { // a parent comes before its children
		if ids[p.parent] {
			ids[p.id] = true
		}
	}
	return ids
}

// moveUp swaps points[i] with the nearest earlier sibling that is not a pending proposal, if there is one.
func moveUp(points []point, i int) {
	for above := i - 1; above >= 0; above-- {
		isSibling := points[above].parent == points[i].parent
		if isSibling && points[above].proposer == nil {
			points[above], points[i] = points[i], points[above]
			return
		}
	}
}

// add appends the point that m adds or proposes below parent, or an item if parent is nil.
func (a *agenda) add(m *Played, parent *point) error {
	p, err := newPoint(m, parent)
	switch {
	case err != nil:
		return err
	case a.find(p.id) >= 0:
		return errNoSuchMove
	case len(a.points) >= chat.MaxAgendaItems:
		return errFull
	case p.proposer != nil && !a.takesProposalFrom(p.proposer):
		return chat.Errorf(chat.CodeInvalid, "Too many proposals are waiting.").WithHint(
			"Wait until the chair has admitted or declined the pending proposals.")
	}
	set(a.journal, &a.points, append(slices.Clip(a.points), p))
	return nil
}

// takesProposalFrom reports whether one more proposal by a person stays within the limits.
func (a *agenda) takesProposalFrom(by *Voter) bool {
	all, own := 0, 0
	for i := range a.points {
		proposer := a.points[i].proposer
		if proposer == nil {
			continue
		}
		all++
		if proposer.Key == by.Key {
			own++
		}
	}
	return all < chat.MaxProposals && own < chat.MaxOwnProposals
}

// next returns the index of the item after the current one, or of the first item if none is current. It returns -1
// after the last item.
func (a *agenda) next() int {
	for i := a.find(a.current) + 1; i < len(a.points); i++ {
		if a.points[i].kind == chat.PointItem {
			return i
		}
	}
	return -1
}

// beginNext begins the item after the current one.
func (a *agenda) beginNext(at time.Time) error {
	i := a.next()
	if i < 0 {
		return chat.Errorf(chat.CodeNotFound, "The agenda has no further item.").
			WithHint("To end the meeting, close the agenda.")
	}
	return a.begin(i, at)
}

// begin makes points[i] the current item, and clears what the chair has put on the projector. An item keeps the time
// at which it first began.
func (a *agenda) begin(i int, at time.Time) error {
	if a.points[i].kind != chat.PointItem {
		return errNoSuchItem
	}
	if a.points[i].began.IsZero() {
		points := slices.Clone(a.points)
		points[i].began = at
		set(a.journal, &a.points, points)
	}
	set(a.journal, &a.current, a.points[i].id)
	set(a.journal, &a.shown, "")
	return nil
}

// outline returns the points in reading order: each item is followed by its motions, and each motion by its amendments.
func (a *agenda) outline() []point {
	children := map[string][]point{}
	for _, p := range a.points {
		children[p.parent] = append(children[p.parent], p)
	}
	var list []point
	var walk func(parent string)
	walk = func(parent string) {
		for _, p := range children[parent] {
			list = append(list, p)
			walk(p.id)
		}
	}
	walk("")
	return list
}

func (a *agenda) show(c *chat.Card, to *Reader) {
	c.Title = a.title
	c.Shown = a.shown
	number := 0
	for _, p := range a.outline() {
		item := chat.CardItem{
			ID:       p.id,
			Parent:   p.parent,
			Point:    p.kind,
			Text:     p.text,
			Time:     p.began,
			Now:      p.id == a.current && !c.Closed,
			Note:     p.note,
			NotedAt:  p.noted,
			Mover:    p.mover,
			Seconder: p.seconder,
			Majority: p.majority,
			Seats:    p.seats,
		}
		if by := p.proposer; by != nil {
			item.Proposed = true
			item.By = to.Person(*by)
			item.Own = by.Key == to.Key
		}
		if p.kind == chat.PointItem {
			number++
			item.Number = number
			item.Done = !p.began.IsZero() && !item.Now
		}
		c.Items = append(c.Items, item)
	}
}

// TopicOf returns the name by which other cards refer to an agenda item.
func TopicOf(item *chat.CardItem) string {
	return strconv.Itoa(item.Number) + ". " + oneLine(item.Text)
}

// HasBegun reports whether the chair has begun an item of an agenda.
func HasBegun(agenda *chat.Card) bool {
	return slices.ContainsFunc(agenda.Items, func(item chat.CardItem) bool { return !item.Time.IsZero() })
}

// meetingEnded returns the message that is posted when the agenda of a meeting closes.
func meetingEnded(language string) string {
	return Types[chat.CardAgenda].emoji + " " + wordsOf(language).meetingEnded
}

func agendaTable(c *chat.Card, lang locale.Language) [][]string {
	rows := [][]string{{lang.Tr(phrase.TableItem), lang.Tr(phrase.TableMotion), lang.Tr(phrase.TableBegan)}}
	topic := ""
	for i := range c.Items {
		item := &c.Items[i]
		if item.Parent == "" {
			topic = TopicOf(item)
			rows = append(rows, []string{topic, "", timeCell(item.Time)})
		} else if !item.Proposed {
			rows = append(rows, []string{topic, item.Text, ""})
		}
	}
	return rows
}
