// Package charsettest encodes text in various encodings and line endings, for tests.
package charsettest

import (
	"encoding/binary"
	"strings"
	"unicode/utf16"
)

// Mark is the byte order mark.
const Mark = "\ufeff"

// LE returns text as UTF-16, low byte first.
func LE(text string) string { return encodeUTF16(binary.LittleEndian, text) }

// BE returns text as UTF-16, high byte first.
func BE(text string) string { return encodeUTF16(binary.BigEndian, text) }

func encodeUTF16(order binary.AppendByteOrder, text string) string {
	var b []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		b = order.AppendUint16(b, unit)
	}
	return string(b)
}

// Spellings returns text in every combination of supported encoding and line ending.
func Spellings(text string) (all []string) {
	for _, end := range []string{"\n", "\r\n", "\r"} {
		s := strings.ReplaceAll(text, "\n", end)
		all = append(all, s, Mark+s, LE(Mark+s), BE(Mark+s), LE(s), BE(s))
	}
	return all
}
