package rowview

import (
	"iter"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/roomtext"
)

// This file groups several messages into one row: the pictures of an album, consecutive join notices, or the notices of
// one decision about each device of a person.
// Each picture of an album is a message of its own, so it can be answered or deleted, and version 0.2.0 can show it.

// IDs yields the IDs of the messages in the row, oldest first. Key is one of them.
func (r *Row) IDs() iter.Seq[string] {
	return func(yield func(string) bool) {
		if r.ids != "" {
			strings.SplitSeq(r.ids, "\n")(yield)
		} else if r.IsMessage() {
			yield(r.Key)
		}
	}
}

// Has reports whether key is the row's key or the ID of one of its messages.
func (r *Row) Has(key string) bool {
	if r.ids == "" {
		return r.Key == key
	}
	for id := range r.IDs() {
		if id == key {
			return true
		}
	}
	return false
}

func idsOf(messages []*chat.Message) string {
	ids := make([]string, len(messages))
	for i, m := range messages {
		ids[i] = m.ID
	}
	return strings.Join(ids, "\n")
}

// inAlbum reports whether m is a displayable picture that was sent as part of an album.
func inAlbum(m *chat.Message) bool {
	if m.Album == "" || m.Blocked || m.LeftBehind {
		return false
	}
	return m.Kind.Said() && IsPicture(m.File) && HasContent(*m)
}

// pictureText returns the placeholder text for a picture without a caption.
func pictureText(lang locale.Language, m *chat.Message) string {
	if m.Album != "" {
		return lang.Tr(phrase.Album)
	}
	if m.File.Type == "image/gif" {
		return "GIF" // not translated
	}
	return lang.Tr(phrase.Photo)
}

// captioned returns m with its album's caption, if m has no text and the caption is in l.Messages. m may be
// nil.
func (l MessageRange) captioned(m *chat.Message) *chat.Message {
	if m == nil || m.Text != "" || !inAlbum(m) {
		return m
	}
	for i := range l.Messages {
		other := &l.Messages[i]
		sameAlbum := other.Album == m.Album && other.SenderID == m.SenderID
		if sameAlbum && other.Text != "" && inAlbum(other) {
			with := *m
			with.Text = other.Text
			return &with
		}
	}
	return m
}

// album returns the pictures of the album that starts at message i, and the index after the last picture. It
// skips deleted messages in between. A picture whose caption or quote the album could not show starts a new
// album. The result is nil if there are fewer than two pictures.
func (l MessageRange) album(i int, merges map[string]*chat.Merge) (pictures []*chat.Message, end int) {
	first := &l.Messages[i]
	if !inAlbum(first) {
		return nil, 0
	}
	pictures = []*chat.Message{first}
	captioned := first.Text != ""
	for ; i+1 < len(l.Messages) && len(pictures) < chat.MaxAlbum && l.sameRun(i, merges); i++ {
		m := &l.Messages[i+1]
		if m.Deleted() && m.Namesake == "" {
			continue
		}
		sameAlbum := inAlbum(m) && m.Album == first.Album && m.Forwarded == first.Forwarded
		if !sameAlbum || m.Namesake != "" {
			break
		}
		secondCaption := captioned && m.Text != ""
		otherQuote := m.ReplyTo != "" && m.ReplyTo != first.ReplyTo
		if secondCaption || otherQuote {
			break
		}
		pictures = append(pictures, m)
		end = i + 2
		captioned = captioned || m.Text != ""
	}
	if len(pictures) < 2 {
		return nil, 0
	}
	return pictures, end
}

// albumRow returns one row for all pictures of an album. It is based on the captioned picture, or on the
// first if there is no caption.
func (l MessageRange) albumRow(pictures []*chat.Message) Row {
	whole, last := *pictures[0], pictures[len(pictures)-1]
	tiles := make([]Tile, len(pictures))
	pinned := false
	replies := 0
	for i, m := range pictures {
		tiles[i] = Tile{m.ID, *m.File, reactionsOf(l.Lang, m)}
		pinned = pinned || m.Pinned
		replies += m.Replies
		if m.Text != "" {
			whole = *m
		}
	}
	whole.ReplyTo = pictures[0].ReplyTo
	whole.Pinned = pinned
	whole.Replies = replies
	whole.State = last.State
	whole.Index = last.Index
	whole.File = new(*whole.File)
	least := last // show the delivery status of the least delivered picture
	for _, m := range pictures {
		if roomtext.Delivered(least) && !roomtext.Delivered(m) {
			least = m
		}
		whole.File.Unfetched = whole.File.Unfetched || m.File.Unfetched
	}
	whole.Received, whole.Mailed = least.Received, least.Mailed
	r := l.row(&whole)
	r.Album = listOf(tiles)
	r.ids = idsOf(pictures)
	r.Reactions = reactionsOf(l.Lang, pictures...)
	return r
}

