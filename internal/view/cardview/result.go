package cardview

import (
	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/card"
	"tertulia/internal/text/markup"
)

// TextOf returns the text to display for a message. For a posted card result, it builds the text in lang from
// the local tally. It also translates the choices of a decision.
func TextOf(m *chat.Message, lang locale.Language) string {
	switch {
	case m.Result != nil:
		text := card.Report(m.Result, string(lang))
		if note := senderNote(m, lang); note != "" {
			text += "\n" + note
		}
		return text
	case m.Card == chat.CardPoll, m.Card == chat.CardMotion:
		return card.TranslateChoices(m.Text, string(lang))
	}
	return m.Text
}

// senderNote explains the sender of an unofficial decision's result if that is not the decision's author, and returns ""
// otherwise. A node writes no messages for phone users, so it posts their results as its owner, who may be an administrator.
func senderNote(m *chat.Message, lang locale.Language) string {
	if c := m.Result; !c.Unofficial || c.Verdict == "" && c.Tally == nil || c.Author.ID == m.SenderID {
		return ""
	}
	return lang.Tr(phrase.CardPostedBy, locale.Args{"Name": markup.VisibleLine(m.Author())})
}

// resultOf returns the view of a message that posts the result of a closed poll, or nil for any other message. The view
// has the id of that message. It has neither controls nor names, which are on the poll itself.
func resultOf(m *chat.Message, r Reader) *View {
	if m.Result == nil || !m.Result.Type.IsVote() || !m.Result.Closed {
		return nil
	}
	c := *m.Result
	c.Missing, c.Text, r.Plays = nil, "", false
	v := Of(&c, r)
	v.ID, v.Kind, v.More, v.Ballots, v.Docked = m.ID, join(r.tr(phrase.MeetResult), v.Kind), nil, nil, false
	if note := senderNote(m, r.Lang); note != "" {
		v.Notes = append(v.Notes, note)
	}
	for i := range v.Items {
		v.Items[i].Mark, v.Items[i].Grade, v.Items[i].Detail, v.Items[i].Chosen = "", "", "", v.Items[i].Chosen && c.Tally == nil
	}
	return v
}
