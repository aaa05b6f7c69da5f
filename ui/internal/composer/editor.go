// Package composer is where messages are written: the field, its suggestions, the emoji picker, answers,
// corrections and the draft of each room. It does not know the list of messages.
package composer

import (
	"context"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// Draft is what is being written in a room.
type Draft struct {
	Text   string
	Reply  present.Quote
	Before string // the draft from before an edit began
}

// SwapDraft keeps what is being written with the room it is meant for.
func (e *Editor) SwapDraft(from, to string) {
	e.Drafts[from] = e.Draft()
	e.before = ""
	e.Answer(e.Drafts[to].Reply)
	e.before = e.Drafts[to].Before
	e.Field.Fill(e.Drafts[to].Text)
	delete(e.Drafts, to)
	e.findReply()
}

// Draft is what is being written in the open room.
func (e *Editor) Draft() Draft { return Draft{e.Field.Text, e.Reply.To, e.before} }

// findReply reads what a draft kept over a restart answers.
func (e *Editor) findReply() {
	room, id := e.shown.Room, e.Reply.To.ID
	if id == "" || e.Reply.To.Name != "" {
		return
	}
	present.Fetch(e.Calls, func(ctx context.Context) (chat.Page, error) {
		return e.node.Page(ctx, chat.PageQuery{Room: room, Around: id, Limit: 1})
	}, func(page chat.Page, err error) {
		if err == nil && len(page.Messages) == 1 && e.Reply.To.ID == id {
			to := present.QuoteOf(kit.Lang(), id, &page.Messages[0])
			to.Edits = e.Reply.To.Edits
			e.Answer(to)
		}
	})
}

// Send sends text to the open room, as a new message or as the correction that was begun.
func (e *Editor) Send(text string) {
	d := chat.Draft{Room: e.shown.Room, Username: e.shown.View.Username, Text: text, ReplyTo: e.Reply.To.ID}
	if e.Reply.To.Edits {
		d.Kind = chat.KindEdited
	}
	e.Answer(present.Quote{})
	if !e.say(d) {
		e.Unsent(d, present.Busy())
		return
	}
	if d.Kind.Changes() {
		return
	}
	e.OnSent()
}

// Unsent gives a message that could not be sent back to its author.
func (e *Editor) Unsent(d chat.Draft, err error) {
	e.Notice.Fail(err)
	if d.Kind.Changes() && d.Kind != chat.KindEdited || d.Forward.ID != "" || d.Card != nil {
		return
	}
	to := present.QuoteOf(kit.Lang(), d.ReplyTo, nil)
	to.Edits = d.Kind == chat.KindEdited
	if d.Room != e.shown.Room {
		kept := e.Drafts[d.Room]
		kept.Text = strings.TrimSpace(d.Text + "\n" + kept.Text)
		if kept.Reply.ID == "" {
			kept.Reply = to
		}
		e.Drafts[d.Room] = kept
		e.OnOtherDraft()
		e.OnChange()
		return
	}
	if e.Field.Text != "" {
		d.Text += "\n" + e.Field.Text
	}
	e.Field.Fill(d.Text)
	if e.Reply.To.ID == "" {
		to = present.QuoteOf(kit.Lang(), d.ReplyTo, e.shown.Message(d.ReplyTo))
		to.Edits = d.Kind == chat.KindEdited
		e.Answer(to)
	}
}

// Answer makes what is being written an answer to a message, or to none. If it was a correction, what was
// written before is there again.
func (e *Editor) Answer(to present.Quote) {
	edited := e.Reply.To.Edits && !to.Edits
	if e.Reply.set(to) {
		e.OnResize()
	}
	if edited {
		e.Field.Fill(e.before)
		e.before = ""
	}
	e.OnChange()
}

// StartReply makes the draft an answer to m.
func (e *Editor) StartReply(m *chat.Message) {
	e.Answer(present.QuoteOf(kit.Lang(), m.ID, m))
	e.Win.Canvas().Focus(e.Field)
}

// UnsentWork is what the editor remembers while the window is built anew.
type UnsentWork struct {
	Drafts    map[string]Draft // by room: the unsent text when the person opened another one
	LastEmoji []string         // the last used first
}

// Editor is where messages are written, answered and corrected. It keeps a draft for each room.
type Editor struct {
	*sheets.Host
	*UnsentWork
	node  Node
	shown *present.Snapshot     // the snapshot in the window
	say   func(chat.Draft) bool // queues a message, and reports whether there was room for it

	InSight      func() bool // reports whether nothing covers the editor
	OnChange     func()      // the draft or the last used emoji have changed
	OnOtherDraft func()      // the draft of another room has changed
	OnResize     func()      // the editor wants another height
	OnSent       func()      // a new message is on its way
	OnDone       func()      // the cursor can go back to its usual place

	Root   *fyne.Container // all of the following
	Field  *Field
	Clip   *kit.Button // sends a file
	Cards  *kit.Button // opens a poll or another card; hidden at first
	Smiley *kit.Button // writes an emoji
	Reply  *ReplyBar
	Left   *counter

	before string // the text that was being written before an own message is corrected
}

// Node is what the editor needs of a node.
type Node interface {
	Page(ctx context.Context, q chat.PageQuery) (chat.Page, error)
}

// New returns an editor for the open room of shown. Its callbacks are yet to be set.
func New(h *sheets.Host, node Node, shown *present.Snapshot, say func(chat.Draft) bool, work *UnsentWork) *Editor {
	e := &Editor{Host: h, UnsentWork: work, node: node, shown: shown, say: say, Field: newField(), Reply: newReplyBar(), Left: newCounter()}
	send := kit.NewIconButton(kit.Tr(phrase.Send), theme.MailSendIcon(), e.Field.send)
	send.Importance = widget.HighImportance
	e.Clip = kit.NewIconButton(kit.Tr(phrase.SendFile), theme.MailAttachmentIcon(), nil)
	e.Cards = kit.NewIconButton(kit.Tr(phrase.MeetMenu), kit.PollIcon, nil)
	e.Cards.Hide()
	e.Smiley = kit.NewIconButton(kit.Tr(phrase.Emoji), smileyIcon, nil)
	write := container.NewBorder(nil, nil, container.NewVBox(layout.NewSpacer(), container.New(layout.NewCustomPaddedHBoxLayout(0), e.Clip, e.Cards)), container.NewVBox(layout.NewSpacer(), container.NewHBox(e.Smiley, send)), e.Field)
	e.Root = kit.Column(6, e.Reply.Root, write, e.Left.Root)

	e.Reply.OnCancel = func() { e.Answer(present.Quote{}) }
	e.Field.OnSend, e.Field.OnEditLast, e.Field.OnLink = e.Send, e.editLast, e.askLink
	e.Field.OnGrow = func() { e.OnResize() }
	e.Field.OnTooLong = func() {
		e.Notice.Warn(kit.Tr(phrase.TooLong), kit.Tr(phrase.TooLongHint, locale.Args{"Size": kit.Lang().Size(MaxComposerBytes)}))
	}
	e.Field.OnChanged = func() {
		left := MaxComposerBytes - len(e.Field.Text)
		if left > nearComposerEnd {
			left = -1
		}
		if e.Left.set(left) {
			e.OnResize()
		}
		e.OnChange()
	}
	e.buildCompletion()
	return e
}

// Overlay returns the list of suggestions, which lies over the messages.
func (e *Editor) Overlay() fyne.CanvasObject { return e.Field.Completion.List.root }
