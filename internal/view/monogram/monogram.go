// Package monogram chooses the colour and letter of the avatar for a person or room that has no picture.
// Colours are palette indexes. The window and the web page each define a palette, in the same order.
package monogram

import (
	"hash/fnv"
	"strings"
	"unicode"
)

// Colors is the length of a palette.
const Colors = 8

// Color returns the default palette index for id. A [ColorMap] may override it within a room.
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
