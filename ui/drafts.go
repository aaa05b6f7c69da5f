package ui

import (
	"context"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// draft is what is being written in a room.
type draft struct {
	text   string
	reply  quote
	before string // what was being written before an own message was to be corrected
}

// swapDraft keeps what is being written with the room it is meant for.
func (e *editor) swapDraft(from, to string) {
	e.drafts[from] = e.draft()
	e.before = ""
	e.answer(e.drafts[to].reply)
	e.before = e.drafts[to].before
	e.composer.fill(e.drafts[to].text)
	delete(e.drafts, to)
	e.findReply()
}

// draft is what is being written in the open room.
func (e *editor) draft() draft { return draft{e.composer.Text, e.reply.to, e.before} }

// findReply reads what a draft kept over a restart answers.
func (e *editor) findReply() {
	room, id := e.shown.room, e.reply.to.id
	if id == "" || e.reply.to.name != "" {
		return
	}
	fetch(e.calls, func(ctx context.Context) (chat.Page, error) {
		return e.node.Page(ctx, chat.PageQuery{Room: room, Around: id, Limit: 1})
	}, func(page chat.Page, err error) {
		if err == nil && len(page.Messages) == 1 && e.reply.to.id == id {
			to := quoteOf(id, &page.Messages[0])
			to.edits = e.reply.to.edits
			e.answer(to)
		}
	})
}

func (e *editor) send(text string) {
	d := chat.Draft{Room: e.shown.room, Username: e.shown.view.Username, Text: text, ReplyTo: e.reply.to.id}
	if e.reply.to.edits {
		d.Kind = chat.KindEdited
	}
	e.answer(quote{})
	if !e.say(d) {
		e.unsent(d, busy())
		return
	}
	if d.Kind.Changes() {
		return
	}
	e.OnSent()
}

// unsent gives a message that could not be sent back to its author.
func (e *editor) unsent(d chat.Draft, err error) {
	e.notice.fail(err)
	if d.Kind.Changes() && d.Kind != chat.KindEdited || d.Forward.ID != "" {
		return
	}
	to := quoteOf(d.ReplyTo, nil)
	to.edits = d.Kind == chat.KindEdited
	if d.Room != e.shown.room {
		kept := e.drafts[d.Room]
		kept.text = strings.TrimSpace(d.Text + "\n" + kept.text)
		if kept.reply.id == "" {
			kept.reply = to
		}
		e.drafts[d.Room] = kept
		e.OnOtherDraft()
		e.OnChange()
		return
	}
	if e.composer.Text != "" {
		d.Text += "\n" + e.composer.Text
	}
	e.composer.fill(d.Text)
	if e.reply.to.id == "" {
		to = quoteOf(d.ReplyTo, e.shown.message(d.ReplyTo))
		to.edits = d.Kind == chat.KindEdited
		e.answer(to)
	}
}

// answer makes what is being written an answer to a message, or to none. If it was a correction, what was
// written before is there again.
func (e *editor) answer(to quote) {
	edited := e.reply.to.edits && !to.edits
	if e.reply.set(to) {
		e.OnResize()
	}
	if edited {
		e.composer.fill(e.before)
		e.before = ""
	}
	e.OnChange()
}

func (e *editor) startReply(m *chat.Message) {
	e.answer(quoteOf(m.ID, m))
	e.win.Canvas().Focus(e.composer)
}

// unsentWork is what the editor remembers while the window is built anew.
type unsentWork struct {
	drafts    map[string]draft // by room: the unsent text when the person opened another one
	lastEmoji []string         // the last used first
}

// editor is where messages are written, answered and corrected. It keeps a draft for each room.
type editor struct {
	*host
	*unsentWork
	node  editorNode
	shown *state                // the snapshot in the window
	say   func(chat.Draft) bool // queues a message, and reports whether there was room for it

	InSight      func() bool // reports whether nothing covers the editor
	OnChange     func()      // the draft or the last used emoji have changed
	OnOtherDraft func()      // the draft of another room has changed
	OnResize     func()      // the editor wants another height
	OnSent       func()      // a new message is on its way
	OnDone       func()      // the cursor can go back to its usual place

	writing  *fyne.Container // all of the following
	composer *composer
	clip     *button // sends a file
	smiley   *button // writes an emoji
	reply    *replyBar
	left     *counter

	before string // the text that was being written before an own message is corrected
}

// editorNode is what the editor needs of a node.
type editorNode interface {
	Page(ctx context.Context, q chat.PageQuery) (chat.Page, error)
}

// newEditor returns an editor for the open room of shown. Its callbacks are yet to be set.
func newEditor(h *host, node editorNode, shown *state, say func(chat.Draft) bool, work *unsentWork) *editor {
	e := &editor{host: h, unsentWork: work, node: node, shown: shown, say: say, composer: newComposer(), reply: newReplyBar(), left: newCounter()}
	send := newIconButton(tr(textSend), theme.MailSendIcon(), e.composer.send)
	send.Importance = widget.HighImportance
	e.clip = newIconButton(tr(textSendFile), theme.MailAttachmentIcon(), nil)
	e.smiley = newIconButton(tr(textEmoji), smileyIcon, nil)
	write := container.NewBorder(nil, nil, container.NewVBox(layout.NewSpacer(), e.clip), container.NewVBox(layout.NewSpacer(), container.NewHBox(e.smiley, send)), e.composer)
	e.writing = column(6, e.reply.root, write, e.left.root)

	e.reply.OnCancel = func() { e.answer(quote{}) }
	e.composer.OnSend, e.composer.OnEditLast = e.send, e.editLast
	e.composer.OnGrow = func() { e.OnResize() }
	e.composer.OnLeft = func(bytes int) {
		if e.left.set(bytes) {
			e.OnResize()
		}
	}
	e.composer.OnTooLong = func() {
		e.notice.say(tr(textTooLong), tr(textTooLongHint, args{"Size": textOfSize(maxComposerBytes)}))
	}
	changed := e.composer.OnChanged
	e.composer.OnChanged = func(text string) {
		changed(text)
		e.OnChange()
	}
	e.buildCompletion()
	return e
}

// overlay returns the list of suggestions, which lies over the messages.
func (e *editor) overlay() fyne.CanvasObject { return e.composer.completion.list.root }
