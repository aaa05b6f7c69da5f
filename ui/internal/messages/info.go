package messages

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/markup"
	"tertulia/internal/present"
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
		s := d.showFacts(kit.Tr(phrase.Info), present.InfoText(kit.Lang(), &info), present.InfoFacts(kit.Lang(), &info, d.Calls.Now()))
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

// showFacts shows words and facts, which can be copied as text.
func (d *Dialogs) showFacts(title, words string, facts []markup.Fact) *kit.Sheet {
	var s *kit.Sheet
	body := kit.NewBoard(func(k *kit.Sketch) {
		kit.DrawFacts(k, words, facts, func(id string) {
			s.Hide()
			d.OnMessage(id)
		})
	})
	s = kit.NewSheet(d.Win, title, kit.Tr(phrase.Close), kit.Tr(phrase.Copy), kit.Padded(0, 0, 9, 0, body), func() {
		d.App.Clipboard().SetContent(markup.FactsText(words, facts))
		s.Action.SetText(kit.Tr(phrase.Copied))
	})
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
