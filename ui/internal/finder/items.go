package finder

import (
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/markup"
	"tertulia/internal/present"
	"tertulia/internal/zone"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// newFinder makes a picker that lies across a room.
func newFinder(filters fyne.CanvasObject) *kit.Picker {
	p := kit.NewPicker(kit.Tr(phrase.SearchHint), 4)
	p.Root = container.NewStack(kit.NewGround(theme.ColorNameOverlayBackground, 0),
		kit.Padded(6, 6, kit.PadEdge-4, 8, kit.Column(4, container.NewBorder(nil, nil, nil, p.Shut, p.Entry), filters, p.Box, p.None)))
	p.Root.Hide()
	return p
}

// hitItem shows a message that was found by a text, in the words around the
// first of it.
func hitItem(m *chat.Message, text, title string, now time.Time) kit.PickItem {
	whole := present.PlainLine(kit.Lang(), m.Text)
	if m.File != nil {
		whole = "📎 " + markup.VisibleLine(m.File.Name) + "  " + whole
	}
	return kit.PickItem{Title: title, Who: m.SenderID, When: kit.Lang().Moment(zone.Local(m.Time), now), Text: typeset.Around(whole, text), Query: text}
}
