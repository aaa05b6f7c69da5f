package present

import (
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// PhoneAccess says who can join a room with an address for phones. If the room's mailbox has a web address, every
// form of the code works through it.
func PhoneAccess(lang locale.Language, room *chat.Room, a *chat.PhoneAddress) string {
	switch ask := slices.Contains(room.Rules, chat.RuleAsk); {
	case a.Anywhere != "" && ask:
		return lang.Tr(phrase.AnywhereAsk)
	case a.Anywhere != "":
		return lang.Tr(phrase.AnywhereOpen)
	case ask:
		return lang.Tr(phrase.WebCodeAsk)
	}
	return lang.Tr(phrase.WebCodeOpen)
}
