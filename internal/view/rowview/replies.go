package rowview

import (
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// RepliesText returns a label such as "2 replies".
func RepliesText(lang locale.Language, n int) string {
	return lang.Plural(phrase.PluralReplies, n, locale.Args{"Count": lang.Number(uint64(n))})
}

// RepliesQuery returns the search for the replies to r, which is a row of the given room.
func (r *Row) RepliesQuery(room string) chat.SearchQuery {
	return chat.SearchQuery{Room: room, ReplyTo: strings.Join(slices.Collect(r.IDs()), " ")}
}
