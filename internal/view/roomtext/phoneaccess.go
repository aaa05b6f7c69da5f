package roomtext

import (
	"cmp"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// PhoneExpiry says when an address for phones ends, and what that means for the people who have joined with it.
func PhoneExpiry(lang locale.Language, a *chat.PhoneAddress, now time.Time) string {
	text := lang.Expiry(a.Expires.In(now.Location()), now)
	if !a.Expires.IsZero() && !a.Mine && len(a.People) > 0 {
		text += ". " + lang.Tr(phrase.PhonesEndForAll)
	}
	return text
}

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

// PhoneURL returns the URL to offer for an address: that of the mailbox, unless only this computer's own works now.
func PhoneURL(a *chat.PhoneAddress) string {
	if a.AnywhereDown {
		return cmp.Or(a.URL, a.Anywhere)
	}
	return cmp.Or(a.Anywhere, a.URL)
}

// SuggestsSharing reports whether to suggest chat.RulePhones to the reader, because a is the code of a lasting group.
func SuggestsSharing(room *chat.Room, a *chat.PhoneAddress) bool {
	isLasting := a.ID != "" && (a.Expires.IsZero() || a.Anywhere != "")
	return isLasting && room.Admin && room.Members > 1 && !slices.Contains(room.Rules, chat.RulePhones)
}
