package minutes

import (
	"cmp"
	"fmt"
	"time"

	"tertulia/internal/meeting/card"
	"tertulia/ordering"
)

// conversation lists the messages, with a heading for each new day. It leaves out the first posted result of each card.
func (l layout) conversation() []block {
	list := []block{{shape: section, text: l.words.conversation}}
	day := l.From.Format(time.DateOnly)
	earlier := map[ordering.EntryID]*recordedMessage{}
	hasResult := map[*recordedMessage]bool{}
	for _, s := range l.messages {
		var target *recordedMessage
		if s.payload.ReplyTo != nil {
			target = earlier[*s.payload.ReplyTo]
		}
		earlier[s.Entry.ID()] = s
		if target != nil && !hasResult[target] && l.isResultOf(s, target) {
			hasResult[target] = true
			continue
		}
		if date := l.timeOf(s.Exhibit).Format(time.DateOnly); date != day {
			day = date
			list = append(list, block{shape: subject, text: day, index: s.Index})
		}
		list = append(list, l.messageBlock(s, target))
	}
	if l.Unshown > 0 {
		list = append(list, block{shape: paragraph, text: fmt.Sprintf(l.words.unshown, l.Unshown)})
	}
	return list
}

// messageBlock returns the block for the message s. target is the message that s answers, or nil.
func (l layout) messageBlock(s, target *recordedMessage) block {
	w, p := l.words, &s.payload
	b := block{
		shape:     message,
		index:     s.Index,
		lead:      fmt.Sprintf("%d · %s", s.Index, l.timeOf(s.Exhibit).Format("15:04")),
		label:     l.writer(s),
		text:      p.Text,
		formatted: l.version() >= 2,
		note: notes(
			when(s.Gone, w.deleted),
			when(s.deleted && !s.Gone, w.later),
			when(s.Unread && !s.deleted, w.unread),
			when(p.Bot, w.bot),
			when(p.From != "", fmt.Sprintf(w.forwarded, p.From)),
			when(s.edited, w.edited),
		),
	}
	if target != nil {
		written := l.timeOf(target.Exhibit).Format("15:04")
		b.note = notes(fmt.Sprintf(w.answer, l.writer(target), written, target.Index), b.note)
	}
	if p.File != nil {
		b.note = notes(fmt.Sprintf(w.file, p.File.Name), b.note)
	}
	if s.board != nil && p.Text == s.board.Opening().Text() { // the results section shows the full card
		b.text = ""
		b.note = notes(fmt.Sprintf(w.opened, l.Cards[s.card].Title), b.note)
	}
	return b
}

// writer returns the display name of a message's author.
func (l layout) writer(s *recordedMessage) string {
	key := s.Entry.Client.Key
	return l.names.display(card.Voter{Key: key, Name: cmp.Or(s.payload.Name, l.names.latest[key])})
}

// isResultOf reports whether s is exactly the result message that a node posts after closing the card in the
// message target.
func (l layout) isResultOf(s, target *recordedMessage) bool {
	isPlainText := s.board == nil && s.payload.File == nil && s.payload.From == ""
	if target.board == nil || !isPlainText || s.edited {
		return false
	}
	c := &l.Cards[target.card]
	followsClose := c.Closed && c.Index < s.Index && s.Entry.Origin.Device == target.closer
	return followsClose && s.payload.Text == card.Result(c)
}
