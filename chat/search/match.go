package search

import (
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/chat/weblink"
	"tertulia/internal/text/fold"
)

// Matches reports whether m has the words, the time and the content that q asks for.
func Matches(q *chat.SearchQuery, m *chat.Message) bool {
	text := m.Text
	if m.File != nil {
		text += " " + m.File.Name
	}
	words := fold.ParseQuery(q.Text)
	return !m.Time.Before(q.Since) && (q.Until.IsZero() || m.Time.Before(q.Until)) && has(m, q.Has) &&
		(q.Text == "" || words != nil && words.In(text))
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

// HasWords reports whether each word of query begins a word of text, or is in a text without spaces, such as Chinese.
// Words that query joins by a sign, as in "12:30", must follow each other.
func HasWords(text, query string) bool { return fold.ParseQuery(query).In(text) }

// Begin reports whether each of beginnings begins one of words, or is in a word of a script without spaces.
func Begin(words, beginnings []string) bool {
	for _, b := range beginnings {
		if !slices.ContainsFunc(words, func(w string) bool { return fold.Finds(b, w) }) {
			return false
		}
	}
	return true
}

// Words returns the words of a text in small letters and without the marks and forms that do not matter to a search.
func Words(text string) []string { return fold.Words(text) }

// Hit is a part of a text, in bytes.
type Hit struct{ From, To int }

// Hits returns the parts of text that query asks for, in their order.
func Hits(text, query string) (hits []Hit) {
	for _, h := range fold.ParseQuery(query).Hits(text) {
		hits = append(hits, Hit(h))
	}
	return hits
}
