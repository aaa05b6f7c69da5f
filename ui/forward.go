package ui

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
)

// hasContent reports whether a message has something to copy or to forward.
func hasContent(m chat.Message) bool { return canRead(&m) && !m.Forgotten() }

// askForward asks to which conversations messages go, and sends them after the comment. If it is one, it is opened.
func (d *messageDialogs) askForward(from, username string, messages []chat.Message, done func()) {
	messages = slices.DeleteFunc(slices.Clone(messages), func(m chat.Message) bool { return !hasContent(m) })
	if len(messages) == 0 || !d.haveFiles(from, messages) {
		return
	}
	var s *sheet
	to, comment := newRecipients(d.Rooms), newCaptionEntry("")
	comment.PlaceHolder = tr(textComment)
	comment.OnPaste = func(from fyne.Clipboard, field func(fyne.Shortcut)) { field(&fyne.ShortcutPaste{Clipboard: from}) }
	send := func(rooms []chat.Room, err error) {
		enable(s.act, len(to.ticked) > 0)
		if s.fail(err); err != nil || !s.popup.Visible() {
			return
		}
		var drafts []chat.Draft
		for _, room := range rooms {
			if text := strings.TrimSpace(comment.Text); text != "" {
				drafts = append(drafts, chat.Draft{Room: room.ID, Username: username, Text: text})
			}
			for i := range messages {
				drafts = append(drafts, chat.Draft{Room: room.ID, Username: username, Forward: chat.Source{Room: from, ID: messages[i].ID}})
			}
		}
		if len(drafts) > maxDrafts {
			s.notice.say(tr(textForwardFull, args{"Count": maxDrafts}), "")
			return
		}
		s.hide()
		for _, draft := range drafts {
			if !d.say(draft) {
				d.notice.fail(busy())
				break
			}
		}
		if done(); len(rooms) == 1 {
			d.OnEnter(rooms[0].ID)
		}
	}
	s = newSheet(d.win, tr(textForwardTo), tr(textCancel), tr(textSend), to.root, func() {
		if s.begin() {
			to.prepare(d.calls, d.node, send)
		}
	})
	to.OnShortcut = s.ctrlEnter
	names := small(to.names())
	s.pin(column(0, names, comment))
	s.act.Disable()
	to.OnClose, to.OnSize, s.first = s.hide, s.fit, to.entry
	to.OnTick = func() {
		setParagraph(names, to.names())
		enable(s.act, len(to.ticked) > 0)
		s.fit()
		s.canvas.Focus(to.entry)
	}
	s.show()
}

// haveFiles reports whether the files of messages are here. Otherwise it has one fetched, and says so.
func (d *messageDialogs) haveFiles(room string, messages []chat.Message) bool {
	i := slices.IndexFunc(messages, func(m chat.Message) bool { return m.File != nil && m.File.State != chat.FileHere })
	if i >= 0 {
		d.notice.say(tr(textForwardLater, args{"Name": visibleLine(messages[i].File.Name)}), "")
		d.calls.act(func(ctx context.Context) error { return d.node.FetchFile(ctx, room, messages[i].ID) }, d.notice.fail)
	}
	return i < 0
}

// layForwarded makes room for the line that says whose message is forwarded, and returns its width.
func (s *shape) layForwarded(room float32, m metrics) float32 {
	if s.row.forwarded == "" {
		return 0
	}
	s.forwarded = m.small + 2
	s.bubble.Height += s.forwarded
	return min(textWidth(s.row.forwarded, textSizeSmall, fyne.TextStyle{})+1, room)
}

func (v *rowView) bindForwarded(s *shape, m metrics) {
	if s.forwarded == 0 {
		return
	}
	width := s.bubble.Width - 2*padBubbleSide
	t := v.word(fitLine(s.row.forwarded, width, textSizeSmall, false), textSizeSmall, theme.Color(theme.ColorNameHyperlink), fyne.TextStyle{})
	v.show(t, s.top.X+padBubbleSide, s.quoteTop(m)-s.forwarded, width, m.small)
}
