package fold

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// What readers of each script take for the same.

const (
	tatweel     = '\u0640' // stretches an Arabic word
	nukta       = '\u093c' // a dot that Hindi is written with or without
	keycap      = '\u20e3' // makes an emoji of a digit
	information = '\u2139' // an emoji that Unicode counts as a letter
	voiced      = '\u3099' // か becomes が
	semiVoiced  = '\u309a' // は becomes ぱ
)

// variants are small letters that Unicode does not take apart, and what people type for them.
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
	'\u05da': "\u05db", '\u05dd': "\u05de", '\u05df': "\u05e0", '\u05e3': "\u05e4", '\u05e5': "\u05e6", // Hebrew letters at the end of a word
	'\u0901': "\u0902", // the two nasal signs of Devanagari
}

// optionalMarks are the scripts whose marks people leave out: accents, and the vowels of Arabic, Hebrew and their kin.
var optionalMarks = []*unicode.RangeTable{
	unicode.Inherited, unicode.Common, unicode.Cyrillic, unicode.Arabic, unicode.Hebrew, unicode.Syriac, unicode.Samaritan, unicode.Mandaic,
}

// markMatters reports whether a mark on a small letter makes another word. So do the vowels and tones of India and
// South East Asia, the voicing of kana, and the marks of the Cyrillic letters й, ў, ї, ѓ and ќ.
func markMatters(base, mark rune) bool {
	switch mark {
	case '\u0306':
		return base == 'и' || base == 'у'
	case '\u0308':
		return base == 'і'
	case '\u0301':
		return base == 'г' || base == 'к'
	case voiced, semiVoiced:
		return true
	}
	return mark != nukta && !unicode.In(mark, optionalMarks...)
}

// isInvisible reports whether r neither shows nor parts words, as a soft hyphen or a joiner.
func isInvisible(r rune) bool {
	return r >= utf8.RuneSelf && (r == tatweel || unicode.In(r, unicode.Cf, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point))
}

// inWord reports whether r is a part of a word. Han has radicals, which texts from a PDF have in the place of characters.
func inWord(r rune) bool {
	return unicode.IsLetter(r) && r != information || unicode.IsNumber(r) ||
		r >= utf8.RuneSelf && (unicode.IsMark(r) && r != keycap || unicode.Is(unicode.Han, r))
}

// isFoldable reports whether r is taken apart and put together again. Lone Korean letters are not: ㅋㅠ is no syllable.
func isFoldable(r rune) bool { return inWord(r) && !unicode.Is(loneJamo, r) }

var (
	loneJamo     = &unicode.RangeTable{R16: []unicode.Range16{{0x3131, 0x318e, 1}, {0xffa0, 0xffdc, 1}}}
	syllableEnds = &unicode.RangeTable{R16: []unicode.Range16{{0x1161, 0x11ff, 1}}} // the vowels and last consonants of Korean
)

// unspaced are the scripts that do not put a space between all words. Korean joins particles and compounds.
var unspaced = []*unicode.RangeTable{
	unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar, unicode.Tibetan,
	unicode.Bopomofo, unicode.Yi, unicode.Tai_Le, unicode.New_Tai_Lue, unicode.Tai_Tham, unicode.Tai_Viet, unicode.Javanese, unicode.Balinese,
}

// isUnspaced reports whether a word may begin at r without a gap before it.
func isUnspaced(r rune) bool {
	const first = '\u0e00' // Thai
	return r >= first && (unicode.In(r, unspaced...) || r == voiced || r == semiVoiced || strings.ContainsRune("ー〆〱〲〳〴〵〼", r))
}
