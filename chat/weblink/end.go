package weblink

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// sentenceMarks are the ASCII characters that belong to the sentence or its formatting when they end an address.
const sentenceMarks = ".,;:!?'*~"

// linkEnd returns the length of the address that s begins with, without the punctuation of the sentence around it.
// The host begins at byte host of s.
func linkEnd(s string, host int) int {
	s = s[:host+scan(s[host:])]
	for s != "" && len(s) <= maxLinkBytes {
		last, size := utf8.DecodeLastRuneInString(s)
		if !followsLink(s[:len(s)-size], last) {
			break
		}
		s = s[:len(s)-size]
	}
	return len(s)
}

// scan returns the offset of the first character that cannot be part of the address that s begins with.
// Beyond ASCII, a host ends at anything but letters and digits, while a path can have most characters.
func scan(s string) int {
	inPath, quotes := false, 0
	for i, r := range s {
		switch {
		case r < utf8.RuneSelf:
			if notInLink(r) {
				return i
			}
			inPath = inPath || strings.ContainsRune("/?#", r)
		case unicode.IsLetter(r) || unicode.IsDigit(r):
		case !inPath || endsPath(r):
			return i
		case closesQuote(r):
			if quotes == 0 { // the quote was not opened within the address
				return i
			}
			quotes--
		case unicode.Is(unicode.Pi, r):
			quotes++
		}
	}
	return len(s)
}

// notInLink reports whether an ASCII character must be escaped in an address.
func notInLink(r rune) bool {
	return r <= ' ' || r == 0x7f || strings.ContainsRune("\"<>\\^`{|}", r)
}

// endsPath reports whether a character beyond ASCII ends an address: a space, an invisible character, a bracket, or
// punctuation that no space follows. The joiners are invisible, but Persian and Indic words are spelled with them.
func endsPath(r rune) bool {
	separates := unicode.In(r, unicode.Z, unicode.Cc, unicode.Cf, unicode.Ps, unicode.Pe)
	if separates && !unicode.Is(unicode.Join_Control, r) {
		return true
	}
	return strings.ContainsRune("…。｡、､，．！？：；＜＞｜\ufffd", r)
}

// closesQuote reports whether r is a closing quotation mark other than the apostrophe.
func closesQuote(r rune) bool { return r != '’' && unicode.Is(unicode.Pf, r) }

// followsLink reports whether r, the last character after link, more likely belongs to the sentence.
func followsLink(link string, r rune) bool {
	switch {
	case r == ')':
		return strings.Count(link, ")") >= strings.Count(link, "(")
	case r == ']':
		return strings.Count(link, "]") >= strings.Count(link, "[")
	case r < utf8.RuneSelf:
		return strings.ContainsRune(sentenceMarks, r)
	case unicode.Is(unicode.Join_Control, r): // part of an emoji, unless it follows a combining mark
		before, _ := utf8.DecodeLastRuneInString(link)
		return !unicode.IsMark(before) || unicode.Is(unicode.Variation_Selector, before)
	}
	return unicode.In(r, unicode.P, unicode.S, unicode.Variation_Selector) && !closesQuote(r)
}

// withoutItalics strips a trailing "__" from link if it closes italics opened in before. Other underscores
// are part of the address, as in video IDs.
func withoutItalics(before, link string) string {
	bare, closes := strings.CutSuffix(link, "__")
	if !closes {
		return link
	}
	before = before[max(len(before)-maxLinkBytes, 0):] // avoid quadratic time on a text with many links
	if strings.Count(before[strings.LastIndexByte(before, '\n')+1:], "__")%2 == 0 {
		return link
	}
	return strings.TrimRight(bare, sentenceMarks)
}
