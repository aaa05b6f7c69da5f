package typeset

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"tertulia/chat/search"
	"tertulia/internal/text/markup"
)

// escaped matches the escape that markup.Visible writes for an invisible character.
var escaped = regexp.MustCompile(`\\u[0-9a-f]{4}`)

// Hits returns the matches of query in the output of markup.Visible. An escape counts as the character that
// it represents.
func Hits(visible, query string) []search.Hit {
	if query == "" {
		return nil
	}
	return search.Hits(escaped.ReplaceAllStringFunc(visible, func(escape string) string { // replacements have the same length, to preserve offsets
		switch r, _ := strconv.ParseInt(escape[len(`\u`):], 16, 32); {
		case !markup.IsHidden(rune(r)):
			return escape
		case unicode.Is(unicode.Cf, rune(r)):
			return "\u200b\u200b"
		}
		return strings.Repeat(" ", len(escape))
	}), query)
}
