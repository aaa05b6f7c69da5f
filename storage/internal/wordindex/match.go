package wordindex

import (
	"fmt"
	"strings"

	"tertulia/internal/text/fold"
)

// Marker tokens start with a control character, so they cannot collide with words.
const (
	roomMark    = "\u0080" // followed by the room's number
	contentMark = "\u0081" // marks the few rows that have a file or link, or are edits
)

// Match returns the FTS5 expression that searches the words table for q. A room of 0 means all rooms. If
// content is set, messages with neither a file nor a link are excluded.
func Match(q fold.Query, room int64, content bool) string {
	var all []string
	if content {
		all = append(all, `"`+contentMark+`"`)
	}
	for _, p := range q {
		all = append(all, phrase(p))
	}
	if room != 0 {
		all = append(all, fmt.Sprintf(`"%s%d"`, roomMark, room))
	}
	return strings.Join(all, " AND ")
}

// MatchOld returns the FTS5 expression that searches old_words in all rooms. That table may have been built
// with SQLite's own tokenizer, so the expression also matches the words as typed.
func MatchOld(q fold.Query) string {
	var all []string
	for _, p := range q {
		all = append(all, fmt.Sprintf(`(%s OR "%s"*)`, phrase(p), strings.ReplaceAll(p.Typed, `"`, `""`)))
	}
	return "text : (" + strings.Join(all, " AND ") + ")"
}

func phrase(p fold.Phrase) string {
	tokens, open := p.Tokens()
	quoted := `"` + strings.Join(tokens, " ") + `"`
	if open {
		return quoted + "*"
	}
	return quoted
}
