package storage

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
	"unicode"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage/internal/dbfile"
	"tertulia/storage/internal/query"
)

// Limits of the text searched for.
const (
	maxSearchBytes = 1024
	maxSearchWords = 32
)

// Hit is a row found by Search.
type Hit struct {
	Room ordering.RoomID
	Row
}

// PersonID is the beginning of a person's key.
type PersonID [8]byte

// Filter says which lines Search finds, as chat.SearchQuery does. A zero field asks for nothing.
type Filter struct {
	Room         *ordering.RoomID
	Text         string     // case and diacritics do not matter
	Persons      []PersonID // one of them
	Since, Until time.Time
	Has          chat.Content
	Before       uint64 // a Row.Arrival
}

// The searches take the limit, the arrival to stay below, the words or the room, and then Filter.traits.
const (
	hitColumns = `SELECT r.id, ` + rowColumns
	joinHit    = ` AND e.hidden = 0 AND NOT ` + isDismissed + ` CROSS JOIN rooms r ON r.num = e.room WHERE `
	byWords    = ` CROSS JOIN entries e ON e.num = w.rowid` + joinHit + `words MATCH ?3 AND w.rowid < ?2`
	hasTraits  = ` AND CASE WHEN t.corrects THEN ?8 AND t.content & ?9 = ?9 ELSE t.written_ms >= ?5 AND t.written_ms < ?6 AND (?7 = 0 OR t.content & ?7) END
		AND (?4 IS NULL OR instr(?4, t.person))`

	searchWords  = hitColumns + ` FROM words w` + byWords + ` ORDER BY w.rowid DESC LIMIT ?1`
	searchBoth   = hitColumns + ` FROM words w CROSS JOIN traits t ON t.num = w.rowid` + byWords + hasTraits + ` ORDER BY w.rowid DESC LIMIT ?1`
	searchTraits = hitColumns + ` FROM traits t CROSS JOIN entries e ON e.num = t.num` + joinHit + `t.num < ?2 AND (?3 = 0 OR t.room = ?3)` +
		hasTraits + ` ORDER BY t.num DESC LIMIT ?1`
)

// Search returns up to limit (at most chat.MaxPage) lines, the last stored first. A correction is found by
// its author, words and links: the caller checks the time and the file of its message.
func (s *Store) Search(ctx context.Context, f Filter, limit int) ([]Hit, error) {
	match, traits := quoteWords(f.Text), f.traits()
	if match == "" && (f.Text != "" || traits == nil) {
		return nil, nil
	}
	now, err := s.indexed(ctx)
	if err != nil {
		return nil, err
	}
	var room int64
	if f.Room != nil {
		if room, err = query.First(ctx, now, "room", `SELECT num FROM rooms WHERE id = ?`, args{f.Room[:]}, query.Itself[int64]); room == 0 {
			return nil, err
		}
		match += fmt.Sprintf(` AND room : "%d"`, room)
	}
	text, among := searchBoth, any(match)
	switch {
	case f.Text == "":
		text, among = searchTraits, room
	case traits == nil:
		text = searchWords
	}
	return query.All(ctx, now, "search", text, append(args{bound(limit), query.Number(cmp.Or(f.Before, math.MaxInt64)), among}, traits...), func(h *Hit) []any {
		return append([]any{query.Array(h.Room[:])}, h.columns()...)
	})
}

// Senders returns the Person and the last Name of everybody who has a message in a room. It looks at all
// messages, and is for archives, whose Authors are devices.
func (s *Store) Senders(ctx context.Context, room ordering.RoomID) ([]Author, error) {
	now, err := s.indexed(ctx)
	if err != nil {
		return nil, err
	}
	return query.All(ctx, now, "senders", `SELECT sender_key, sender FROM entries WHERE num IN (SELECT max(num) FROM traits WHERE room = `+roomNum+` GROUP BY person)
		LIMIT ?2`, args{room[:], MaxAuthors}, func(a *Author) []any { return []any{query.Array(a.Person[:]), &a.Name} })
}

// indexed returns statements that find all lines in the index. On a full disk, the newest are missing.
func (s *Store) indexed(ctx context.Context) (query.Reader, error) {
	now := s.stmts.Current(ctx)
	if s.unindexed.Load() {
		if err := s.do(ctx, "index words", indexWords); err != nil && chat.CodeOf(err) != chat.CodeDisk {
			return now, err
		}
	}
	return now, nil
}

var contentBits = map[chat.Content]int{
	chat.HasFile: dbfile.ContentPicture | dbfile.ContentDocument, chat.HasPicture: dbfile.ContentPicture, chat.HasDocument: dbfile.ContentDocument, chat.HasLink: dbfile.ContentLink,
}

// traits returns the values of hasTraits, nil if f asks for none.
func (f *Filter) traits() args {
	if f.Persons == nil && f.Since.IsZero() && f.Until.IsZero() && f.Has == "" {
		return nil
	}
	var persons []byte
	for _, p := range f.Persons {
		persons = append(persons, p[:]...)
	}
	until := int64(math.MaxInt64)
	if !f.Until.IsZero() {
		until = f.Until.UnixMilli()
	}
	content, corrections := contentBits[f.Has], f.Text != "" || f.Has == chat.HasLink
	return args{persons, f.Since.UnixMilli(), until, content, corrections, content & dbfile.ContentLink}
}

// quoteWords quotes a person's words for FTS5: each a phrase whose last word is a prefix. Words
// without a letter or digit are left out, since they match nothing.
func quoteWords(text string) string {
	text = strings.ToValidUTF8(text[:min(len(text), maxSearchBytes)], " ")
	words := strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) })
	words = slices.DeleteFunc(words, func(w string) bool {
		return !strings.ContainsFunc(w, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) })
	})
	if len(words) == 0 {
		return ""
	}
	words = words[:min(len(words), maxSearchWords)]
	for i, w := range words {
		words[i] = `"` + strings.ReplaceAll(w, `"`, `""`) + `"*`
	}
	return "text : (" + strings.Join(words, " ") + ")"
}
