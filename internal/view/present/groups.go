package present

import (
	"iter"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// One row stands for several messages where they are the pictures of an album, or many lines that say who joined.

// IDs yields the messages that the row stands for, oldest first. Key is one of them.
func (r *Row) IDs() iter.Seq[string] {
	return func(yield func(string) bool) {
		if r.ids != "" {
			strings.SplitSeq(r.ids, "\n")(yield)
		} else if r.IsMessage() {
			yield(r.Key)
		}
	}
}

// Has reports whether key is that of the row, or the ID of a message that it stands for.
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

// inAlbum reports whether m is shown as a picture, and was sent with others.
func inAlbum(m *chat.Message) bool {
	return m.Album != "" && m.Kind == chat.KindText && IsPicture(m.File) && HasContent(*m) && !m.Blocked
}

// pictureText stands for a picture without a caption.
func pictureText(lang locale.Language, m *chat.Message) string {
	if m.Album != "" {
		return lang.Tr(phrase.Album)
	}
	if m.File.Type == "image/gif" {
		return "GIF" // in every language
	}
	return lang.Tr(phrase.Photo)
}

// captioned returns m with the caption of its album, if it has none and the stretch holds one. m may be nil.
func (l Stretch) captioned(m *chat.Message) *chat.Message {
	if m == nil || m.Text != "" || !inAlbum(m) {
		return m
	}
	for i := range l.Messages {
		if other := &l.Messages[i]; other.Album == m.Album && other.SenderID == m.SenderID && other.Text != "" && inAlbum(other) {
			with := *m
			with.Text = other.Text
			return &with
		}
	}
	return m
}

// album returns the pictures of the album that begins with message i, and the index after its last one. Messages
// between these that are no pictures of it are deleted. A picture begins another album if its caption or quote
// would not be shown. One picture is no album.
func (l Stretch) album(i int, merges map[string][]chat.Merge) (pictures []*chat.Message, end int) {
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
		if !inAlbum(m) || m.Album != first.Album || m.Forwarded != first.Forwarded || m.Namesake != "" ||
			captioned && m.Text != "" || m.ReplyTo != "" && m.ReplyTo != first.ReplyTo {
			break
		}
		pictures, end, captioned = append(pictures, m), i+2, captioned || m.Text != ""
	}
	if len(pictures) < 2 {
		return nil, 0
	}
	return pictures, end
}

// albumRow is the row of the picture that has the caption, or else of the first, with all pictures in it.
func (l Stretch) albumRow(pictures []*chat.Message) Row {
	whole, last := *pictures[0], pictures[len(pictures)-1]
	tiles, pinned := make([]Tile, len(pictures)), false
	for i, m := range pictures {
		tiles[i], pinned = Tile{m.ID, *m.File, reactionsOf(l.lang, m)}, pinned || m.Pinned
		if m.Text != "" {
			whole = *m
		}
	}
	whole.ReplyTo, whole.Pinned = pictures[0].ReplyTo, pinned
	whole.State, whole.Index, whole.File = last.State, last.Index, new(*whole.File)
	least := last // the ticks are those of the picture that has come least far
	for _, m := range pictures {
		if delivered(least) && !delivered(m) {
			least = m
		}
		whole.File.Unfetched = whole.File.Unfetched || m.File.Unfetched
	}
	whole.Received, whole.Mailed = least.Received, least.Mailed
	r := l.row(&whole)
	r.Album, r.ids, r.Reactions = listOf(tiles), idsOf(pictures), reactionsOf(l.lang, pictures...)
	return r
}

// minJoins is how many lines that say who joined become one.
const minJoins = 4

// joins returns the lines from message i on that say that somebody joined in the same way, if they are many.
func (l Stretch) joins(i int, merges map[string][]chat.Merge) (lines []*chat.Message) {
	first := &l.Messages[i]
	for j := i; j < len(l.Messages); j++ {
		m := &l.Messages[j]
		c := &m.Change
		if m.Kind != chat.KindJoined || m.Unreadable || m.Namesake != "" || c.OwnDevice || c.Overruled || c.At != "" && !c.Phone ||
			j > i && (c.Phone != first.Change.Phone || c.At != first.Change.At || m.ID == l.Unread || merges[m.ID] != nil || !locale.SameDay(first.Time, m.Time)) {
			break
		}
		lines = append(lines, m)
	}
	if len(lines) < minJoins {
		return nil
	}
	return lines
}

// joinsRow is one line for several that say who joined.
func (l Stretch) joinsRow(lines []*chat.Message) Row {
	names := make([]string, len(lines))
	for i, m := range lines {
		names[i] = chat.Called(m.Change.Who, m.Tag)
	}
	text := phrase.ManyJoined
	if lines[0].Change.Phone {
		text = phrase.ManyJoinedPhone
	}
	r := RowOf(l.lang, lines[0])
	r.Text, r.ids = l.lang.Tr(text, locale.Args{"Names": l.lang.Names(names)}), idsOf(lines)
	return r
}
