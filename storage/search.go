package storage

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"tertulia/chat"
	"tertulia/ordering"
)

// Limits of the text searched for, and of the index.
const (
	maxSearchBytes = 1024
	maxSearchWords = 32
	maxUnindexed   = 512 << 10 // bytes of text whose words are not indexed yet
)

// Hit is a row found by Search.
type Hit struct {
	Room ordering.RoomID
	Row
}

// Search returns up to limit (at most chat.MaxPage) lines, the last stored first,
// in which words begin like all words of text. Case and diacritics do not
// matter. No rooms means all.
func (s *Store) Search(ctx context.Context, rooms []ordering.RoomID, text string, limit int) ([]Hit, error) {
	match := quoteWords(text)
	if match == "" {
		return nil, nil
	}
	now := s.stmts.current(ctx)
	if s.unindexed.Load() {
		err := s.do(ctx, "index words", (*writer).index)
		if err != nil && chat.CodeOf(err) != chat.CodeDisk { // on a full disk, the newest words are not found
			return nil, err
		}
	}
	if rooms != nil {
		var in []string
		for _, r := range rooms {
			num, err := first(ctx, now, "room", `SELECT num FROM rooms WHERE id = ?`, args{r[:]}, itself[int64])
			if err != nil {
				return nil, err
			}
			in = append(in, fmt.Sprintf(`"%d"`, num)) // 0, which no line has, for an unknown room
		}
		if in == nil {
			return nil, nil
		}
		match += " AND room : (" + strings.Join(in, " OR ") + ")"
	}
	return query(ctx, now, "search", `SELECT r.id, `+rowColumns+` FROM words w
		CROSS JOIN entries e ON e.num = w.rowid AND e.hidden = 0 AND NOT `+isDismissed+`
		CROSS JOIN rooms r ON r.num = e.room
		WHERE words MATCH ?1 ORDER BY w.rowid DESC LIMIT ?2`, args{match, bound(limit)}, func(h *Hit) []any {
		return append([]any{scanArray(h.Room[:])}, h.columns()...)
	})
}

const setSearchable = `UPDATE searchable SET up_to = (SELECT coalesce(max(num), 0) FROM entries)`

// index has the words of all lines found. The commit of a short line would take twice as long with its words.
func (t *writer) index() {
	if t.unindexed == 0 {
		return
	}
	t.exec(`INSERT INTO words (rowid, text, room) SELECT num, text, room FROM entries WHERE num > (SELECT up_to FROM searchable) AND text <> ''`)
	t.exec(setSearchable)
	t.unindexed = 0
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
