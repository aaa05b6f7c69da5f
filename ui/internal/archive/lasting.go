package archive

import (
	"context"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/capability"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

// disappearingField returns the dropdown that sets whether an export keeps disappearing messages.
func disappearingField(keep *bool) fyne.CanvasObject {
	label := func(keeps bool) string {
		if keeps {
			return kit.Tr(phrase.TimerExportKeep)
		}
		return kit.Tr(phrase.TimerExportOmit)
	}
	list := kit.Selection([]bool{false, true}, *keep, label, func(chosen bool) { *keep = chosen })
	return kit.Labelled(kit.Tr(phrase.Timer), list)
}

// lasting wraps a Node and leaves out disappearing messages, and so also their files and the quotes of them.
type lasting struct{ Node }

// Page implements Node.
func (l lasting) Page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	page, err := l.Node.Page(ctx, q)
	return hideIn(page, (*chat.Message).WillDisappear), err
}

// Export implements Node.
func (l lasting) Export(ctx context.Context, room string, tentative bool, each func(object []byte) error) error {
	if node := capability.Of(l.Node).LastingExporter; node != nil {
		return node.ExportLasting(ctx, room, tentative, each)
	}
	return l.Node.Export(ctx, room, tentative, each) // such a node has no timers
}
