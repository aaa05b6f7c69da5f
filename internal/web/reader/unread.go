package reader

import (
	"iter"
	"slices"
	"sort"

	"tertulia/chat"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
)

// maxMentions is the maximum number of unread mentions that are reported.
const maxMentions = 32

// unread counts a phone guest's unread messages. It is incremental: each final message is scanned only once.
type unread struct {
	of       chat.Person
	people   iter.Seq[string] // names in the room, for detecting mentions
	finals   []unreadMessage  // unread final messages up to scanned
	scanned  string           // position of the last scanned final message
	revision uint32           // value of roomCache.revision when finals was last checked for edits and deletions
	renames  markup.Renames   // those among the scanned messages
	stale    bool             // a rename may have changed which of the messages scanned before it mention the person
}

// unreadMessage is an unread message.
type unreadMessage struct {
	id, position string
	block        uint32 // see blockOf; valid only for a final message
	mentions     bool   // mentions the person
	replies      bool   // replies to the person
}

// count returns the number of messages that mark does not cover, the ID of the first, and the IDs of those that
// mention or reply to the person. It calls read to load messages older than the page newest.
func (u *unread) count(
	mark Mark,
	newest *chat.Page,
	read func(chat.PageQuery) []chat.Message,
) (n int, first string, mentions []string) {
	n, first, mentions = u.update(mark, newest, read)
	if u.stale {
		u.finals, u.scanned = nil, ""
		n, first, mentions = u.update(mark, newest, read)
		u.stale = false
	}
	return n, first, mentions
}

// update is like count, but does not return to the messages that it scanned before it found a rename.
func (u *unread) update(
	mark Mark,
	newest *chat.Page,
	read func(chat.PageQuery) []chat.Message,
) (n int, first string, mentions []string) {
	covered := sort.Search(len(newest.Messages), func(i int) bool { return newest.Messages[i].Position > mark.UpTo })
	u.finals = slices.DeleteFunc(u.finals, func(x unreadMessage) bool { return mark.covers(x.id, x.position) })
	for i := covered; i < len(newest.Messages); i++ {
		if m := &newest.Messages[i]; m.Deleted() {
			u.finals = slices.DeleteFunc(u.finals, func(x unreadMessage) bool { return x.id == m.ID })
		}
	}
	u.scanned = max(u.scanned, mark.UpTo, chat.BeforeAll)
	behind := func() bool {
		mayHaveOlderUnread := covered == 0 && newest.Older
		return mayHaveOlderUnread && u.scanned < newest.Messages[0].Position
	}
	for was := ""; was != u.scanned && len(u.finals) < chat.MaxUnread && behind(); {
		was = u.scanned
		u.scan(read(chat.PageQuery{After: was, Limit: chat.MaxPage}), 0, mark)
	}
	all := u.finals
	if len(all) < chat.MaxUnread {
		tentative := u.scan(newest.Messages, covered, mark)
		all = append(slices.Clip(u.finals), tentative...)
	}
	if len(all) > 0 {
		first = all[0].id
	}
	for i := range all {
		if all[i].mentions || all[i].replies {
			mentions = append(mentions[max(len(mentions)+1-maxMentions, 0):], all[i].id)
		}
	}
	return min(len(all), chat.MaxUnread), first, mentions
}

// revise looks for mentions in the edited messages again, and stops counting the deleted messages that precede the page
// newest; count handles those within that page. It does nothing if it has already succeeded for this revision of the room.
func (u *unread) revise(
	revision uint32,
	newest *chat.Page,
	revisedIn func(block uint32) (map[string]*chat.Message, error),
) {
	if revision == u.revision || len(newest.Messages) == 0 {
		return
	}
	var (
		revised map[string]*chat.Message // in the block of the previous message
		block   uint32
		err     error
	)
	kept, rest := u.finals[:0], newest.Messages
	for _, x := range u.finals {
		var m *chat.Message
		if x.position >= newest.Messages[0].Position {
			if i := present.IndexOf(rest, x.id); i >= 0 {
				m, rest = &rest[i], rest[i+1:]
			}
		} else if err == nil {
			if revised == nil || x.block != block {
				block = x.block
				revised, err = revisedIn(block)
			}
			m = revised[x.id]
		}
		if m != nil && m.Edited {
			x.mentions = u.renames.Mentioned(m, &u.of, u.people)
		}
		if m == nil || !m.Deleted() {
			kept = append(kept, x)
		}
	}
	u.finals = kept
	if err == nil {
		u.revision = revision
	}
}

// scan finds the unread messages in messages[from:]. It adds the final ones to u.finals and returns the
// tentative ones.
func (u *unread) scan(messages []chat.Message, from int, mark Mark) (tentative []unreadMessage) {
	for i := from; i < len(messages); i++ {
		m := &messages[i]
		if m.Position <= u.scanned {
			continue
		}
		if m.State == chat.Final {
			u.scanned = m.Position
		}
		if u.renames.Note(m) {
			isMention := func(x unreadMessage) bool { return x.mentions }
			foundMentions := func() bool {
				return slices.ContainsFunc(u.finals, isMention) || slices.ContainsFunc(tentative, isMention)
			}
			u.stale = u.stale || m.SenderID == u.of.ID || foundMentions()
		}
		if !u.canBeUnread(m) || mark.Beyond.Has(m.ID) {
			continue
		}
		x := unreadMessage{m.ID, m.Position, blockOf(m.Index), u.renames.Mentioned(m, &u.of, u.people), false}
		if m.ReplyTo != "" {
			answered := present.IndexOf(messages, m.ReplyTo)
			x.replies = answered >= 0 && messages[answered].SenderID == u.of.ID
		}
		if m.State == chat.Final {
			u.finals = append(u.finals, x)
		} else if !slices.ContainsFunc(u.finals, func(f unreadMessage) bool { return f.id == m.ID }) { // a later query may have found m final
			tentative = append(tentative, x)
		}
	}
	return tentative
}

// canBeUnread reports whether m counts as unread until the person has seen it.
func (u *unread) canBeUnread(m *chat.Message) bool {
	return rowview.IsChatMessage(m) && m.SenderID != u.of.ID && !m.Deleted()
}

// ids returns the IDs of the unread messages: the final ones that count has found, and those in newest. An ID may occur twice.
func (u *unread) ids(mark Mark, newest []chat.Message) (ids []string) {
	for _, x := range u.finals {
		ids = append(ids, x.id)
	}
	for i := range newest {
		if m := &newest[i]; u.canBeUnread(m) && !mark.covers(m.ID, m.Position) {
			ids = append(ids, m.ID)
		}
	}
	return ids
}
