package composer

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

// React toggles the user's emoji reaction to a message in the open room.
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

// Change sends a draft that modifies a message in the open room, such as a reaction.
func (e *Editor) Change(d chat.Draft) {
	e.Previews.Flush()
	d.Room, d.Username = e.shown.Room, e.shown.View.Username
	if !e.enqueue(d) {
		e.RestoreUnsent(d, present.Busy())
	}
}

// StartEdit loads one of the user's messages into the composer for editing.
func (e *Editor) StartEdit(m *chat.Message) {
	before := e.Field.Text
	if e.Reply.To.Edits {
		before = e.before
	}
	to := rowview.QuoteOf(kit.Lang(), m.ID, m)
	to.Edits = true
	e.SetReply(to)
	e.before, e.unedited = before, m.Text
	e.Field.Fill(m.Text)
	e.Win.Canvas().Focus(e.Field)
}

// editLast starts editing the user's most recent editable message. It asks the node if that may not be loaded.
func (e *Editor) editLast() {
	for i := range slices.Backward(e.shown.Messages) {
		if m := &e.shown.Messages[i]; rowview.MayEdit(m) && !e.shown.Newer {
			e.StartEdit(m)
			return
		}
	}
	if !e.shown.Newer && !e.shown.Older {
		return
	}
	wait := &keyWait{}
	e.beginWait(wait)
	own := chat.SearchQuery{Room: e.shown.Room, From: e.shown.View.Username, Limit: present.PageMessages}
	search := func(ctx context.Context) ([]chat.Message, error) { return e.node.Search(ctx, own) }
	present.Fetch(e.Calls, search, func(newestFirst []chat.Message, err error) {
		i := slices.IndexFunc(newestFirst, func(m chat.Message) bool { return rowview.MayEdit(&m) })
		if i < 0 || !slices.Contains(e.waits, wait) {
			e.Notice.Fail(err)
			e.giveUp(wait)
			return
		}
		e.StartEdit(&newestFirst[i])
		e.endWait(wait)
	})
}
