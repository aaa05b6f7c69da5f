package ui

import (
	"context"
	"strings"

	"tertulia/chat"
)

// draft is what is being written in a room.
type draft struct {
	text   string
	reply  quote
	before string // what was being written before an own message was to be corrected
}

// swapDraft keeps what is being written with the room it is meant for.
func (w *Window) swapDraft(from, to string) {
	w.drafts[from] = w.draft()
	w.before = ""
	w.answer(w.drafts[to].reply)
	w.before = w.drafts[to].before
	w.composer.fill(w.drafts[to].text)
	delete(w.drafts, to)
	w.findReply()
}

// draft is what is being written in the open room.
func (w *Window) draft() draft { return draft{w.composer.Text, w.reply.to, w.before} }

// findReply reads what a draft kept over a restart answers.
func (w *Window) findReply() {
	room, id := w.shown.room, w.reply.to.id
	if id == "" || w.reply.to.name != "" {
		return
	}
	fetch(w.loop, func(ctx context.Context) (chat.Page, error) {
		return w.loop.node.Page(ctx, chat.PageQuery{Room: room, Around: id, Limit: 1})
	}, func(page chat.Page, err error) {
		if err == nil && len(page.Messages) == 1 && w.reply.to.id == id {
			to := quoteOf(id, &page.Messages[0])
			to.edits = w.reply.to.edits
			w.answer(to)
		}
	})
}

func (w *Window) send(text string) {
	d := chat.Draft{Room: w.shown.room, Username: w.shown.view.Username, Text: text, ReplyTo: w.reply.to.id}
	if w.reply.to.edits {
		d.Kind = chat.KindEdited
	}
	w.answer(quote{})
	if !w.loop.say(d) {
		w.unsent(d, busy())
		return
	}
	if d.Kind.Changes() {
		return
	}
	w.loop.ask(want{kind: wantAnswer})
	w.toNewest()
}

// unsent gives a message that could not be sent back to its author.
func (w *Window) unsent(d chat.Draft, err error) {
	w.notice.fail(err)
	if d.Kind.Changes() && d.Kind != chat.KindEdited || d.Forward.ID != "" {
		return
	}
	to := quoteOf(d.ReplyTo, nil)
	to.edits = d.Kind == chat.KindEdited
	if d.Room != w.shown.room {
		kept := w.drafts[d.Room]
		kept.text = strings.TrimSpace(d.Text + "\n" + kept.text)
		if kept.reply.id == "" {
			kept.reply = to
		}
		w.drafts[d.Room] = kept
		w.listRooms()
		w.keep()
		return
	}
	if w.composer.Text != "" {
		d.Text += "\n" + w.composer.Text
	}
	w.composer.fill(d.Text)
	if w.reply.to.id == "" {
		to = quoteOf(d.ReplyTo, w.message(d.ReplyTo))
		to.edits = d.Kind == chat.KindEdited
		w.answer(to)
	}
}

// answer makes what is being written an answer to a message, or to none. If it was a correction, what was
// written before is there again.
func (w *Window) answer(to quote) {
	edited := w.reply.to.edits && !to.edits
	if w.reply.set(to) {
		relayout(w.chat)
	}
	if edited {
		w.composer.fill(w.before)
		w.before = ""
	}
	w.keep()
}

func (w *Window) startReply(m *chat.Message) {
	w.answer(quoteOf(m.ID, m))
	w.win.Canvas().Focus(w.composer)
}
