package composer

import (
	"slices"

	"tertulia/chat"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// React puts an emoji under a message of the open room, or takes one's own away.
func (e *Editor) React(id, emoji string) {
	m := e.shown.Message(id)
	if m == nil {
		return
	}
	kind := chat.KindReacted
	if slices.ContainsFunc(m.Reactions, func(r chat.Reaction) bool { return r.Emoji == emoji && r.Mine }) {
		kind = chat.KindUnreacted
	}
	e.Change(chat.Draft{Kind: kind, ReplyTo: id, Text: emoji})
}

// Change sends what changes a message of the open room.
func (e *Editor) Change(d chat.Draft) {
	d.Room, d.Username = e.shown.Room, e.shown.View.Username
	if !e.say(d) {
		e.Unsent(d, present.Busy())
	}
}

// StartEdit has a message of one's own corrected in the place where messages are written.
func (e *Editor) StartEdit(m *chat.Message) {
	before := e.Field.Text
	if e.Reply.To.Edits {
		before = e.before
	}
	to := present.QuoteOf(kit.Lang(), m.ID, m)
	to.Edits = true
	e.Answer(to)
	e.before = before
	e.Field.Fill(m.Text)
	e.Win.Canvas().Focus(e.Field)
}

// editLast has the last message of one's own corrected.
func (e *Editor) editLast() {
	for i := range slices.Backward(e.shown.Messages) {
		if m := &e.shown.Messages[i]; present.MayEdit(m) {
			e.StartEdit(m)
			return
		}
	}
}
