package typeset

import (
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"tertulia/chat/search"
	"tertulia/internal/text/markup"
)

// escaped matches what markup.Visible writes for a character without a shape.
var escaped = regexp.MustCompile(`\\u[0-9a-f]{4}`)

// Hits returns what a query finds in a result of markup.Visible. An escape counts as the character that it stands for.
func Hits(visible, query string) []search.Hit {
	if query == "" {
		return nil
	}
	return search.Hits(escaped.ReplaceAllStringFunc(visible, func(escape string) string { // by as many bytes
		switch r, _ := strconv.ParseInt(escape[len(`\u`):], 16, 32); {
		case !markup.IsHidden(rune(r)):
			return escape
		case unicode.Is(unicode.Cf, rune(r)):
			return "\u200b\u200b"
		}
		return strings.Repeat(" ", len(escape))
	}), query)
}
