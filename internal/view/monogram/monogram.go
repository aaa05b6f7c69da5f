// Package monogram decides what stands for a person or a room without a picture: a colour and a letter. The window and
// the page for phones each have a palette, in the same order.
package monogram

import (
	"hash/fnv"
	"strings"
	"unicode"
)

// Colors is the length of a palette.
const Colors = 8

// Color returns the usual place of an id in the palette. A Seating may give it another in one room.
func Color(id string) int {
	h := fnv.New32a()
	_, _ = h.Write([]byte(id)) // never fails
	return int(h.Sum32() % Colors)
}

// Letter returns the first letter or digit of a name.
func Letter(name string) string {
	for _, r := range name {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return strings.ToUpper(string(r))
		}
	}
	return "•"
}
