// Package fold normalizes text for searching, ignoring case, accents and similar differences, and splits it
// into words. Texts and queries use the same rules, so the index, in-memory filters and highlighting always
// agree. The package is independent of messages and of the database.
//
// Scripts without spaces are split into pairs of characters. That needs no dictionary, but a match may span two
// Chinese or Thai words.
package fold

import (
	"iter"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"
	"golang.org/x/text/width"
)

// Version identifies the folding rules and the Unicode tables that they use. An index built with another
// version is rebuilt. Increment the number whenever the output of Tokens changes.
const Version = "1 " + unicode.Version + " " + norm.Version + " " + cases.UnicodeVersion + " " + width.UnicodeVersion

// String returns text with its letters and digits folded. Spaces, punctuation and emoji are kept.
func String(text string) string {
	var b strings.Builder
	for r := range folded(text) {
		b.WriteRune(r)
	}
	return b.String()
}

// Span is a byte range in a text.
type Span struct{ From, To int }

// folded yields the runes of the folded text, each with its source range in text.
func folded(text string) iter.Seq2[rune, Span] {
	return func(yield func(rune, Span) bool) {
		for at := 0; at < len(text); {
			r, size := utf8.DecodeRuneInString(text[at:])
			end := at + size
			replacement := ""
			switch {
			case isInvisible(r): // dropped
			case isFoldable(r):
				end += lengthOfMarks(text[end:])
				replacement = foldCharacter(text[at:end])
			case r == utf8.RuneError || r < utf8.RuneSelf:
				replacement = text[at:end]
			default: // punctuation, symbols and standalone Korean letters
				replacement = width.Fold.String(text[at:end])
			}
			for _, out := range replacement {
				if !yield(out, Span{From: at, To: end}) {
					return
				}
			}
			at = end
		}
	}
}

// lengthOfMarks returns the length in bytes of the combining marks at the start of text.
func lengthOfMarks(text string) (length int) {
	for at, r := range text {
		if r < utf8.RuneSelf {
			break
		}
		if isInvisible(r) {
			continue
		}
		// Some characters become a mark only by decomposition, such as the half-width voicing sign of katakana.
		first := r
		if parts := norm.NFKD.PropertiesString(text[at:]).Decomposition(); parts != nil {
			first, _ = utf8.DecodeRune(parts)
		}
		combines := unicode.IsMark(first) || unicode.Is(syllableEnds, first)
		if !combines || !isFoldable(r) {
			break
		}
		length = at + utf8.RuneLen(r)
	}
	return length
}

var caseFolder = cases.Fold() // stateless, so safe to share

// foldCharacter folds one letter or digit with its combining marks.
func foldCharacter(character string) string {
	if len(character) == 1 { // fast path for ASCII
		return strings.ToLower(character)
	}
	var buffer [32]byte // avoids an allocation for all but the longest characters
	plain := string(appendWithoutOptionalMarks(buffer[:0], character))
	var b strings.Builder
	for _, r := range norm.NFC.String(caseFolder.String(plain)) {
		r = unicode.ToLower(r) // case folding maps Cherokee to upper case
		usual, isVariant := variants[r]
		switch {
		case isVariant:
			b.WriteString(usual)
		case unicode.IsDigit(r):
			b.WriteRune(asciiDigit(r))
		case !isInvisible(r): // norm inserts an invisible joiner into long runs of marks
			b.WriteRune(r)
		}
	}
	return b.String()
}

// appendWithoutOptionalMarks appends the decomposition of character to plain. It drops invisible runes and the marks
// that people often omit.
func appendWithoutOptionalMarks(plain []byte, character string) []byte {
	var base rune // the most recent rune that is no mark, in lower case
	for _, r := range norm.NFKD.String(character) {
		switch {
		case isInvisible(r):
			continue
		case !unicode.IsMark(r):
			base = unicode.ToLower(r)
		case !markMatters(base, r):
			continue
		}
		plain = utf8.AppendRune(plain, r)
	}
	return plain
}

// asciiDigit returns the ASCII digit with the same value as r. Unicode encodes digits in contiguous blocks
// from 0 to 9.
func asciiDigit(r rune) rune {
	zero := r
	for unicode.IsDigit(zero - 1) {
		zero--
	}
	return '0' + (r-zero)%10
}
