package messages

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/rooms"
	"tertulia/ui/internal/sheets"
	"tertulia/ui/internal/typeset"
)

// AskForward asks for recipients, and sends each the optional comment followed by the forwarded messages.
func (d *Dialogs) AskForward(from, username string, messages []chat.Message, done func()) {
	messages = slices.DeleteFunc(slices.Clone(messages), func(m chat.Message) bool { return !rowview.HasContent(m) })
	if len(messages) == 0 || !d.haveFiles(from, messages) {
		return
	}
	var s *kit.Sheet
	actions := d.Actions()
	form := actions.ForwardForm(messages)
	to := newRecipients(form.Field(action.FieldRecipients).Label)
	comment := kit.NewCaptionEntry("")
	comment.PlaceHolder = form.Field(action.FieldComment).Label
	comment.OnPaste = func(from fyne.Clipboard, field func(fyne.Shortcut)) {
		field(&fyne.ShortcutPaste{Clipboard: from})
	}
	send := func(drafts []chat.Draft, names []string) {
		keys := s.TakeKeys()
		defer keys.Replay(s.Canvas.Focused)
		s.Hide()
		done()
		for _, draft := range drafts {
			if !d.Say(draft) {
				d.Notice.Fail(present.Busy())
				return
			}
		}
		d.Notice.InfoBriefly(actions.ForwardedText(names), "", d.Calls.Post)
	}
	s = kit.NewSheet(d.Win, form.Title, kit.Tr(phrase.Cancel), form.Submit.Label, to.Root, func() {
		if !s.Begin() {
			return
		}
		s.HoldKeys()
		keys, names := to.ticked()
		f := action.Forwarding{From: from, Messages: messages, Username: username, Comment: comment.Text, To: keys}
		prepare := func(ctx context.Context) ([]chat.Draft, error) { return actions.Drafts(ctx, f) }
		present.Fetch(d.Calls, prepare, func(drafts []chat.Draft, err error) {
			kit.SetEnabled(s.Action, len(to.Ticked) > 0)
			if err != nil {
				s.StopHolding()
				sheets.Fail(s.Notice, err)
			} else if s.Popup.Visible() {
				send(drafts, names)
			}
		})
	})
	to.OnShortcut = s.CtrlEnter
	names := kit.SmallLine(to.names())
	const low = 30 // window height, in text sizes, below which the compact layout is used
	if s.Canvas.Size().Height >= low*kit.TextSizeBody {
		s.Pin(kit.Column(0, kit.Column(-12, names, kit.SmallLine(strings.Join(form.Notes, " "))), comment))
	} else {
		s.Title.Hide()
		to.Entry.SetPlaceHolder(kit.Hint(form.Title))
		comment.PlaceHolder = kit.Tr(phrase.CommentShort)
		s.PinBeside(comment)
	}
	s.Action.Disable()
	to.OnClose = s.Hide
	to.OnSize = s.Fit
	s.First = to.Entry
	to.OnTick = func() {
		kit.SetParagraph(names, to.names())
		kit.SetEnabled(s.Action, len(to.Ticked) > 0)
		s.Fit()
		s.Canvas.Focus(to.Entry)
	}
	all := d.Rooms()
	to.offer(actions, all, nil, d.Warnings())
	s.Show()
	to.FitInto(s)
	rooms.WithContacts(d.Calls, d.Node, all, func(contacts []present.Contact, err error) {
		s.Fail(err)
		to.offer(actions, all, contacts, d.Warnings())
		to.FitInto(s)
	})
}

// haveFiles reports whether all attachments of messages are stored locally. If not, it starts fetching the
// first missing file and shows a notice.
func (d *Dialogs) haveFiles(room string, messages []chat.Message) bool {
	m, notice := d.Actions().MissingFile(messages)
	if m != nil {
		d.Notice.Info(notice, "")
		d.Calls.Do(func(ctx context.Context) error { return d.Node.FetchFile(ctx, room, m.ID) }, d.Notice.Fail)
	}
	return m == nil
}

// layForwarded reserves space for the "forwarded from" line and returns its width.
func (s *Shape) layForwarded(room float32, m Metrics) float32 {
	if s.row.Forwarded == "" {
		return 0
	}
	s.forwarded = m.small + 2
	s.Bubble.Height += s.forwarded
	return min(typeset.TextWidth(s.row.Forwarded, kit.TextSizeSmall, fyne.TextStyle{})+1, room)
}

func (v *rowView) bindForwarded(s *Shape, m Metrics) {
	if s.forwarded == 0 {
		return
	}
	width := s.Bubble.Width - 2*kit.PadBubbleSide
	label := typeset.FitLine(s.row.Forwarded, width, kit.TextSizeSmall, false)
	t := v.word(label, kit.TextSizeSmall, theme.Color(theme.ColorNameHyperlink), fyne.TextStyle{})
	v.show(t, s.Top.X+kit.PadBubbleSide, s.QuoteTop(m)-s.forwarded, width, m.small)
}
