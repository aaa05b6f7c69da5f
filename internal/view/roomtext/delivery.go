package roomtext

import (
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/words"
	"tertulia/internal/text/markup"
)

// HasAudience reports whether the user's messages in r have to be delivered to another device.
func HasAudience(r *chat.Room) bool {
	if !MayWrite(r) || r.Kind == chat.Notes || r.Waiting.Reason == chat.WaitAlone {
		return false
	}
	return r.Members > 1 || r.Kind == chat.Direct
}

// Delivered reports whether the user's message m has reached another member or a mailbox.
func Delivered(m *chat.Message) bool { return m.Received > 1 || m.Mailed }

// IsStranded reports whether the user's message m is not known to have reached anybody, and no confirmation can come any more:
// the user was removed from r, or the other person has ended the direct conversation.
func IsStranded(r *chat.Room, m *chat.Message) bool {
	hasEnded := r.Waiting.Reason == chat.WaitRemoved || r.Waiting.Reason == chat.WaitOver
	return hasEnded && m.Kind.Said() && !m.Deleted() && !Delivered(m)
}

// WaitsAtMailbox reports whether no other member of r is online, but a mailbox is accepting its messages.
func WaitsAtMailbox(r *chat.Room) bool {
	accepts := func(b chat.Mailbox) bool { return b.Online && b.Full != chat.FullForAll }
	return HasAudience(r) && !OthersOnline(r) && slices.ContainsFunc(r.Mailboxes, accepts)
}

// lastUndelivered reports whether the user has sent a message or a change, such as an edit, that no other member or
// mailbox has. A device's messages arrive in order, so checking the room's newest message is enough.
func lastUndelivered(r *chat.Room) bool { return r.UndeliveredChange || isUndelivered(r.Last) }

// isUndelivered reports whether m, which may be nil, is the user's and has reached no other member or mailbox.
func isUndelivered(m *chat.Message) bool {
	if m == nil {
		return false
	}
	if m.File != nil && m.File.State != chat.FileHere { // another device of the person delivers the file
		return false
	}
	isOwn := m.Mine || (m.Kind == chat.KindRemoved && m.Received > 0)
	return isOwn && !Delivered(m) && m.Kind != chat.KindJoined
}

// waitsForOthers reports whether the person's messages cannot be delivered now.
func waitsForOthers(r *chat.Room) bool {
	isOnline := func(b chat.Mailbox) bool { return b.Online }
	// The reason is not WaitNobody in a direct conversation, or while the user's own computers are connected.
	othersAreOffline := HasAudience(r) && !OthersOnline(r)
	unreachable := othersAreOffline && !slices.ContainsFunc(r.Mailboxes, isOnline)
	waits := unreachable || r.Waiting.Reason == chat.WaitNobody || r.Waiting.Reason == chat.WaitConsent
	if !waits {
		return false
	}
	return lastUndelivered(r) && r.PhonesHere == 0 && !WaitsAtMailbox(r)
}

// uploadWaits reports whether a file that was sent here has no complete copy elsewhere, and no computer is online that
// could fetch it.
func uploadWaits(r *chat.Room) bool {
	isOnline := func(b chat.Mailbox) bool { return b.Online }
	return r.UndeliveredFiles > 0 && r.Online <= 1 && !slices.ContainsFunc(r.Mailboxes, isOnline)
}

// awaitsDelivery reports whether the person's messages or files wait for another computer to come online.
func awaitsDelivery(r *chat.Room) bool {
	return MayWrite(r) && (waitsForOthers(r) || uploadWaits(r))
}

// isRequestToStranger reports whether r is a request to a person with whom the user no longer shares a room.
func isRequestToStranger(r *chat.Room) bool {
	return r.Waiting.Reason == chat.WaitConsent && r.Waiting.Removed
}

// IsUndeliveredRequest reports whether r is the user's request for a direct conversation, and its last message has reached
// neither the other person nor a mailbox.
func IsUndeliveredRequest(r *chat.Room) bool {
	return r.Waiting.Reason == chat.WaitConsent && isUndelivered(r.Last)
}

