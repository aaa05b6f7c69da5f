package shell

import (
	"strings"
	"unicode/utf16"
)

// putText copies s into a zeroed UTF-16 buffer, leaving a terminating NUL. Text that is too long is cut at a
// character boundary and ends with "…".
func putText(field []uint16, s string) {
	units := utf16.Encode([]rune(strings.ReplaceAll(s, "\x00", " ")))
	if len(units) >= len(field) {
		units = units[:len(field)-2]
		if last := units[len(units)-1]; last >= 0xd800 && last < 0xdc00 { // do not split a surrogate pair
			units = units[:len(units)-1]
		}
		units = append(units, '…')
	}
	copy(field, units)
}
