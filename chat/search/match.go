package search

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"tertulia/chat"
	"tertulia/chat/weblink"
)

// Matches reports whether m has the words, the time and the content that q asks for.
func Matches(q *chat.SearchQuery, m *chat.Message) bool {
	text := m.Text
	if m.File != nil {
		text += " " + m.File.Name
	}
	return !m.Time.Before(q.Since) && (q.Until.IsZero() || m.Time.Before(q.Until)) && has(m, q.Has) && HasWords(text, q.Text)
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

// HasWords reports whether each word of query begins a word of text.
func HasWords(text, query string) bool { return Begin(Words(text), Words(query)) }

// Begin reports whether each of beginnings begins one of words.
func Begin(words, beginnings []string) bool {
	for _, b := range beginnings {
		if !slices.ContainsFunc(words, func(w string) bool { return strings.HasPrefix(w, b) }) {
			return false
		}
	}
	return true
}

// Words returns the words of a text in small letters and without accents, as the index has them.
func Words(text string) []string {
	return strings.FieldsFunc(strings.Map(fold, text), func(r rune) bool { return !inWord(r) })
}

// Hit is a part of a text, in bytes.
type Hit struct{ From, To int }

// Hits returns the beginnings of words in text that query asks for, in their order.
func Hits(text, query string) (hits []Hit) {
	wanted, within := Words(query), false
	for at, r := range text {
		begins := !within
		if within = inWord(r); !within || !begins {
			continue
		}
		longest := 0
		for _, w := range wanted {
			longest = max(longest, prefix(text[at:], w))
		}
		if longest > 0 {
			hits = append(hits, Hit{at, at + longest})
		}
	}
	return hits
}

// prefix returns how many bytes at the beginning of text fold to word, 0 if it begins otherwise.
func prefix(text, word string) int {
	for at, r := range text {
		if r = fold(r); r < 0 {
			continue
		}
		if word == "" {
			return at
		}
		var same bool
		if word, same = strings.CutPrefix(word, string(r)); !same {
			return 0
		}
	}
	if word != "" {
		return 0
	}
	return len(text)
}

func inWord(r rune) bool { return unicode.IsLetter(r) || unicode.IsNumber(r) || unicode.IsMark(r) }

// fold returns the small letter without its accent, and -1 for an accent alone.
func fold(r rune) rune {
	switch {
	case r < utf8.RuneSelf:
	case unicode.Is(unicode.Mn, r):
		return -1
	case unicode.Is(unicode.Latin, r):
		r, _ = utf8.DecodeRuneInString(norm.NFD.String(string(r)))
	}
	return unicode.ToLower(r)
}
