package reader

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/memo"
	"tertulia/internal/view/present"
)

// Fields of a mark's text.
const (
	shortMarkFields = 4   // room, position, ID and count; all that versions up to 0.4.0 read
	maxMarkedIDs    = 256 // IDs of Mark.Beyond
	// finalsSeparator precedes the IDs of Mark.Finals.
	finalsSeparator = " | "
)

// Mark says how far a person has read.
type Mark struct {
	Room, Position string // Position is that of the message that was marked last
	ID             string // that message's ID, if known; a tentative message's Position can change

	// UpTo and Beyond say which messages a guest has read. A tentative position cannot, because older messages may still
	// be inserted before it.
	UpTo   string          // every message up to this final position is read; "" if only Position is known
	Beyond chat.MessageSet // the other messages that are read
	// Finals names the recent messages up to UpTo. They may still be tentative at the next node that serves the page.
	Finals chat.MessageSet
}

// Text returns the string form of m. count makes it different after every update; see [Own.Mark].
func (m Mark) Text(count int) string {
	text := m.Room + " " + m.Position + " " + m.ID + " " + strconv.Itoa(count)
	if m.UpTo == "" || m.isPlain() {
		return text
	}
	return text + " " + m.UpTo + " " + string(m.Beyond) + finalsSeparator + string(m.Finals)
}

// isPlain reports whether m says no more than that the messages up to its Position are read.
func (m Mark) isPlain() bool { return m.UpTo == m.Position && m.Beyond == "" && m.Finals == "" }

// ParseMark parses the string form from [Mark.Text]. The page stores that string, so it is untrusted.
func ParseMark(text string) Mark {
	text, finals, _ := strings.Cut(text, finalsSeparator)
	f := strings.SplitN(text, " ", shortMarkFields+1+maxMarkedIDs)
	f = append(f, "", "", "", "")
	m := Mark{Room: f[0], Position: f[1], ID: f[2]}
	switch upTo := f[shortMarkFields]; {
	case isFinal(upTo):
		m.UpTo, m.Beyond = upTo, chat.MessageSetOf(f[shortMarkFields+1:]...)
		m.Finals = chat.MessageSetOf(strings.SplitN(finals, " ", maxMarkedIDs)...)
	case isFinal(m.Position):
		m.UpTo = m.Position
	}
	return m
}

// ShortMark reduces the string form of a mark to the message that was marked last, which bounds its length.
func ShortMark(text string) string {
	f := strings.SplitN(text, " ", shortMarkFields+1)
	return strings.Join(f[:min(len(f), shortMarkFields)], " ")
}

func isFinal(position string) bool { return position != "" && position < chat.BeforeTentative }

// names reports whether x is the message that was marked last. The ID decides if it is known, because a tentative
// message can move between two queries.
func (m Mark) names(x *chat.Message) bool {
	if m.ID != "" {
		return x.ID == m.ID
	}
	return x.Position == m.Position
}

// covers reports whether the message with the given ID and position is read.
func (m Mark) covers(id, position string) bool { return position <= m.UpTo || m.Beyond.Has(id) }

// coversSameAs reports whether m and other count the same messages as read.
func (m Mark) coversSameAs(other Mark) bool { return m.UpTo == other.UpTo && m.Beyond == other.Beyond }

// after returns the mark of a guest who has also read the messages of recent up to the one at index last.
func (m Mark) after(recent *chat.Page, last int) Mark {
	next := m
	next.Position, next.ID = recent.Messages[last].Position, recent.Messages[last].ID
	next.UpTo = max(m.UpTo, present.FinalPosition(0))
	var finals, beyond []string
	for i := range recent.Messages {
		switch x := &recent.Messages[i]; {
		case i <= last && isFinal(x.Position):
			next.UpTo = max(next.UpTo, x.Position)
			finals = append(finals, x.ID)
		case x.Position > next.UpTo && (i <= last || m.Beyond.Has(x.ID)):
			beyond = append(beyond, x.ID)
		}
	}
	for _, id := range m.Beyond.IDs() {
		isListed := slices.ContainsFunc(recent.Messages, func(x chat.Message) bool { return x.ID == id })
		if !isListed { // the list omits the message, or the guest has read it at another node
			beyond = append(beyond, id)
		}
	}
	next.Beyond = chat.MessageSetOf(beyond...)
	next.Finals = chat.MessageSetOf(finals...)
	return next
}

// tentativeAmong returns the messages of m.Finals that are still tentative in recent.
func (m Mark) tentativeAmong(recent *chat.Page) chat.MessageSet {
	var ids []string
	for i := range recent.Messages {
		if x := &recent.Messages[i]; !isFinal(x.Position) && m.Finals.Has(x.ID) {
			ids = append(ids, x.ID)
		}
	}
	return chat.MessageSetOf(ids...)
}

// withReceipts adds to mark what the person's read receipts cover. A browser keeps a mark for each computer's address, so the
// mark lacks what the person has read at another address.
func (p *Phone) withReceipts(ctx context.Context, mark Mark) Mark {
	room, _ := p.cache.Room(ctx, p.cache.room) // empty after an error
	for i := range room.Readers {
		receipts := &room.Readers[i]
		if receipts.ID != p.person {
			continue
		}
		if upTo := present.FinalPosition(min(receipts.UpTo, room.FinalIndex)); upTo > mark.UpTo {
			mark.UpTo = upTo
			if !isFinal(mark.Position) || mark.Position < upTo {
				mark.Position, mark.ID = upTo, ""
			}
		}
		mark.Beyond = mark.Beyond.Union(receipts.Beyond)
	}
	return mark
}

// errMoved means that the message to be marked as read has changed its position. The session retries after the next change.
var errMoved = chat.Errorf(chat.CodeBusy, "The message is not final yet.")

