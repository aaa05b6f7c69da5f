package finder

import (
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// hitItem returns the list item for a search hit, with an excerpt around the first match of text.
func hitItem(m *chat.Message, text, title string, now time.Time) kit.PickItem {
	whole := rowview.PlainLine(kit.Lang(), cardview.TextOf(m, kit.Lang()))
	if m.LinkPreview != nil {
		whole += " " + markup.VisibleLine(m.LinkPreview.Words())
	}
	if m.File != nil {
		whole = "📎 " + markup.VisibleLine(rowview.FileLabel(kit.Lang(), m.File)) + "  " + whole
	}
	return kit.PickItem{
		Title: title,
		Who:   m.SenderID,
		Face:  true,
		When:  kit.Lang().ShortTime(zone.Local(m.Time), now),
		Text:  typeset.Around(whole, text),
		Query: text,
	}
}
