package messages

import (
	"context"
	"slices"

	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

// AskDelete asks for confirmation to delete messages, either only for the user or, where allowed, for
// everybody.
func (d *Dialogs) AskDelete(room chat.Room, username string, messages []chat.Message, done func()) {
	title, body := kit.Tr(phrase.DeleteMany, locale.Args{"Count": len(messages)}), kit.Column(0)
	if m := &messages[0]; len(messages) == 1 {
		title = kit.Tr(phrase.DeleteTitle)
		who, text := rowview.Preview(kit.Lang(), m)
		body.Add(kit.Paragraph("“"+who+text+"”", theme.SizeNameText, theme.ColorNameForeground, false))
	}
	undeletable := func(m chat.Message) bool { return !rowview.CanRead(&m) || !rowview.Own(&m) && !room.Admin }
	may := roomtext.MayWrite(&room) && !slices.ContainsFunc(messages, undeletable)
	label := kit.Tr(phrase.DeleteForAll)
	if room.Kind == chat.Direct {
		label = kit.Tr(phrase.DeleteForBoth)
	}
	byOthers := func(m chat.Message) bool { return !rowview.Own(&m) }
	forAll := kit.NewToggle(label, may && !slices.ContainsFunc(messages, byOthers))
	if may {
		body.Add(forAll)
	}
	about := kit.Paragraph(deleteWords(&room, messages, forAll.Checked), theme.SizeNameText, kit.ColorMuted, false)
	body.Add(about)
	ids := make([]string, len(messages))
	for i := range messages {
		ids[i] = messages[i].ID
	}
	var s *kit.Sheet
	ended := func(err error) {
		s.Done(err)
		if err == nil {
			done()
		}
	}
	s = kit.NewSheet(d.Win, title, kit.Tr(phrase.Cancel), kit.Tr(phrase.Delete), body, func() {
		if forAll.Checked {
			ended(d.deleteForAll(room.ID, username, ids))
		} else if s.Begin() {
			s.HoldKeys()
			d.Calls.Do(func(ctx context.Context) error { return d.Node.Hide(ctx, room.ID, ids) }, ended)
		}
	})
	forAll.OnChanged = func(on bool) {
		kit.SetParagraph(about, deleteWords(&room, messages, on))
		s.Fit()
	}
	s.Action.Importance, s.First = widget.DangerImportance, s.Dismiss
	s.Show()
}

// deleteWords returns the text that explains the effect of the deletion.
func deleteWords(room *chat.Room, messages []chat.Message, forAll bool) string {
	about := kit.Tr(phrase.DeleteAbout)
	if room.Kind == chat.Direct {
		about = kit.Tr(phrase.DeleteDirect, locale.Args{"Name": markup.VisibleLine(room.With.Called())})
	}
	if room.Kind == chat.Notes {
		about = kit.Tr(phrase.DeleteNote)
	}
	if slices.ContainsFunc(messages, func(m chat.Message) bool { return m.Card != "" && m.Card != chat.CardMinutes }) {
		about += " " + kit.Tr(phrase.CardStaysInMinutes)
	}
	isOwn := func(m chat.Message) bool { return rowview.Own(&m) && !m.Deleted() }
	switch {
	case !forAll && roomtext.HasAudience(room) && slices.ContainsFunc(messages, isOwn):
		return kit.Tr(phrase.DeleteForMe) + " " + kit.Tr(phrase.DeleteSends)
	case !forAll:
		return kit.Tr(phrase.DeleteForMe)
	case slices.ContainsFunc(messages, func(m chat.Message) bool { return m.File != nil }):
		return about + " " + kit.Tr(phrase.DeleteFiles)
	}
	return about
}

func (d *Dialogs) deleteForAll(room, username string, ids []string) error {
	for _, id := range ids {
		if !d.Say(chat.Draft{Room: room, Username: username, Kind: chat.KindDeleted, ReplyTo: id}) {
			return present.Busy()
		}
	}
	return nil
}