// MarkRead implements present.Node. A message that is read never becomes unread.
func (p *Phone) MarkRead(ctx context.Context, room, position string) error {
	old, _ := p.Mark()
	next, err := p.advance(ctx, old, Mark{Room: room, Position: position})
	if err != nil {
		return err
	}
	if next.Position == position && next.ID == old.ID || !next.coversSameAs(old) {
		p.setMark(next)
	}
	return nil
}

// MarkSeen marks single messages as read. A mark that names a message covers the earlier ones from the same computer, so a
// message stays unread while one of those is.
func (p *Phone) MarkSeen(ctx context.Context, _ string, ids []string) error {
	mark, _ := p.Mark()
	recent, err := p.cache.recent(ctx)
	if err != nil || mark.UpTo == "" {
		return err
	}
	unseen := slices.DeleteFunc(p.unread.ids(mark, recent.Messages), func(id string) bool { return slices.Contains(ids, id) })
	next := mark
	for _, id := range ids {
		if covered := chat.MessageSetOf(id); !slices.ContainsFunc(unseen, covered.Has) {
			next.Beyond = next.Beyond.Union(covered)
		}
	}
	if !next.coversSameAs(mark) {
		p.setMark(next)
	}
	return nil
}

// maxGap is how old a message can be that was written during a failover.
const maxGap = time.Minute

// ReadGap marks the messages as read that were written while the page moved to this node. It does nothing if this node has an
// older unread message, because that one may be off the screen.
func (p *Phone) ReadGap(ctx context.Context, now time.Time) {
	mark, _ := p.Mark()
	recent, _ := p.cache.recent(ctx) // empty after an error
	isOldAndUnread := func(m chat.Message) bool {
		return p.unread.canBeUnread(&m) && !mark.covers(m.ID, m.Position) && now.Sub(m.Time) > maxGap
	}
	if len(recent.Messages) > 0 && !slices.ContainsFunc(recent.Messages, isOldAndUnread) {
		_ = p.MarkRead(ctx, mark.Room, recent.Messages[len(recent.Messages)-1].Position) // at worst, they stay unread
	}
}

// advance returns the mark of a guest who has read what old covers, and the messages up to the one that to names.
func (p *Phone) advance(ctx context.Context, old, to Mark) (Mark, error) {
	type key struct {
		messages memo.SliceID[chat.Message]
		last     int
		old      Mark
	}
	old.Room = to.Room
	recent, err := p.cache.recent(ctx)
	for i := len(recent.Messages) - 1; i >= 0; i-- {
		if to.names(&recent.Messages[i]) {
			return memo.Get(&p.cache.ofRoom, key{memo.IDOf(recent.Messages), i, old}, func() Mark {
				return old.after(&recent, i)
			}), nil
		}
	}
	if len(recent.Messages) > 0 && to.Position > recent.Messages[0].Position {
		return old, errMoved // the message became final after the session had read it
	}
	if isFinal(to.Position) && to.Position > old.UpTo {
		to.UpTo, to.Beyond = to.Position, old.Beyond
		return to, err
	}
	return old, err
}

// locate adapts a mark that a page has stored to this node, and reports whether the mark is valid for this room.
func (p *Phone) locate(ctx context.Context, read Mark) (_ Mark, ok bool) {
	if read.Room != p.cache.room || read.Position == "" {
		return read, false
	}
	q := chat.PageQuery{Room: read.Room, Around: read.ID, Limit: 1}
	if read.ID == "" {
		q.Before = read.Position
	}
	found, err := p.cache.Page(ctx, q)
	switch {
	case err != nil && read.ID != "": // the message may exist only on another node, so fall back to its position
		read.ID = ""
		return p.locate(ctx, read)
	case err != nil:
		return read, false
	}
	namesSet := read.UpTo != "" && !read.isPlain()
	if len(found.Messages) > 0 && (read.ID != "" || !isFinal(read.Position)) {
		read.Position, read.ID = found.Messages[0].Position, found.Messages[0].ID
	}
	switch {
	case namesSet:
		recent, _ := p.cache.recent(ctx) // empty after an error
		read.Beyond = read.Beyond.Union(read.tentativeAmong(&recent))
		return read, true
	case isFinal(read.Position):
		read.UpTo = read.Position
		return read, true
	}
	read, err = p.advance(ctx, Mark{}, read)
	return read, err == nil
}

// DisplayedUpTo returns the position up to which a page can have displayed all unread messages, if it has displayed the
// message seen. That is the position of seen, unless an unread message was inserted before seen afterwards. The result
// is "" if there is no such position, or n lacks the message.
func DisplayedUpTo(ctx context.Context, n present.Node, room, seen string) (position string) {
	found, err := n.Page(ctx, chat.PageQuery{Room: room, Around: seen, Limit: 1})
	if err != nil || len(found.Messages) == 0 {
		return ""
	}
	last := &found.Messages[0]
	r, err := n.Room(ctx, room)
	if err != nil || r.FirstUnread == "" {
		return last.Position
	}
	first, _ := n.Page(ctx, chat.PageQuery{Room: room, Around: r.FirstUnread, Limit: 1}) // empty after an error
	if len(first.Messages) == 0 || first.Messages[0].Position >= last.Position {
		return last.Position
	}
	rest, _ := n.Page(ctx, chat.PageQuery{Room: room, After: first.Messages[0].Position, Limit: CopyMessages})
	for _, m := range slices.Concat(first.Messages, rest.Messages) {
		if m.Position >= last.Position {
			break
		}
		if m.Arrival > last.Arrival {
			return position
		}
		position = m.Position
	}
	return last.Position
}
