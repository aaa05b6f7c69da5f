package wordindex

import (
	"fmt"
	"strings"

	"tertulia/internal/fold"
)

// roomMark begins the last token of each row, which has the number of its room. No word has this control character.
const roomMark = "\u0080"

// Match returns the FTS5 query for the rows of words that have q, in a room or, for 0, in any.
func Match(q fold.Query, room int64) string {
	var all []string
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
