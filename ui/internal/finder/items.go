package finder

import (
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// hitItem shows a message that was found by a text, in the words around the
// first of it.
func hitItem(m *chat.Message, text, title string, now time.Time) kit.PickItem {
	whole := present.PlainLine(kit.Lang(), cardview.TextOf(m, kit.Lang()))
	if m.File != nil {
		whole = "📎 " + markup.VisibleLine(m.File.Name) + "  " + whole
	}
	return kit.PickItem{Title: title, Who: m.SenderID, Face: true, When: kit.Lang().Moment(zone.Local(m.Time), now), Text: typeset.Around(whole, text), Query: text}
}
