package roomtext

import (
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// InviteAccess says what an invite to r lets a person do.
func InviteAccess(lang locale.Language, r *chat.Room) string {
	about := phrase.InviteAbout
	if slices.Contains(r.Rules, chat.RuleAsk) {
		about = phrase.InviteAsk
	}
	history := phrase.InviteHistory
	if len(r.Continues) > 0 {
		history = phrase.InviteSuccessor
	}
	return lang.Tr(about) + " " + lang.Tr(history)
}

// InviteLimits describes when an invite expires and how many people have used it.
func InviteLimits(lang locale.Language, i *chat.Invite, now time.Time) string {
	joined := lang.Number(uint64(i.Used))
	if i.Uses > 0 {
		joined = lang.Tr(phrase.SomeOfAll, locale.Args{"Some": joined, "All": lang.Number(uint64(i.Uses))})
	}
	return lang.Expiry(i.Expires.In(now.Location()), now) + " · " + lang.Tr(phrase.InviteJoined, locale.Args{"Count": joined})
}
