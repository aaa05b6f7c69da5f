package messages

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// ShowInfo opens a dialog with the details of a message.
func (d *Dialogs) ShowInfo(room string, m *chat.Message) {
	read := func(ctx context.Context) (chat.Info, error) { return d.Node.Info(ctx, room, m.ID) }
	present.Fetch(d.Calls, read, func(info chat.Info, err error) {
		if err != nil {
			d.Notice.Fail(err)
			return
		}
		facts, details := rowview.InfoFacts(kit.Lang(), &info, d.Calls.Now())
		words := rowview.InfoTextIn(kit.Lang(), &info, roomtext.RoomIn(d.Rooms(), room))
		s := d.showFacts(words, facts, details)
		s.OnHide = func() { d.reread = nil }
		d.reread = func() {
			present.Fetch(d.Calls, read, func(now chat.Info, err error) {
				if err != nil || !s.Popup.Visible() {
					return
				}
				hasSameTexts := len(now.Earlier) == len(info.Earlier) && slices.Equal(now.Parents, info.Parents)
				hasSameStatus := rowview.InfoTextIn(kit.Lang(), &now, roomtext.RoomIn(d.Rooms(), room)) == words
				if !hasSameTexts || !hasSameStatus {
					s.Hide() // reopen, since the dialog may be showing deleted text or an outdated status
					d.ShowInfo(room, m)
				}
			})
		}
	})
}

// showFacts opens a dialog with a paragraph, a table of facts and collapsible details, all of which can be
// copied as text.
func (d *Dialogs) showFacts(words string, facts, details []markup.Fact) *kit.Sheet {
	var s *kit.Sheet
	board := func(words string, facts []markup.Fact) fyne.CanvasObject {
		return kit.Padded(0, 0, 9, 0, kit.NewBoard(func(k *kit.Sketch) {
			kit.DrawFacts(k, words, facts, func(id string) {
				s.Hide()
				d.OnMessage(id)
			})
		}))
	}
	more := kit.NewFold(kit.Tr(phrase.Details), board("", details))
	kit.SetVisible(more.Root, len(details) > 0)
	body := kit.Column(0, board(words, facts), more.Root)
	s = kit.NewSheet(d.Win, kit.Tr(phrase.Info), kit.Tr(phrase.Close), kit.Tr(phrase.Copy), body, func() {
		d.App.Clipboard().SetContent(markup.FactsText(words, slices.Concat(facts, details)))
		s.Action.SetText(kit.Tr(phrase.Copied))
	})
	more.OnSize = s.Fit
	s.Show()
	return s
}

// Dialogs opens the dialogs that describe, forward and delete messages.
type Dialogs struct {
	*sheets.Host
	Node Node

	// Say queues a message for sending. It reports false if the queue is full.
	Say func(chat.Draft) bool
	// OnMessage scrolls to a message of the open room.
	OnMessage func(id string)

	reread func() // refreshes the info dialog; nil unless it is open
}

// Revised refreshes the info dialog, if it is open, after messages have changed.
func (d *Dialogs) Revised() {
	if d.reread != nil {
		d.reread()
	}
}

// Node is the part of a node that the message dialogs use.
type Node interface {
	Info(ctx context.Context, room, id string) (chat.Info, error)
	Members(ctx context.Context, room string) ([]chat.Member, error)
	View(ctx context.Context) (chat.View, error)
	Search(ctx context.Context, q chat.SearchQuery) ([]chat.Message, error)
	Hide(ctx context.Context, room string, ids []string) error
	FetchFile(ctx context.Context, room, id string) error
}
