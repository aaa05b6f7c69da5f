package ui

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
)

// hasContent reports whether a message has something to copy or to forward.
func hasContent(m chat.Message) bool { return canRead(&m) && !m.Forgotten() }

// askForward asks to which conversation messages go, sends them, and opens it.
func (d *dialogs) askForward(from, username string, messages []chat.Message, done func()) {
	messages = slices.DeleteFunc(slices.Clone(messages), func(m chat.Message) bool { return !hasContent(m) })
	if len(messages) == 0 || !d.haveFiles(from, messages) {
		return
	}
	d.pickRoom(tr(textForwardTo), func(to string) {
		for i := range messages {
			if !d.loop.say(chat.Draft{Room: to, Username: username, Forward: chat.Source{Room: from, ID: messages[i].ID}}) {
				d.notice.fail(busy())
				break
			}
		}
		done()
		d.OnEnter(to)
	})
}

// haveFiles reports whether the files of messages are here. Otherwise it has one fetched, and says so.
func (d *dialogs) haveFiles(room string, messages []chat.Message) bool {
	i := slices.IndexFunc(messages, func(m chat.Message) bool { return m.File != nil && m.File.State != chat.FileHere })
	if i >= 0 {
		d.notice.say(tr(textForwardLater, args{"Name": visibleLine(messages[i].File.Name)}), "")
		d.loop.act(func(ctx context.Context) error { return d.loop.node.FetchFile(ctx, room, messages[i].ID) }, d.notice.fail)
	}
	return i < 0
}

// pickRoom asks for one of the conversations in which the person may write.
func (d *dialogs) pickRoom(title string, picked func(room string)) {
	const inSight = 5 // conversations
	p := newPicker(tr(textSearch), inSight)
	p.root = column(4, p.entry, p.box, p.none)
	s := newSheet(d.win, title, tr(textCancel), "", p.root, nil)
	p.OnClose, p.OnSize, s.first = s.hide, s.fit, p.entry
	var rooms []chat.Room
	p.OnType = func(text string) {
		rooms = slices.DeleteFunc(slices.Clone(d.Rooms()), func(r chat.Room) bool { return !mayWrite(&r) || !matches(r.Name, text) })
		items := make([]pickItem, len(rooms))
		for i := range rooms {
			items[i] = roomItem(&rooms[i])
		}
		p.set(items, true)
	}
	p.OnPick = func(i int) {
		s.hide()
		picked(rooms[i].ID)
	}
	p.OnType("")
	s.show()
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
