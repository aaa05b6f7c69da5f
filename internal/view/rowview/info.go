package rowview

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roomtext"
)

// InfoText describes which members are not known to have a message, and whether it is late or not final yet.
// Unsigned messages are always imported ones.
func InfoText(lang locale.Language, info *chat.Info) string {
	if !info.Signed {
		return lang.Tr(phrase.InfoImported)
	}
	if info.Message.Deleted() {
		return deletionText(lang, info.Missing)
	}
	words := lang.Tr(phrase.InfoDelivered)
	followsEdit := info.Message.Mine && info.Message.Edited && !info.Message.EditUndelivered
	if n := len(info.Missing); n > 0 {
		missing := phrase.PluralInfoMissing
		if info.Message.File != nil && info.Message.Mine { // such a member may have read the message itself
			missing = phrase.PluralInfoLacksFile
		} else if followsEdit {
			missing = phrase.PluralInfoLacksEdit
		}
		words = lang.Plural(missing, n, locale.Args{"Names": lang.Names(info.Missing)})
	}
	if info.Message.File != nil && !info.Message.Mine { // only the sender learns who has the file
		words += " " + lang.Tr(phrase.InfoFileUnknown)
	}
	if info.Message.Edited && !info.Message.Mine {
		words += " " + lang.Tr(phrase.InfoOlderText)
	}
	if info.Message.Mailed && len(info.Missing) > 0 {
		words = lang.Tr(phrase.MailboxHasInfo) + " " + words
	}
	if info.Message.EditUndelivered {
		words = lang.Tr(phrase.InfoEditWaits) + " " + words
	}
	switch {
	case info.Message.Late:
		words += " " + lang.Tr(phrase.InfoLate)
	case info.Message.State != chat.Final:
		words += " " + lang.Tr(phrase.TentativeAbout)
	}
	return words
}

// InfoTextIn is like InfoText for a message of the room r. It promises a removed user no progress.
func InfoTextIn(lang locale.Language, info *chat.Info, r *chat.Room) string {
	m := &info.Message
	isRemoved := r.Waiting.Reason == chat.WaitRemoved
	switch {
	case !isRemoved || !info.Signed:
		return InfoText(lang, info)
	case m.Mine && !roomtext.Delivered(m):
		return lang.Tr(phrase.InfoStranded)
	}
	return lang.Tr(phrase.InfoRemoved)
}

// deletionText describes which members are not known to have the deletion of a message.
func deletionText(lang locale.Language, missing []string) string {
	if len(missing) == 0 {
		return lang.Tr(phrase.InfoDeleted)
	}
	return lang.Plural(phrase.PluralInfoStillSees, len(missing), locale.Args{"Names": lang.Names(missing)})
}

// InfoFacts returns the facts for the message info dialog. plain covers delivery and author. details, for
// experts, covers ordering and keys. An imported message is unsigned and has only the facts from its export.
func InfoFacts(lang locale.Language, info *chat.Info, now time.Time) (plain, details []markup.Fact) {
	m := &info.Message
	var facts []markup.Fact
	add := func(label, value string) {
		if value != "" {
			facts = append(facts, markup.Fact{Label: lang.Tr(label), Value: markup.VisibleLine(value)})
		}
	}
	gap := func() { facts = append(facts, markup.Fact{}) }

	readBy := phrase.InfoRead
	if m.Edited { // a receipt does not name the version
		readBy = phrase.InfoReadAnyVersion
	}
	add(readBy, strings.Join(chat.NamesOf(info.Readers), ", "))
	if !info.Signed {
		add(phrase.InfoAuthor, m.Author())
		add(phrase.InfoSent, lang.Time(m.Time, now))
		return facts, nil
	}
	isAuthor := func(title string) bool { return title == info.Author.Title }
	others := slices.DeleteFunc(slices.Clone(info.Holders), isAuthor)
	held := ""
	if n := len(others); n > 0 {
		counts := locale.Args{"Some": lang.Number(uint64(n)), "All": lang.Number(uint64(n + len(info.Missing)))}
		held = lang.Tr(phrase.SomeOfAll, counts) + ": " + strings.Join(others, ", ")
	} else if m.Mailed {
		held = lang.Tr(phrase.Mailbox)
	} else if len(info.Missing) > 0 && roomtext.Delivered(m) { // to a former member, or before the node's last start
		held = lang.Tr(phrase.InfoSomebody)
	} else if len(info.Missing) > 0 && len(info.Readers) == 0 { // someone who read the message may have left since
		held = lang.Tr(phrase.InfoNobody)
	}
	add(phrase.InfoHolders, held)
	add(phrase.InfoMissing, strings.Join(info.Missing, ", "))
	gap()

	add(phrase.InfoAuthor, m.Author())
	add(phrase.InfoSent, lang.Time(m.Time, now))
	if !info.Arrived.IsZero() && !info.Author.Self {
		add(phrase.InfoArrived, lang.Time(info.Arrived, now))
	}
	if m.WillDisappear() {
		add(phrase.InfoDisappears, expiryOf(m).text(lang, now))
	}
	for _, v := range info.Earlier {
		add(phrase.Earlier, lang.Time(v.Time, now)+": "+v.Text)
	}
	plain, facts = facts, nil

	for i, f := range parentFacts(lang, info.Parents) {
		if i == 0 {
			f.Label = lang.Tr(phrase.InfoParents)
		}
		facts = append(facts, f)
	}
	gap()

	number := func(label string, n uint64) {
		if n > 0 {
			add(label, lang.Number(n))
		}
	}
	number(phrase.InfoPosition, m.Index)
	number(phrase.InfoEpoch, m.Epoch)
	add(phrase.Leader, m.Leader)
	number(phrase.InfoTerm, info.Term)
	number(phrase.InfoClock, m.Lamport)
	number(phrase.InfoSeq, info.Seq)
	add(phrase.InfoPerson, m.SenderID)
	add(phrase.InfoDevice, cmp.Or(info.Author.Name, m.Origin))
	add(phrase.Fingerprint, info.Author.Fingerprint)
	add(phrase.InfoSigned, lang.Tr(phrase.Yes))
	add(phrase.InfoHash, m.Hash)
	add(phrase.Message, m.ID)
	return plain, facts
}

// parentFacts lists the last entries that a message's author had seen. Those that are messages have a Jump.
func parentFacts(lang locale.Language, parents []chat.Parent) []markup.Fact {
	facts := make([]markup.Fact, len(parents))
	for i, p := range parents {
		facts[i].Value = strings.TrimPrefix(markup.VisibleLine(p.Name+", "+p.ID), ", ")
		if p.Text != "" {
			facts[i] = markup.Fact{Value: markup.VisibleLine(p.Name) + ": " + OneLine(lang, p.Text), Jump: p.ID}
		}
	}
	return facts
}
