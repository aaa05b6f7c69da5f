package rolltext

import (
	"bytes"
	"io"
	"regexp"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"

	"tertulia/chat"
	"tertulia/internal/text/charset"
)

// TextOf returns the table in a file as text for [Read]. The file is an .xlsx workbook, or text in UTF-8, UTF-16 or
// Windows-1252, in which Excel saves Western European names by default.
func TextOf(file io.Reader) (string, error) {
	raw, err := io.ReadAll(io.LimitReader(file, MaxBytes+1))
	switch {
	case err != nil:
		return "", err
	case len(raw) > MaxBytes:
		return "", chat.Errorf(chat.CodeInvalid, "A voter roll file can be at most %d bytes.", MaxBytes).
			WithHint("Copy the names into a new workbook, or paste the cells.")
	case bytes.HasPrefix(raw, []byte(zipSignature)):
		return textOfWorkbook(raw)
	case bytes.HasPrefix(raw, []byte(oldWorkbookSignature)):
		return "", errUnreadableWorkbook
	}
	text, err := charset.Decode(raw)
	if err != nil && isWindows1252(raw) {
		return charmap.Windows1252.NewDecoder().String(string(raw))
	}
	return text, err
}

// The first bytes of an .xlsx or .ods file, and of an .xls file or an encrypted workbook.
const (
	zipSignature         = "PK\x03\x04"
	oldWorkbookSignature = "\xd0\xcf\x11\xe0"
)

// typography matches those characters of Windows-1252, mostly punctuation, whose bytes are accented letters in Mac
// Roman. It matches them only in positions where an accented letter is unlikely.
var typography = regexp.MustCompile(`’\p{Lu}|’s\b|(^|\PL)[‘“”’€…]|[”€…](\PL|$)| [–—] |(^|\PL)[ŠŽŒ]\p{Ll}`)

// isWindows1252 reports whether raw looks like Windows-1252, and not like damaged UTF-8, Mac Roman or another
// alphabet.
func isWindows1252(raw []byte) bool {
	const maxRun = 3 // Cyrillic and Greek names have longer runs of bytes outside of ASCII
	run := 0         // consecutive bytes outside of ASCII
	hasAccents := false
	for i, b := range raw {
		run++
		if b < utf8.RuneSelf {
			run = 0
		}
		_, size := utf8.DecodeRune(raw[i:])
		isUTF8 := size > 1
		if isUTF8 || b == 0 || run > maxRun {
			return false
		}
		hasAccents = hasAccents || b >= 0xe0
	}
	text, _ := charmap.Windows1252.NewDecoder().Bytes(raw) // every byte has a character
	for _, r := range string(typography.ReplaceAll(text, nil)) {
		isLatin1 := r >= 0xa0 && r <= 0xff
		if r < utf8.RuneSelf || isLatin1 || r == '‰' {
			continue
		}
		isExtraLetter := r == 'š' || r == 'ž' || r == 'œ'
		if !isExtraLetter || !hasAccents {
			return false
		}
	}
	return true
}
