// Package composer implements the message input: the text field, autocompletion, the emoji picker, replying,
// editing and each room's draft. It does not depend on the message list.
//
// The text field is a custom widget, because Fyne's handles neither right-to-left text nor grapheme clusters. The
// single-line fields elsewhere in the window are Fyne's, and lack right-to-left support.
package composer

import (
	"context"
	"crypto/rand"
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
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// Draft is the unsent content of the composer in one room.
type Draft struct {
	Text   string
	Reply  rowview.Quote
	Before string // the draft from before an edit began
}

// SwapDraft saves the current draft for the room from and loads the draft of the room to.
func (e *Editor) SwapDraft(from, to string) {
	e.Previews.Flush()
	e.abandonWaits()
	e.Drafts[from] = e.Draft()
	e.before = ""
	e.SetReply(e.Drafts[to].Reply)
	e.before = e.Drafts[to].Before
	e.Field.Fill(e.Drafts[to].Text)
	delete(e.Drafts, to)
	e.CheckReply()
}

// AddToDraft appends text to the draft of a room, which need not be open.
func (e *Editor) AddToDraft(room, text string) {
	if text == "" {
		return
	}
	if draft := e.Texts()[room]; draft != "" {
		text = draft + "\n" + text
	}
	e.ReplaceText(room, text)
	e.OnOtherDraft()
	e.OnChange()
}

// ReturnCaption puts the caption of a cancelled send dialog into the draft, in place of the text with which it began.
func (e *Editor) ReturnCaption(opened chat.Draft, caption string) {
	switch {
	case caption == opened.Text:
	case opened.Room == e.shown.Room && !e.Reply.To.Edits && e.Field.Text == opened.Text:
		e.Field.Fill(caption)
	default:
		e.AddToDraft(opened.Room, caption)
	}
}

// Draft returns the open room's current draft.
func (e *Editor) Draft() Draft { return Draft{e.Field.Text, e.Reply.To, e.before} }

// Unsent is like Draft, but includes a message that waits for its link preview, so that a crash does not lose it.
func (e *Editor) Unsent() Draft {
	d := e.Draft()
	if held := e.Previews.held; held != nil {
		d.Text = strings.TrimSpace(held.Text + "\n" + d.Text)
	}
	return d
}

// replyCheck identifies a message and a value of present.Snapshot.Revisions.
type replyCheck struct {
	room, id  string
	revisions int
}

// CheckReply reads the message that the draft replies to. It ends the reply if the message was deleted or has disappeared,
// and fills in the quote of a restored draft, of which only the ID is saved.
func (e *Editor) CheckReply() {
	room, id := e.shown.Room, e.Reply.To.ID
	now := replyCheck{room, id, e.shown.Revisions}
	if id == "" || now == e.checked {
		return
	}
	e.checked = now
	present.Fetch(e.Calls, func(ctx context.Context) (chat.Page, error) {
		return e.node.Page(ctx, chat.PageQuery{Room: room, Around: id, Limit: 1})
	}, func(page chat.Page, err error) {
		found := err == nil && len(page.Messages) == 1
		switch {
		case e.shown.Room != room || e.Reply.To.ID != id: // IDs repeat across rooms
		case chat.CodeOf(err) == chat.CodeNotFound, found && page.Messages[0].Deleted():
			e.loseOriginal()
		case found && e.Reply.To.Name == "":
			to := rowview.QuoteOf(kit.Lang(), id, &page.Messages[0])
			to.Edits = e.Reply.To.Edits
			e.SetReply(to)
		}
	})
}

// loseOriginal ends the reply or the edit whose message is gone. The text of an edit stays if the user has changed it.
func (e *Editor) loseOriginal() {
	typed := e.Field.Text
	if !e.Reply.To.Edits || typed == "" || typed == e.unedited {
		e.SetReply(rowview.Quote{})
		return
	}
	e.before = strings.TrimLeft(e.before+"\n"+typed, "\n")
	e.SetReply(rowview.Quote{})
	e.Notice.Warn(kit.Tr(phrase.EditOriginalGone), "")
}

// Send sends text to the open room, as a new message or as the edit in progress.
func (e *Editor) Send(text string) {
	d := chat.Draft{Room: e.shown.Room, Username: e.shown.View.Username, Text: text, ReplyTo: e.Reply.To.ID}
	if e.Reply.To.Edits {
		d.Kind = chat.KindEdited
	}
	e.SetReply(rowview.Quote{})
	if strings.Contains(e.Notice.Text.String(), kit.Tr(phrase.EditOriginalGone)) {
		e.Notice.Hide()
	}
	if d.Kind.Changes() {
		e.queue(d)
		return
	}
	e.Previews.send(&d)
}

// queue hands a message or an edit to the session.
func (e *Editor) queue(d chat.Draft) {
	d.ClientID = rand.Text()
	e.NoteSent(d)
	if !e.enqueue(d) {
		e.RestoreUnsent(d, present.Busy())
		return
	}
	if d.Kind.Changes() {
		return
	}
	e.OnSent()
}

// RestoreUnsent shows err and puts the text of the failed message back into its room's draft.
func (e *Editor) RestoreUnsent(d chat.Draft, err error) {
	e.Notice.Fail(err)
	e.lastSent = sentDraft{}
	changesWithoutText := d.Kind.Changes() && d.Kind != chat.KindEdited
	if changesWithoutText || d.Forward.ID != "" || d.Card != nil {
		return
	}
	to := rowview.QuoteOf(kit.Lang(), d.ReplyTo, nil)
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
		to = rowview.QuoteOf(kit.Lang(), d.ReplyTo, e.shown.Message(d.ReplyTo))
		to.Edits = d.Kind == chat.KindEdited
		e.SetReply(to)
	}
}

