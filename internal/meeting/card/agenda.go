package card

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
)

func init() {
	Types[chat.CardAgenda] = Type{
		emoji: "📋", open: newAgenda, table: agendaTable, meeting: true,
		text: func(o *Opening) string { return numberedLines(o.Terms.Items) },
		Moves: map[chat.Action]Fields{
			chat.DoAdd: {Needs: "text", Takes: "item"}, chat.DoRevise: {Needs: "item text"}, chat.DoDrop: {Needs: "item"}, chat.DoRaise: {Needs: "item"},
			chat.DoBegin: {Takes: "item"}, chat.DoShow: {Takes: "item"},
		},
	}
}

// Limits of the ids in an agenda, in bytes.
const (
	maxPointID = 32
	maxShownID = 200
)

// The depths of a point.
const (
	depthItem = iota
	depthMotion
	depthAmendment
)

// point is an agenda item, the draft of a motion, or the draft of an amendment.
type point struct {
	id, parent string
	depth      int
	text       string    // of a motion or an amendment: its title, and then its wording on further lines
	began      time.Time // when an item first became current
}

// agenda is the state of an agenda (C9). Its slice of points is replaced, never modified. Siblings are in the order of
// that slice.
type agenda struct {
	journal *undoLog
	points  []point
	current string // the id of the current item, or ""
	shown   string // see chat.DoShow
}

func newAgenda(o *Opening, j *undoLog) (rules, error) {
	a := &agenda{journal: j}
	if len(o.Terms.Items) > chat.MaxAgendaItems {
		return nil, errFull
	}
	for i, text := range o.Terms.Items {
		if err := checkPoint(text, depthItem); err != nil {
			return nil, err
		}
		a.points = append(a.points, point{id: strconv.Itoa(i + 1), text: text})
	}
	return a, nil
}

// SplitMotion splits the text of a draft into its title and its wording.
func SplitMotion(text string) (title, wording string) {
	title, wording, _ = strings.Cut(text, "\n")
	return strings.Trim(title, " \t\r"), strings.Trim(wording, " \t\r\n")
}

func checkPoint(text string, depth int) error {
	if depth == depthItem {
		return checkText(text, chat.MaxOptionText)
	}
	title, _ := SplitMotion(text)
	if err := checkText(text, chat.MaxMotionText); err != nil {
		return err
	}
	return checkText(title, chat.MaxCardText)
}

func (a *agenda) find(id string) int {
	return slices.IndexFunc(a.points, func(p point) bool { return p.id == id })
}

func (a *agenda) play(m *Played) error {
	i, points := a.find(m.Item), slices.Clone(a.points)
	switch {
	case !m.chair:
		return errNotChair
	case m.Do == chat.DoShow && len(m.Item) <= maxShownID:
		set(a.journal, &a.shown, m.Item)
		return nil
	case m.Do == chat.DoBegin && m.Item == "":
		return a.begin(a.next(), m.Time)
	case m.Do == chat.DoAdd && (m.Item == "" || i >= 0):
		return a.add(m, i)
	case i < 0:
		return errNoSuchItem
	case m.Do == chat.DoBegin:
		return a.begin(i, m.Time)
	case m.Do == chat.DoRevise:
		if err := checkPoint(m.Text, points[i].depth); err != nil {
			return err
		}
		points[i].text = m.Text
	case m.Do == chat.DoDrop:
		gone := map[string]bool{m.Item: true}
		for _, p := range a.outline() {
			gone[p.id] = gone[p.id] || gone[p.parent]
		}
		points = slices.DeleteFunc(points, func(p point) bool { return gone[p.id] })
	case m.Do == chat.DoRaise:
		for above := i - 1; above >= 0; above-- {
			if points[above].parent == points[i].parent {
				points[above], points[i] = points[i], points[above]
				break
			}
		}
	default:
		return errNoSuchMove
	}
	set(a.journal, &a.points, points)
	return nil
}

// add appends a point below points[parent], or an item if parent is negative.
func (a *agenda) add(m *Played, parent int) error {
	p := point{id: m.Details.ID, parent: m.Item, text: m.Text}
	if parent >= 0 {
		p.depth = a.points[parent].depth + 1
	}
	switch {
	case p.id == "" || len(p.id) > maxPointID || a.find(p.id) >= 0:
		return errNoSuchMove
	case p.depth > depthAmendment:
		return chat.Errorf(chat.CodeInvalid, "An amendment cannot be amended.").WithHint("Correct its text instead.")
	case len(a.points) >= chat.MaxAgendaItems:
		return errFull
	}
	if err := checkPoint(p.text, p.depth); err != nil {
		return err
	}
	set(a.journal, &a.points, append(slices.Clip(a.points), p))
	return nil
}

// next returns the index of the item after the current one, or of the first item if none is current. It returns -1
// after the last item.
func (a *agenda) next() int {
	for i := a.find(a.current) + 1; i < len(a.points); i++ {
		if a.points[i].depth == depthItem {
			return i
		}
	}
	return -1
}

// begin makes points[i] the current item, and lets the projector choose again.
func (a *agenda) begin(i int, at time.Time) error {
	if i < 0 || a.points[i].depth != depthItem {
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

func (a *agenda) show(c *chat.Card, _ *Reader) {
	c.Shown = a.shown
	number := 0
	for _, p := range a.outline() {
		item := chat.CardItem{ID: p.id, Parent: p.parent, Text: p.text, Time: p.began, Now: p.id == a.current && !c.Closed}
		if p.depth == depthItem {
			number++
			item.Number, item.Done = number, !p.began.IsZero() && !item.Now
		}
		c.Items = append(c.Items, item)
	}
}

// TopicOf returns the name by which other cards refer to an agenda item.
func TopicOf(item *chat.CardItem) string {
	return strconv.Itoa(item.Number) + ". " + oneLine(item.Text)
}

func agendaTable(c *chat.Card, say Translator) [][]string {
	rows := [][]string{{say("Item", "Item"), say("Motion", "Proposta"), say("Began (UTC)", "Início (UTC)")}}
	topic := ""
	for i := range c.Items {
		if item := &c.Items[i]; item.Parent == "" {
			topic = TopicOf(item)
			rows = append(rows, []string{topic, "", timeCell(item.Time)})
		} else {
			rows = append(rows, []string{topic, item.Text, ""})
		}
	}
	return rows
}
