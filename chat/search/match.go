package search

import (
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/chat/weblink"
	"tertulia/internal/text/fold"
)

// Matches reports whether m satisfies the Text, Since, Until and Has conditions of q.
func Matches(q *chat.SearchQuery, m *chat.Message) bool {
	text := m.Text
	if m.File != nil {
		text += " " + m.File.Name
	} else if m.LinkPreview != nil {
		text += " " + m.LinkPreview.Words()
	}
	inPeriod := !m.Time.Before(q.Since) && (q.Until.IsZero() || m.Time.Before(q.Until))
	if !inPeriod || !has(m, q.Has) {
		return false
	}
	if q.Text == "" {
		return true
	}
	words := fold.ParseQuery(q.Text)
	return words != nil && words.In(text)
}

func has(m *chat.Message, c chat.Content) bool {
	switch c {
	case chat.HasFile:
		return m.File != nil
	case chat.HasPicture, chat.HasDocument:
		return m.File != nil && IsPicture(m.File.Type) == (c == chat.HasPicture)
	case chat.HasLink:
		return weblink.In(m.Text) != nil
	}
	return true
}

// IsPicture reports whether a file of a media type counts as a picture.
func IsPicture(mediaType string) bool { return strings.HasPrefix(mediaType, "image/") }

// HasWords reports whether every word of query is a prefix of a word in text, or a substring for scripts
// without spaces, such as Chinese. Query words joined by punctuation, as in "12:30", must be adjacent.
func HasWords(text, query string) bool { return fold.ParseQuery(query).In(text) }

// Begin reports whether every string in beginnings is a prefix of one of words, or a substring for scripts
// without spaces.
func Begin(words, beginnings []string) bool {
	for _, b := range beginnings {
		if !slices.ContainsFunc(words, func(w string) bool { return fold.Finds(b, w) }) {
			return false
		}
	}
	return true
}

// Words splits text into words normalized for searching: lower case, without insignificant accents or variant
// forms.
func Words(text string) []string { return fold.Words(text) }

// Hit is the byte range of a match.
type Hit struct{ From, To int }

// Hits returns the ranges of text that match query, in order.
func Hits(text, query string) (hits []Hit) {
	for _, h := range fold.ParseQuery(query).Hits(text) {
		hits = append(hits, Hit(h))
	}
	return hits
}
