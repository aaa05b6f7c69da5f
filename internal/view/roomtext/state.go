package roomtext

import (
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roster"
)

// RemotePhones counts the people on phones whose pages are open only at other computers. The zero value means that
// their number is unknown.
type RemotePhones struct {
	online   int
	complete bool // false if a computer runs an older version, which does not report its open pages
}

// CountRemotePhones returns the count for a room with the given members.
func CountRemotePhones(members []chat.Member) RemotePhones {
	count, phones := RemotePhones{complete: len(members) > 0}, roster.OnPhones(members)
	for i := range phones {
		switch p := &phones[i]; {
		case p.Here:
		case p.Elsewhere:
			count.online++
		case !p.Away:
			count.complete = false
		}
	}
	return count
}

// privateState implements RoomState for a joined direct conversation or the notes.
func privateState(lang locale.Language, r *chat.Room) string {
	switch {
	case r.Kind == chat.Notes:
		return lang.Tr(phrase.OnlyYou)
	case DirectClosed(r):
		return lang.Tr(directStates[r.Waiting.Reason])
	case r.Waiting.Reason == chat.WaitConsent && r.Last != nil:
		return lang.Tr(phrase.NotAccepted)
	case r.Online > 1:
		return lang.Tr(phrase.Present)
	}
	return lang.Absence(r.Seen, time.Now())
}

// RoomState returns a room's status line, such as its join progress or member count. Of the phones, it counts as
// online only those that this node serves.
func RoomState(lang locale.Language, r *chat.Room) string { return RemotePhones{}.RoomState(lang, r) }

// Subtitle returns the line below a room's name: its state, whether the network sees it, and whether messages wait for
// somebody to come online. [DeliveryText] has the details.
func (p RemotePhones) Subtitle(lang locale.Language, r *chat.Room) string {
	text := p.RoomState(lang, r)
	if r.VisibleHere && MayWrite(r) {
		text += " · " + lang.Tr(phrase.VisibleHere)
	}
	if awaitsDelivery(r) {
		text += " · " + lang.Tr(phrase.AwaitsDelivery)
	}
	return text
}

// RoomState is like the function [RoomState], but also counts the phones that other computers serve.
func (p RemotePhones) RoomState(lang locale.Language, r *chat.Room) string {
	switch {
	case r.State == chat.Joining && r.Progress.Want > 0:
		return lang.Tr(phrase.Fetching, locale.Args{
			"Have": lang.Number(r.Progress.Have),
			"Want": lang.Number(r.Progress.Want),
		})
	case AwaitsApproval(r):
		return lang.Tr(phrase.Knocking)
	case r.State == chat.Joining:
		return lang.Tr(phrase.Joining)
	case r.State == chat.Failed:
		return lang.Tr(phrase.JoinFailed)
	case r.State == chat.Archived:
		return lang.Tr(phrase.Archive)
	case r.Private() && r.Waiting.Reason != chat.WaitRemoved:
		return privateState(lang, r)
	case !MayWrite(r):
		return lang.Tr(phrase.Removed)
	case OthersOnline(r) || p.online > 0: // a linked computer may serve the phones
		online, phones := phrase.Online, min(r.PhonesHere+p.online, max(r.Phones, r.PhonesHere))
		if r.Phones > phones && !p.complete {
			online = phrase.MeetAtLeast
		}
		count := lang.Number(uint64(r.Online + phones))
		return lang.Members(r.Members+r.Phones) + ", " + lang.Tr(online, locale.Args{"Count": count})
	}
	return lang.Members(r.Members + r.Phones)
}
