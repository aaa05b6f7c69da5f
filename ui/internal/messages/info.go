package messages

import (
	"context"
	"slices"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// ShowInfo tells what is known of a message of a room.
func (d *Dialogs) ShowInfo(room string, m *chat.Message) {
	read := func(ctx context.Context) (chat.Info, error) { return d.Node.Info(ctx, room, m.ID) }
	present.Fetch(d.Calls, read, func(info chat.Info, err error) {
		if err != nil {
			d.Notice.Fail(err)
			return
		}
		facts, details := present.InfoFacts(kit.Lang(), &info, d.Calls.Now())
		s := d.showFacts(present.InfoText(kit.Lang(), &info), facts, details)
		s.OnHide = func() { d.reread = nil }
		d.reread = func() {
			present.Fetch(d.Calls, read, func(now chat.Info, err error) {
				if err == nil && s.Popup.Visible() && (len(now.Earlier) != len(info.Earlier) || !slices.Equal(now.Parents, info.Parents)) {
					s.Hide() // it may show a text that is deleted
					d.ShowInfo(room, m)
				}
			})
		}
	})
}

// showFacts shows words, facts and, in a fold, details. All of them can be copied as text.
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
	s = kit.NewSheet(d.Win, kit.Tr(phrase.Info), kit.Tr(phrase.Close), kit.Tr(phrase.Copy), kit.Column(0, board(words, facts), more.Root), func() {
		d.App.Clipboard().SetContent(markup.FactsText(words, slices.Concat(facts, details)))
		s.Action.SetText(kit.Tr(phrase.Copied))
	})
	more.OnSize = s.Fit
	s.Show()
	return s
}

// Dialogs are the sheets that describe, forward and delete messages.
type Dialogs struct {
	*sheets.Host
	Node Node

	// Say queues a message, and reports whether there was room for it.
	Say func(chat.Draft) bool
	// OnMessage is called with the ID of a message of the open room to go to.
	OnMessage func(id string)

	reread func() // brings the info of a message up to date; nil unless one is open
}

// Revised brings an open sheet up to date after messages have changed.
func (d *Dialogs) Revised() {
	if d.reread != nil {
		d.reread()
	}
}

// Node is what the sheets about messages need of a node.
type Node interface {
	Info(ctx context.Context, room, id string) (chat.Info, error)
	Members(ctx context.Context, room string) ([]chat.Member, error)
	Hide(ctx context.Context, room string, ids []string) error
	FetchFile(ctx context.Context, room, id string) error
	OpenDirect(ctx context.Context, room, username, person string) (chat.Room, error)
}
