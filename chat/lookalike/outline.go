// Package lookalike detects names that are visually confusable.
package lookalike

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// lookalikes maps case-folded characters to the Latin ones they resemble. It is a subset of the Unicode
// confusables (UTS 39), for the scripts common in users' names.
var lookalikes = map[rune]string{
	'а': "a",
	'в': "b",
	'е': "e",
	'ё': "e",
	'з': "3",
	'к': "k",
	'м': "m",
	'н': "h",
	'о': "o",
	'р': "p",
	'с': "c",
	'т': "t",
	'у': "y",
	'х': "x",
	'ѕ': "s",
	'і': "l",
	'ї': "l",
	'ј': "j",
	'ԁ': "d",
	'һ': "h",
	'ԛ': "q",
	'ԝ': "w",
	'ь': "b",
	'α': "a",
	'β': "b",
	'γ': "y",
	'ε': "e",
	'ζ': "z",
	'η': "n",
	'ι': "l",
	'κ': "k",
	'μ': "u",
	'ν': "v",
	'ο': "o",
	'ρ': "p",
	'σ': "o",
	'ς': "c",
	'τ': "t",
	'υ': "u",
	'χ': "x",
	'ω': "w",
	'ա': "w",
	'օ': "o",
	'ս': "u",
	'հ': "h",
	'ց': "g",
	'զ': "q",
	'յ': "j",
	'ո': "n",
	'ı': "l",
	'ł': "l",
	'ø': "o",
	'đ': "d",
	'ħ': "h",
	'ŧ': "t",
	'ɑ': "a",
	'ɡ': "g",
	'ɩ': "l",
	'ʏ': "y",
	'ɴ': "n",
	'ᴀ': "a",
	'ʙ': "b",
	'ᴄ': "c",
	'ᴅ': "d",
	'ᴇ': "e",
	'ɢ': "g",
	'ʜ': "h",
	'ɪ': "l",
	'ᴊ': "j",
	'ᴋ': "k",
	'ʟ': "l",
	'ᴍ': "m",
	'ᴏ': "o",
	'ᴘ': "p",
	'ʀ': "r",
	'ꜱ': "s",
	'ᴛ': "t",
	'ᴜ': "u",
	'ᴠ': "v",
	'ᴡ': "w",
	'ᴢ': "z",
	'i': "l",
	'1': "l",
	'|': "l",
	'!': "l",
	'ǀ': "l",
	'׀': "l",
	'0': "o",
	'5': "s",
	'$': "s",
	'@': "a",
}

const fillers = "\u115f\u1160\u3164\uffa0" // invisible Hangul filler letters

var lookalikePairs = strings.NewReplacer("rn", "m", "vv", "w", "cl", "d")

// Outline returns a skeleton of name that is equal for confusable names. It ignores case, accents, spaces,
// punctuation and invisible characters, and maps similar-looking letters to the same letter.
func Outline(name string) string {
	var b strings.Builder
	for _, r := range norm.NFKD.String(name) {
		r = unicode.ToLower(unicode.ToUpper(r))
		if like, ok := lookalikes[r]; ok {
			b.WriteString(like)
			continue
		}
		isVisibleLetter := unicode.IsLetter(r) && !strings.ContainsRune(fillers, r)
		if isVisibleLetter || unicode.IsDigit(r) || unicode.Is(unicode.So, r) {
			b.WriteRune(r)
		}
	}
	return lookalikePairs.Replace(b.String())
}
