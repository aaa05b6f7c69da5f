package present

import (
	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roomtext"
)

// DeliveryText says how many members have the person's last message in the open room. It is "" if the snapshot does
// not have that message.
func DeliveryText(lang locale.Language, s *Snapshot) string {
	r, ok := s.OpenedRoom()
	if !ok || !roomtext.HasAudience(&r) {
		return ""
	}
	own := func(m *chat.Message) bool { return m != nil && m.Mine && m.Kind.Said() }
	last := r.Last
	for i := len(s.Messages) - 1; i >= 0 && !own(last) && !s.Newer; i-- {
		last = &s.Messages[i]
	}
	if !own(last) {
		return ""
	}
	text := receiversText(lang, &r, last)
	if roomtext.Delivered(last) && r.UndeliveredFiles > 0 {
		text += " " + lang.Tr(phrase.OlderFileNone)
	}
	switch {
	case !roomtext.Delivered(last):
	case r.UndeliveredChange, last.EditUndelivered:
		text += " " + lang.Tr(phrase.LastChangeNone)
	case last.Edited && r.Members > 2: // the count is of those who have any version
		text += " " + lang.Tr(phrase.InfoOlderText)
	}
	return text
}

// receiversText says how many members of r have the message last.
func receiversText(lang locale.Language, r *chat.Room, last *chat.Message) string {
	switch {
	case last.Received <= 1 && last.Mailed:
		return lang.Tr(phrase.MailboxHasLast)
	case last.Received <= 1 && last.File != nil:
		return lang.Tr(phrase.LastFileNone)
	case last.Received <= 1:
		return lang.Tr(phrase.LastToNobody)
	case last.Received == 2 && r.Online <= 1 && r.Kind != chat.Direct: // earlier receivers are unknown after a restart
		return lang.Tr(phrase.LastToOne)
	case last.Received >= r.Members:
		return lang.Tr(phrase.LastToAll)
	}
	return lang.Tr(phrase.LastToSome, locale.Args{
		"Some": lang.Number(uint64(last.Received - 1)),
		"All":  lang.Number(uint64(r.Members - 1)),
	})
}