// minJoins is the minimum number of consecutive join notices that are collapsed into one row.
const minJoins = 4

// IsJoin reports whether m is the notice that somebody has joined.
func IsJoin(m *chat.Message) bool { return m.Kind == chat.KindJoined }

// joins returns the consecutive join notices of the same kind that start at message i, or nil if there are
// fewer than minJoins.
func (l MessageRange) joins(i int, merges map[string]*chat.Merge) (lines []*chat.Message) {
	first := &l.Messages[i]
	for j := i; j < len(l.Messages); j++ {
		m := &l.Messages[j]
		c := &m.Change
		isJoinNotice := m.Kind == chat.KindJoined && !m.Unreadable
		hasRemark := m.Namesake != "" || c.OwnDevice || c.Overruled
		sharesComputer := c.At != "" && !c.Phone
		if !isJoinNotice || hasRemark || sharesComputer {
			break
		}
		if j > i && !l.continuesJoins(first, m, merges) {
			break
		}
		lines = append(lines, m)
	}
	if len(lines) < minJoins {
		return nil
	}
	return lines
}

// continuesJoins reports whether the join notice m is of the same kind as first, and has no separator above it.
func (l MessageRange) continuesJoins(first, m *chat.Message, merges map[string]*chat.Merge) bool {
	if m.ID == l.Unread || merges[m.ID] != nil {
		return false
	}
	return m.Change.Phone == first.Change.Phone && locale.SameDay(first.Time, m.Time)
}

// joinsRow collapses several join notices into one row, with the people's current names. The row names no computer,
// because the people may have joined through different ones.
func (l MessageRange) joinsRow(lines []*chat.Message) Row {
	names := make([]string, len(lines))
	for i, m := range lines {
		who := l.Names.current(chat.Person{ID: m.SenderID, Name: m.Change.Who, Tag: m.Tag})
		names[i] = who.Called()
	}
	text := phrase.ManyJoined
	if lines[0].Change.Phone {
		text = phrase.ManyJoinedPhone
	}
	r := RowOf(l.Lang, lines[0])
	r.Text, r.ids = l.Lang.Tr(text, locale.Args{"Names": l.Lang.Names(names)}), idsOf(lines)
	return r
}

// maxDecisionSpan is the longest time between the notices of one decision about each device of a person.
const maxDecisionSpan = 2 * time.Second

// RepeatsDecision reports whether m says the same as the earlier notice first. A node writes one notice for each device of
// a person whom it promotes, demotes or removes.
func RepeatsDecision(first, m *chat.Message) bool {
	isAboutMember := first.Kind == chat.KindPromoted || first.Kind == chat.KindDemoted || first.Kind == chat.KindRemoved
	if !isAboutMember || first.Unreadable || first.Change.OwnDevice || m.ID == first.ID {
		return false
	}
	isEqual := m.Kind == first.Kind && m.RoomID == first.RoomID && m.SenderID == first.SenderID && m.Change == first.Change
	return isEqual && m.Time.Sub(first.Time).Abs() <= maxDecisionSpan
}

// repeats returns the notice at message i and the notices that repeat it, or nil if none follows.
func (l MessageRange) repeats(i int, merges map[string]*chat.Merge) []*chat.Message {
	end := i + 1
	for ; end < len(l.Messages); end++ {
		m := &l.Messages[end]
		isSeparated := m.ID == l.Unread || merges[m.ID] != nil
		if isSeparated || !RepeatsDecision(&l.Messages[i], m) {
			break
		}
	}
	if end == i+1 {
		return nil
	}
	lines := make([]*chat.Message, end-i)
	for j := range lines {
		lines[j] = &l.Messages[i+j]
	}
	return lines
}

// repeatsRow shows equal notices as one row.
func (l MessageRange) repeatsRow(lines []*chat.Message) Row {
	r := l.row(lines[0])
	r.ids = idsOf(lines)
	return r
}
