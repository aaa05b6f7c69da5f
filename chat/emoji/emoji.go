// Package emoji recognizes emoji and finds the boundaries of user-perceived characters.
package emoji

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// MaxBytes is the maximum length of one emoji. Family and flag sequences take about 30 bytes.
const MaxBytes = 64

// oldEmoji lists the emoji in the symbol blocks of the Basic Multilingual Plane, which the text font leaves
// to the emoji font. Newer emoji start at U+1F000.
const oldEmoji = "⌚⌛⌨⏏⏩⏪⏫⏬⏭⏮⏯⏰⏱⏲⏳⏸⏹⏺Ⓜ▪▫▶◀◻◼◽◾☀☁☂☃☄☎☑☔☕☘☝☠☢☣☦☪☮☯☸☹☺♀♂♈♉♊♋♌♍♎♏♐♑♒♓♟♠♣♥♦♨♻♾" +
	"♿⚒⚓⚔⚕⚖⚗⚙⚛⚜⚠⚡⚧⚪⚫⚰⚱⚽⚾⛄⛅⛈⛎⛏⛑⛓⛔⛩⛪⛰⛱⛲⛳⛴⛵⛷⛸⛹⛺⛽✂✅✈✉✊✋✌✍✏✒✔✖✝✡✨✳✴❄❇❌❎❓❔❕❗❣❤➕➖➗" +
	"➡➰➿⤴⤵⬅⬆⬇⬛⬜⭐⭕〰〽㊗㊙"

// Is reports whether an emoji can begin with r.
func Is(r rune) bool {
	if r >= 0x1f000 && r <= 0x1faff {
		return true
	}
	return r >= 0x2300 && r < 0x3300 && strings.ContainsRune(oldEmoji, r)
}

// IsMark reports whether r is a combining mark.
func IsMark(r rune) bool { return r >= 0x300 && unicode.In(r, unicode.Mn, unicode.Me) }

// These runes extend the emoji that precedes them.
func isSkin(r rune) bool     { return r >= 0x1f3fb && r <= 0x1f3ff }
func isFlagHalf(r rune) bool { return r >= 0x1f1e6 && r <= 0x1f1ff }
func isFlagTag(r rune) bool  { return r >= 0xe0020 && r <= 0xe007f }

// JoinsOn reports whether after continues the last user-perceived character of before, such as a letter with
// combining marks or an emoji sequence.
func JoinsOn(before, after string) bool {
	const joiner = '\u200d'
	next, _ := utf8.DecodeRuneInString(after)
	last, _ := utf8.DecodeLastRuneInString(before)
	if isFlagHalf(next) && isFlagHalf(last) {
		halves := 0
		for isFlagHalf(last) {
			before = before[:LastStart(before)]
			last, _ = utf8.DecodeLastRuneInString(before)
			halves++
		}
		return halves%2 == 1
	}
	if next == joiner || last == joiner {
		return true
	}
	setsSkinTone := isSkin(next) && Is(last)
	return setsSkinTone || IsMark(next) || isFlagTag(next)
}

// LastStart returns the byte offset of the last rune in s.
func LastStart(s string) int {
	_, n := utf8.DecodeLastRuneInString(s)
	return len(s) - n
}

// FirstEnd returns the length in bytes of the first user-perceived character in s.
func FirstEnd(s string) int {
	_, end := utf8.DecodeRuneInString(s)
	for end < len(s) && JoinsOn(s[:end], s[end:]) {
		_, n := utf8.DecodeRuneInString(s[end:])
		end += n
	}
	return end
}

// Few reports whether s is made of one to three emoji and nothing else: they are
// drawn large.
func Few(s string) bool {
	const (
		most      = 3
		mostBytes = 120
	)
	s = strings.ReplaceAll(s, " ", "")
	if s == "" || len(s) > mostBytes {
		return false
	}
	n := 0
	for ; s != ""; n++ {
		end := FirstEnd(s)
		if first, _ := utf8.DecodeRuneInString(s); !Is(first) && !strings.HasSuffix(s[:end], "\u20e3") { // keycap sequence
			return false
		}
		s = s[end:]
	}
	return n <= most
}

// IsOne reports whether s is one emoji and nothing else.
func IsOne(s string) bool {
	if s == "" || len(s) > MaxBytes {
		return false
	}
	return FirstEnd(s) == len(s) && Few(s)
}
