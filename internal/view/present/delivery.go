package present

import (
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
)

// hasAudience reports whether the user's messages in r have to be delivered to another device.
func hasAudience(r *chat.Room) bool {
	if !MayWrite(r) || r.Kind == chat.Notes || r.Waiting.Reason == chat.WaitAlone {
		return false
	}
	return r.Members > 1 || r.Kind == chat.Direct
}

// delivered reports whether the user's message m has reached another member or a mailbox.
func delivered(m *chat.Message) bool { return m.Received > 1 || m.Mailed }

// WaitsAtMailbox reports whether no other member of r is online, but a mailbox is accepting its messages.
func WaitsAtMailbox(r *chat.Room) bool {
	accepts := func(b chat.Mailbox) bool { return b.Online && b.Full != chat.FullForAll }
	return hasAudience(r) && !OthersOnline(r) && slices.ContainsFunc(r.Mailboxes, accepts)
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
	return isOwn && !delivered(m) && m.Kind != chat.KindJoined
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
		if !hasAudience(&r) {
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

// DeliveryText says how many members have the person's last message in the open room. It is "" if the snapshot does
// not have that message.
func DeliveryText(lang locale.Language, s *Snapshot) string {
	r, ok := s.OpenedRoom()
	if !ok || !hasAudience(&r) {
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
	if delivered(last) && r.UndeliveredFiles > 0 {
		text += " " + lang.Tr(phrase.OlderFileNone)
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
