package fold

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// This file defines which characters are treated as equivalent in each script.

const (
	tatweel     = '\u0640' // stretches an Arabic word
	nukta       = '\u093c' // a dot that is optional in Hindi
	keycap      = '\u20e3' // turns a digit into an emoji
	information = '\u2139' // an emoji that Unicode counts as a letter
	voiced      = '\u3099' // か becomes が
	semiVoiced  = '\u309a' // は becomes ぱ
)

// variants maps lowercase letters that have no Unicode decomposition to what people type instead.
var variants = map[rune]string{
	'æ': "ae", 'œ': "oe", 'þ': "th", 'ð': "d", 'ı': "i", 'ȷ': "j", 'ŋ': "n", 'ə': "e", 'ǝ': "e",
	'ł': "l", 'ø': "o", 'đ': "d", 'ħ': "h", 'ŧ': "t", 'ƀ': "b", 'ǥ': "g", 'ɨ': "i", 'ʉ': "u", 'ƶ': "z", // strokes
	'ⱥ': "a", 'ȼ': "c", 'ɇ': "e", 'ɉ': "j", 'ƚ': "l", 'ɍ': "r", 'ⱦ': "t", 'ɏ': "y",
	'ɓ': "b", 'ɗ': "d", 'ɖ': "d", 'ƒ': "f", 'ƙ': "k", 'ɲ': "n", 'ƴ': "y", // hooks
	'\u02b9': "'", '\u02bb': "'", '\u02bc': "'", '\u02be': "'", '\u02bf': "'", // apostrophes that count as letters

	'\u0671': "\u0627",                     // alef wasla
	'\u0649': "\u064a", '\u06cc': "\u064a", // alef maksura and the Persian yeh
	'\u06a9': "\u0643",                     // the Persian kaf
	'\u0629': "\u0647", '\u06d5': "\u0647", // ta marbuta, and the Persian heh under a hamza
	// Hebrew letters at the end of a word
	'\u05da': "\u05db", '\u05dd': "\u05de", '\u05df': "\u05e0", '\u05e3': "\u05e4", '\u05e5': "\u05e6",
	'\u0901': "\u0902", // the two nasal signs of Devanagari
}

// optionalMarks lists the scripts whose combining marks people often omit: accents, and the vowels of Arabic,
// Hebrew and related scripts.
var optionalMarks = []*unicode.RangeTable{
	unicode.Inherited, unicode.Common, unicode.Cyrillic,
	unicode.Arabic, unicode.Hebrew, unicode.Syriac, unicode.Samaritan, unicode.Mandaic,
}

// markMatters reports whether a combining mark on the lowercase letter base distinguishes words and must be
// kept. That applies to the vowels and tones of Indic and South East Asian scripts, the voicing of kana, and
// the Cyrillic letters й, ў, ї, ѓ and ќ.
func markMatters(base, mark rune) bool {
	switch mark {
	case '\u0306': // breve
		return base == 'и' || base == 'у'
	case '\u0308': // diaeresis
		return base == 'і'
	case '\u0301': // acute accent
		return base == 'г' || base == 'к'
	case voiced, semiVoiced:
		return true
	}
	return mark != nukta && !unicode.In(mark, optionalMarks...)
}

// isInvisible reports whether r is ignored without separating words, like a soft hyphen or a joiner.
func isInvisible(r rune) bool {
	if r < utf8.RuneSelf {
		return false
	}
	if r == tatweel {
		return true
	}
	return unicode.In(r, unicode.Cf, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point)
}

// inWord reports whether r can be part of a word. This includes Han radicals, which text copied from PDFs
// often has instead of the real characters.
func inWord(r rune) bool {
	switch {
	case unicode.IsLetter(r):
		return r != information
	case unicode.IsNumber(r):
		return true
	case r < utf8.RuneSelf: // fast path for spaces and punctuation
		return false
	case unicode.IsMark(r):
		return r != keycap
	}
	return unicode.Is(unicode.Han, r)
}

// isFoldable reports whether r goes through Unicode decomposition and recomposition. Standalone Korean
// letters do not, because ㅋㅠ must not become a syllable.
func isFoldable(r rune) bool { return inWord(r) && !unicode.Is(loneJamo, r) }

var (
	// loneJamo has the standalone Korean letters, in full and half width.
	loneJamo = &unicode.RangeTable{R16: []unicode.Range16{{0x3131, 0x318e, 1}, {0xffa0, 0xffdc, 1}}}

	// syllableEnds has the letters that combine with the one before them: Korean vowels and final consonants, and two vowel
	// signs of Kirat Rai.
	syllableEnds = &unicode.RangeTable{
		R16: []unicode.Range16{{0x1161, 0x11ff, 1}},
		R32: []unicode.Range32{{0x16d67, 0x16d68, 1}},
	}
)

// unspacedScripts lists the scripts that do not separate all words with spaces. Korean is included because it joins
// particles and compounds.
var unspacedScripts = []*unicode.RangeTable{
	unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul,
	unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar, unicode.Tibetan, unicode.Bopomofo, unicode.Yi,
	unicode.Tai_Le, unicode.New_Tai_Lue, unicode.Tai_Tham, unicode.Tai_Viet, unicode.Javanese, unicode.Balinese,
}

// isUnspaced reports whether r belongs to a script in which words need not be separated by spaces.
func isUnspaced(r rune) bool {
	const first = '\u0e00' // start of Thai, the lowest such script
	if r < first {
		return false
	}
	if unicode.In(r, unspacedScripts...) {
		return true
	}
	// Unicode assigns these Japanese signs to no script, because several scripts share them.
	return r == voiced || r == semiVoiced || strings.ContainsRune("ー〆〱〲〳〴〵〼", r)
}
