package roomtext

import (
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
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

// WaitsAtMailbox reports whether no other member of r is online, but a mailbox is accepting its messages.
func WaitsAtMailbox(r *chat.Room) bool {
	accepts := func(b chat.Mailbox) bool { return b.Online && b.Full != chat.FullForAll }
	return HasAudience(r) && !OthersOnline(r) && slices.ContainsFunc(r.Mailboxes, accepts)
}

// lastUndelivered reports whether the room's newest message is the user's and has reached no other member or
// mailbox. A device's messages arrive in order, so checking the newest is enough.
func lastUndelivered(r *chat.Room) bool {
	m := r.Last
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
	// The node reports no waiting reason when the other person of a direct conversation is offline.
	otherIsOffline := r.Kind == chat.Direct && r.Waiting.Reason == "" && !OthersOnline(r)
	unreachable := otherIsOffline && !slices.ContainsFunc(r.Mailboxes, isOnline)
	waits := unreachable || r.Waiting.Reason == chat.WaitNobody || r.Waiting.Reason == chat.WaitConsent
	if !waits {
		return false
	}
	return lastUndelivered(r) && r.PhonesHere == 0 && !WaitsAtMailbox(r)
}

// undeliveredText returns the banner for undelivered messages. It says who must come online, and that the
// program has to stay open.
func undeliveredText(lang locale.Language, r *chat.Room) string {
	text := phrase.WaitNobody
	switch {
	case r.Waiting.Reason == chat.WaitConsent:
		text = phrase.WaitConsent
	case len(r.Mailboxes) > 0: // every mailbox is full or offline
		if i := slices.IndexFunc(r.Mailboxes, func(b chat.Mailbox) bool { return b.Online }); i >= 0 {
			return lang.Tr(phrase.WaitMailboxFull, locale.Args{"Name": markup.VisibleLine(r.Mailboxes[i].Name)})
		}
		away := lang.Tr(phrase.WaitMailboxAway, locale.Args{"Name": markup.VisibleLine(r.Mailboxes[0].Name)})
		return away + " " + lang.Tr(phrase.MailboxMayHaveMoved)
	case r.Kind == chat.Direct:
		text = phrase.WaitOther
	case r.Last != nil && !r.Last.Kind.Said(): // such as a removal, which has no clock to explain the banner
		text = phrase.WaitChange
	}
	return lang.Tr(text, locale.Args{"Name": markup.VisibleLine(r.Name)})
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

// ReceiptsText explains why the newest messages of r are not marked as read, or returns "". A receipt names a final
// index, so there is none for a message that waits for a voter to return.
func ReceiptsText(lang locale.Language, r *chat.Room) string {
	w := &r.Waiting
	awaitsVoter := w.Reason == chat.WaitReturn || (w.Reason == chat.WaitNobody && w.Away)
	if !r.HasTentative() || w.Restored || !awaitsVoter {
		return ""
	}
	if w.Reason == chat.WaitNobody && len(w.Members) > 1 { // Members lists everybody else, although a few may be enough
		return lang.Tr(phrase.ReceiptsWaitOthers)
	}
	names, _ := lang.AwaitedNames(w)
	return lang.Tr(phrase.ReceiptsWait, locale.Args{"Names": names})
}