// SetReply sets the message that the draft replies to; a zero Quote clears it. If this ends an edit, the
// earlier draft is restored.
func (e *Editor) SetReply(to rowview.Quote) {
	edited := e.Reply.To.Edits && !to.Edits
	title := kit.Tr(phrase.ReplyTo, locale.Args{"Name": to.Name})
	if to.Edits {
		title = kit.Tr(phrase.Editing)
	}
	if e.Reply.set(to, title) {
		e.OnResize()
	}
	if edited {
		e.Field.Fill(e.before)
		e.before, e.unedited = "", ""
	}
	e.OnChange()
}

// StartReply makes the draft a reply to m.
func (e *Editor) StartReply(m *chat.Message) {
	e.SetReply(rowview.QuoteOf(kit.Lang(), m.ID, m))
	e.Win.Canvas().Focus(e.Field)
}

// UnsentWork is the editor state that survives a rebuild of the window's widgets.
type UnsentWork struct {
	Drafts    map[string]Draft // drafts of rooms that are not open, by room ID
	LastEmoji []string         // recently used emoji, newest first

	AddedWords []string // words that the user added to the dictionary, in lower case; replace it, do not modify it
}

// Editor is the view for writing, replying to and editing messages. It keeps a draft for each room.
type Editor struct {
	*sheets.Host
	*UnsentWork
	node    Node
	shown   *present.Snapshot     // the currently displayed snapshot
	enqueue func(chat.Draft) bool // queues a message; false if the queue is full

	InSight      func() bool // reports whether nothing covers the editor
	OnChange     func()      // the draft, the last used emoji or the added words have changed
	OnOtherDraft func()      // the draft of another room has changed
	OnResize     func()      // the editor's height has changed
	OnSent       func()      // a new message was queued
	OnDone       func()      // restores the default focus
	// IsSendingFiles reports whether files for the open room are still being handed to the node. It may be nil.
	IsSendingFiles func() bool

	Root   *fyne.Container // contains all the widgets below
	Field  *Field
	Clip   *kit.Button // sends a file
	Cards  *kit.Button // creates a poll or another card; initially hidden
	Smiley *kit.Button // opens the emoji picker
	Submit *kit.Button // sends the message
	Reply  *ReplyBar
	Left   *counter

	Previews *Previews

	Buttons *fyne.Container // the buttons after the field

	before   string     // the draft to restore after an edit
	unedited string     // the text with which the last edit began
	checked  replyCheck // what CheckReply read last
	speller  *speller   // nil if the spell check is off
	lastSent sentDraft
	waits    []*keyWait
}

// Node is the part of a node that the editor uses.
type Node interface {
	Page(ctx context.Context, q chat.PageQuery) (chat.Page, error)
	Search(ctx context.Context, q chat.SearchQuery) ([]chat.Message, error)
}

// New returns an editor for the room that is open in shown. The caller must set its callbacks.
func New(h *sheets.Host, node Node, shown *present.Snapshot, say func(chat.Draft) bool, work *UnsentWork) *Editor {
	e := &Editor{
		Host:       h,
		UnsentWork: work,
		node:       node,
		shown:      shown,
		enqueue:    say,
		Field:      newField(),
		Reply:      newReplyBar(phrase.CancelReply),
		Left:       newCounter(),
	}
	send := kit.NewIconButton(kit.Tr(phrase.Send), theme.MailSendIcon(), e.Field.send)
	send.Importance = widget.HighImportance
	e.Clip = kit.NewIconButton(kit.Tr(phrase.SendFile), theme.MailAttachmentIcon(), nil)
	e.Cards = kit.NewIconButton(kit.Tr(phrase.MeetMenu), kit.PollIcon, nil)
	e.Cards.Hide()
	e.Smiley = kit.NewIconButton(kit.Tr(phrase.Emoji), smileyIcon, nil)
	e.Submit, e.Buttons = send, container.NewHBox(e.Smiley, send)
	attach := container.New(layout.NewCustomPaddedHBoxLayout(0), e.Clip, e.Cards)
	leftButtons := container.NewVBox(layout.NewSpacer(), attach)
	rightButtons := container.NewVBox(layout.NewSpacer(), e.Buttons)
	write := container.NewBorder(nil, nil, leftButtons, rightButtons, e.Field)
	e.Previews = newPreviews(e)
	e.Root = kit.Column(6, e.Reply.Root, e.Previews.Root, write, e.Left.Root)

	e.Reply.OnCancel = func() { e.SetReply(rowview.Quote{}) }
	e.Field.OnSend = e.Send
	e.Field.OnLink = e.askLink
	e.Field.OnEditLast = func() { e.WhenCurrent(e.editLast) }
	e.Field.OnGrow = func() { e.OnResize() }
	e.Field.OnTooLong = func() {
		hint := kit.Tr(phrase.TooLongHint, locale.Args{"Size": kit.Lang().Size(MaxComposerBytes)})
		e.Notice.Warn(kit.Tr(phrase.TooLong), hint)
	}
	e.Field.OnChanged = func() {
		e.speller.textChanged()
		e.Previews.follow()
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

// Overlay returns the suggestion list, which is drawn on top of the messages.
func (e *Editor) Overlay() fyne.CanvasObject { return e.Field.Completion.List.root }
