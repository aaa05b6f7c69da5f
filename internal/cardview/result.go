package cardview

import (
	"tertulia/chat"
	"tertulia/internal/card"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// TextOf returns the text of a message. That of a posted result is the reader's own count, in the reader's language.
func TextOf(m *chat.Message, lang locale.Language) string {
	if m.Result != nil {
		return card.Report(m.Result, string(lang))
	}
	return m.Text
}

// resultOf returns the view of a message that posts the result of a closed poll, or nil for any other message. The view
// has the id of that message. It has neither controls nor names, which are on the poll itself.
func resultOf(m *chat.Message, r Reader) *View {
	if m.Result == nil || m.Result.Type != chat.CardPoll || !m.Result.Closed {
		return nil
	}
	c := *m.Result
	c.Missing, r.Plays = nil, false
	v := Of(&c, r)
	v.ID, v.Kind, v.More, v.Docked = m.ID, join(r.tr(phrase.MeetResult), v.Kind), nil, false
	for i := range v.Items {
		v.Items[i].Mark, v.Items[i].Grade, v.Items[i].Detail = "", "", ""
	}
	return v
}
