package ui

import (
	"context"
	"slices"

	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// askDelete asks before messages are deleted: for the person here or, where that is allowed, for everybody.
func (d *messageDialogs) askDelete(room chat.Room, username string, messages []chat.Message, done func()) {
	title, body := tr(textDeleteMany, args{"Count": len(messages)}), column(0)
	if m := &messages[0]; len(messages) == 1 {
		title = tr(textDeleteTitle)
		who, text := preview(m)
		body.Add(paragraph("“"+who+text+"”", theme.SizeNameText, theme.ColorNameForeground, false))
	}
	may := mayWrite(&room) && !slices.ContainsFunc(messages, func(m chat.Message) bool { return !canRead(&m) || !own(&m) && !room.Admin })
	forAll := newToggle(tr(textDeleteForAll), may && !slices.ContainsFunc(messages, func(m chat.Message) bool { return !own(&m) }))
	if may {
		body.Add(forAll)
	}
	about := paragraph(deleteWords(messages, forAll.Checked), theme.SizeNameText, colorMuted, false)
	body.Add(about)
	ids := make([]string, len(messages))
	for i := range messages {
		ids[i] = messages[i].ID
	}
	var s *sheet
	ended := func(err error) {
		if s.done(err); err == nil {
			done()
		}
	}
	s = newSheet(d.win, title, tr(textCancel), tr(textDelete), body, func() {
		if forAll.Checked {
			ended(d.deleteForAll(room.ID, username, ids))
		} else if s.begin() {
			d.calls.act(func(ctx context.Context) error { return d.node.Hide(ctx, room.ID, ids) }, ended)
		}
	})
	forAll.OnChanged = func(on bool) {
		setParagraph(about, deleteWords(messages, on))
		s.fit()
	}
	s.act.Importance, s.first = widget.DangerImportance, s.dismiss
	s.show()
}

// deleteWords says what deleting does.
func deleteWords(messages []chat.Message, forAll bool) string {
	switch {
	case !forAll:
		return tr(textDeleteForMe)
	case slices.ContainsFunc(messages, func(m chat.Message) bool { return m.File != nil }):
		return tr(textDeleteAbout) + " " + tr(textDeleteFiles)
	}
	return tr(textDeleteAbout)
}

func (d *messageDialogs) deleteForAll(room, username string, ids []string) error {
	for _, id := range ids {
		if !d.say(chat.Draft{Room: room, Username: username, Kind: chat.KindDeleted, ReplyTo: id}) {
			return busy()
		}
	}
	return nil
}
