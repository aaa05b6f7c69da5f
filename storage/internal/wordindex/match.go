package wordindex

import (
	"fmt"
	"strings"

	"tertulia/internal/text/fold"
)

// Tokens that are no words begin with a control character.
const (
	roomMark    = "\u0080" // and the number of the row's room
	contentMark = "\u0081" // of the few rows that have a file or a link, or correct a message
)

// Match returns the FTS5 query for the rows of words that have q, in a room or, for 0, in any. With content, it leaves
// out the messages that have neither a file nor a link.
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

// MatchOld returns the query for old_words, in any room. SQLite may have cut that table, so it gets the typed words too.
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
