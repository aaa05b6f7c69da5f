package typeset

import (
	"sort"
	"unicode"
	"unicode/utf8"

	"tertulia/chat/emoji"
)

// Part returns the x and width of the part of r that falls within the message's byte range [begin, end).
func (r *Run) Part(begin, end int, size float32) (left, width float32) {
	begin, end = max(begin-r.At, 0), min(end-r.At, len(r.Text))
	if begin >= end {
		return 0, 0
	}
	a, b := r.Edge(begin, size), r.Edge(end, size)
	return r.X + min(a, b), max(a, b) - min(a, b)
}

// Edge returns the x, relative to the run, of the boundary before byte n of r.
func (r *Run) Edge(n int, size float32) float32 {
	x := r.Width
	if n < len(r.Text) {
		x = min(TextWidth(joined(r.Text, n), size, r.Style()), r.Width)
	}
	if r.Level.Right() {
		return r.Width - x
	}
	return x
}

// joined returns the first n bytes of s so that an Arabic letter at their end keeps the shape that it has in s.
func joined(s string, n int) string {
	if next, _ := utf8.DecodeRuneInString(s[n:]); n > 0 && unicode.IsLetter(next) && unicode.Is(unicode.Arabic, next) {
		return s[:n] + "\u200d"
	}
	return s[:n]
}

// Nearest returns the byte offset in r of the character boundary nearest to x.
func (r *Run) Nearest(x, size float32) int {
	ends := []int{0}
	for n := 0; n < len(r.Text); {
		n += emoji.FirstEnd(r.Text[n:])
		ends = append(ends, n)
	}
	sign := float32(1)
	if r.Level.Right() {
		sign = -1
	}
	i := sort.Search(len(ends), func(i int) bool { return (r.Edge(ends[i], size)-x)*sign >= 0 })
	if i == len(ends) || i > 0 && (x-r.Edge(ends[i-1], size))*sign < (r.Edge(ends[i], size)-x)*sign {
		i--
	}
	return ends[i]
}