// DeliveryText says who must come online for the person's messages to be delivered, and that the program has to stay
// open. It is "" if nothing waits. Absence is normal, so the text is shown on request and not in a banner.
func DeliveryText(lang locale.Language, r *chat.Room) string {
	text := phrase.WaitNobody
	hasClock := isUndelivered(r.Last) && r.Last.Kind.Said()
	endsWithFile := r.Last != nil && r.Last.File != nil
	isRequestToOnlinePerson := r.Waiting.Reason == chat.WaitConsent && r.Online > 1
	switch {
	case !awaitsDelivery(r):
		return ""
	case isRequestToOnlinePerson && endsWithFile:
		text = phrase.WaitAcceptFile
	case isRequestToStranger(r):
		text = phrase.WaitStranger
	case r.Waiting.Reason == chat.WaitConsent:
		text = phrase.WaitConsent
	case r.Kind == chat.Direct:
		text = phrase.WaitOther
	case words.IsLeftOut(r):
		text = phrase.WaitLeftOut
	case r.Waiting.Unfollowed:
		text = phrase.WaitUnfollowed
	case waitsForOthers(r) && !hasClock: // a removal or a reaction has no clock beside it
		text = phrase.WaitChange
	}
	return lang.Tr(text, locale.Args{"Name": markup.VisibleLine(r.Name)})
}

// MailboxName returns the name under which a mailbox is shown. A keeper's mailbox is named after the keeper's computer.
func MailboxName(lang locale.Language, b chat.Mailbox) string {
	if b.Keeper != "" {
		return lang.Tr(phrase.KeeperComputer, locale.Args{"Name": markup.VisibleLine(b.Keeper)})
	}
	return markup.VisibleLine(b.Name)
}

// mailboxFailureText returns the banner for messages that wait because every mailbox of r is full or offline. r must
// have a mailbox.
func mailboxFailureText(lang locale.Language, r *chat.Room) string {
	if i := slices.IndexFunc(r.Mailboxes, func(b chat.Mailbox) bool { return b.Online }); i >= 0 {
		if keeper := r.Mailboxes[i].Keeper; keeper != "" {
			return lang.Tr(phrase.KeeperFull, locale.Args{"Names": markup.VisibleLine(keeper)})
		}
		return lang.Tr(phrase.WaitMailboxFull, locale.Args{"Name": MailboxName(lang, r.Mailboxes[i])})
	}
	if keeper := r.Mailboxes[0].Keeper; keeper != "" {
		return lang.Tr(phrase.KeeperAway, locale.Args{"Name": markup.VisibleLine(keeper)})
	}
	away := lang.Tr(phrase.WaitMailboxAway, locale.Args{"Name": markup.VisibleLine(r.Mailboxes[0].Name)})
	return away + " " + lang.Tr(phrase.MailboxMayHaveMoved)
}

// Undelivered returns the rooms with messages or files that only the node of v has.
func Undelivered(v *chat.View) []chat.Room {
	return slices.DeleteFunc(slices.Clone(v.Rooms), func(r chat.Room) bool {
		if !HasAudience(&r) {
			return true
		}
		// A message that this node wrote on behalf of someone else, such as a phone user, has no receiver
		// count.
		wroteForOther := r.Last != nil && !r.Last.Mine && r.Last.Origin == v.NodeID
		waitsAlone := r.Waiting.Reason == chat.WaitNobody && r.HasTentative()
		holdsForOther := wroteForOther && waitsAlone && !r.Last.Mailed
		uploads := r.UndeliveredFiles > 0
		return !lastUndelivered(&r) && !holdsForOther && !uploads
	})
}

// AwaitsRequestTo reports whether one of the rooms is the user's request to the owner of the member m, and that person is not known to
// have its last message. Nobody takes a request that involves a removed member.
func AwaitsRequestTo(rooms []chat.Room, m *chat.Member) bool {
	return slices.ContainsFunc(rooms, func(r chat.Room) bool {
		isToMember := slices.ContainsFunc(m.People, func(p chat.Person) bool { return p.Owner && p.ID == r.With.ID })
		hasArrived := r.Last != nil && r.Last.Received > 1
		return isToMember && r.Waiting.Reason == chat.WaitConsent && !hasArrived
	})
}
