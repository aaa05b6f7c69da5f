package ui

import (
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
)

// Reactions stand below the text of a message: each emoji with the number of people who put it there. A
// click puts one's own there, or takes it away.

const (
	chipPad float32 = 7 // the ground of a reaction to what it shows
	chipGap float32 = 4 // from one to the next
)

// chip is a reaction as a message shows it.
type chip struct {
	emoji, text string
	names       string
	mine        bool
	at          fyne.Position // below the text
	width       float32
}

// reactionsOf returns the reactions to a message as a row has them: a line for each, since rows are compared.
func reactionsOf(m *chat.Message) string {
	var lines []string
	for _, r := range m.Reactions {
		mine := ""
		if r.Mine {
			mine = "mine"
		}
		names := make([]string, len(r.By))
		for i := range r.By {
			names[i] = visibleLine(r.By[i].Called())
		}
		lines = append(lines, strings.Join([]string{r.Emoji, count(uint64(len(r.By))), mine, textOfNames(names)}, "\t"))
	}
	return strings.Join(lines, "\n")
}

// layChips places the reactions in lines of a width. It returns the width of the longest line, and that of the last.
func (s *shape) layChips(room float32, m metrics) (widest, last float32) {
	s.chips = nil
	for line := range strings.SplitSeq(s.row.reactions, "\n") {
		if parts := strings.SplitN(line, "\t", 4); len(parts) == 4 {
			s.chips = append(s.chips, chip{emoji: parts[0], text: parts[0] + " " + parts[1], mine: parts[2] != "", names: parts[3]})
		}
	}
	if s.chips == nil {
		return 0, 0
	}
	at := fyne.NewPos(0, chipGap)
	for i := range s.chips {
		c := &s.chips[i]
		c.width = textWidth(c.text, textSizeSmall, fyne.TextStyle{}) + 2*chipPad
		if at.X > 0 && at.X+c.width > room {
			at = fyne.NewPos(0, at.Y+s.chipHeight(m)+chipGap)
		}
		c.at = at
		last = at.X + c.width
		at.X, widest = last+chipGap, max(widest, last)
	}
	s.under = at.Y + s.chipHeight(m) + chipGap/2
	return widest, last
}

func (s *shape) chipHeight(m metrics) float32 { return m.small + 6 }

// chipsTop is where the reactions begin, below the upper edge of the row.
func (s *shape) chipsTop(m metrics) float32 {
	y := s.textTop(m) + s.text
	if s.fold != "" {
		y += m.body
	}
	return y
}

// chipAt returns the reaction at a place in the row, or nil.
func (s *shape) chipAt(at fyne.Position, m metrics) *chip {
	x, y := at.X-s.top.X-padBubbleSide, at.Y-s.chipsTop(m)
	i := slices.IndexFunc(s.chips, func(c chip) bool {
		return x >= c.at.X && x < c.at.X+c.width && y >= c.at.Y && y < c.at.Y+s.chipHeight(m)
	})
	if i < 0 {
		return nil
	}
	return &s.chips[i]
}

func (v *rowView) bindChips(s *shape, m metrics) {
	x, y, height := s.top.X+padBubbleSide, s.chipsTop(m), s.chipHeight(m)
	for i := range s.chips {
		c := &s.chips[i]
		ground, ink := theme.ColorNameHover, colorText
		if c.mine {
			ground, ink = theme.ColorNamePrimary, theme.ColorNameForegroundOnPrimary
		}
		v.show(v.patch(ground, height/2), x+c.at.X, y+c.at.Y, c.width, height)
		v.show(v.word(c.text, textSizeSmall, theme.Color(ink), fyne.TextStyle{}), x+c.at.X+chipPad, y+c.at.Y+3, c.width-2*chipPad, m.small)
	}
}

// react puts an emoji under a message of the open room, or takes one's own away.
func (e *editor) react(id, emoji string) {
	m := e.shown.message(id)
	if m == nil {
		return
	}
	kind := chat.KindReacted
	if slices.ContainsFunc(m.Reactions, func(r chat.Reaction) bool { return r.Emoji == emoji && r.Mine }) {
		kind = chat.KindUnreacted
	}
	e.change(chat.Draft{Kind: kind, ReplyTo: id, Text: emoji})
}

// change sends what changes a message of the open room.
func (e *editor) change(d chat.Draft) {
	d.Room, d.Username = e.shown.room, e.shown.view.Username
	if !e.say(d) {
		e.unsent(d, busy())
	}
}

// forgetDeleted takes the texts of messages that are deleted now from where they stand beside the list.
func (c *conversation) forgetDeleted() {
	c.followViewer()
	if m := c.shown.message(c.reply.to.id); m != nil && m.Deleted() {
		c.answer(quote{})
	}
	deleted := 0
	for i := range c.shown.messages {
		if c.shown.messages[i].Deleted() {
			deleted++
		}
	}
	if deleted != c.deleted {
		c.searchAgain()
	}
	c.deleted = deleted
}

// changeItems are what the menu of a message offers to change it.
func (c *conversation) changeItems(m *chat.Message) []*fyne.MenuItem {
	room, _ := c.shown.openRoom()
	if !canRead(m) || !mayWrite(&room) {
		return nil
	}
	items := []*fyne.MenuItem{fyne.NewMenuItem(tr(textReact), func() { c.askReaction(m.ID) })}
	if own(m) && m.Forwarded == "" {
		items = append(items, fyne.NewMenuItem(tr(textEdit), func() { c.startEdit(m) }))
	}
	if room.MayPin() && !m.Forgotten() {
		items = append(items, c.pinItem(m))
	}
	return items
}

// startEdit has a message of one's own corrected in the place where messages are written.
func (e *editor) startEdit(m *chat.Message) {
	before := e.composer.Text
	if e.reply.to.edits {
		before = e.before
	}
	to := quoteOf(m.ID, m)
	to.edits = true
	e.answer(to)
	e.before = before
	e.composer.fill(m.Text)
	e.win.Canvas().Focus(e.composer)
}

// editLast has the last message of one's own corrected.
func (e *editor) editLast() {
	for i := range slices.Backward(e.shown.messages) {
		if m := &e.shown.messages[i]; own(m) && canRead(m) && m.Forwarded == "" {
			e.startEdit(m)
			return
		}
	}
}
