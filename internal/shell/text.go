package shell

import (
	"strings"
	"unicode/utf16"
)

// putText copies s into a zeroed UTF-16 buffer, leaving a terminating NUL. Text that is too long is cut at a
// character boundary and ends with "…".
func putText(field []uint16, s string) {
	s = strings.ReplaceAll(s, "\x00", " ")
	units := utf16.Encode([]rune(s))
	if len(units) >= len(field) {
		units = units[:len(field)-2] // leave room for the ellipsis and the NUL
		last := units[len(units)-1]
		splitsSurrogatePair := last >= 0xd800 && last < 0xdc00
		if splitsSurrogatePair {
			units = units[:len(units)-1]
		}
		units = append(units, '…')
	}
	copy(field, units)
}
