package shell

import (
	"strings"
	"unicode/utf16"
)

// putText writes s into an empty field of Windows, which ends with a zero. A text that is too long
// is cut between two characters, and ends with "…".
func putText(field []uint16, s string) {
	units := utf16.Encode([]rune(strings.ReplaceAll(s, "\x00", " ")))
	if len(units) >= len(field) {
		units = units[:len(field)-2]
		if last := units[len(units)-1]; last >= 0xd800 && last < 0xdc00 { // the first half of a pair
			units = units[:len(units)-1]
		}
		units = append(units, '…')
	}
	copy(field, units)
}
