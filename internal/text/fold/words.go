package fold

import (
	"strings"
	"unicode/utf8"
)

// cut returns the folded words of text, each after one space. A row of characters of unspaced scripts is one word.
// If sources is not nil, it gets the origin in text of each byte.
func cut(text string, sources *[]Span) string {
	words := make([]byte, 0, len(text)+1)
	if sources == nil {
		words, text = cutASCII(words, text)
	}
	var within, wasUnspaced bool
	for r, from := range folded(text) {
		if !inWord(r) {
			within = false
			continue
		}
		now := isUnspaced(r)
		if !within || now != wasUnspaced {
			words = append(words, ' ')
		}
		words, within, wasUnspaced = utf8.AppendRune(words, r), true, now
		for sources != nil && len(*sources) < len(words) {
			*sources = append(*sources, from)
		}
	}
	return string(words)
}

// cutASCII is a quick cut of the words before the first one that may have another character. It returns the rest of text.
func cutASCII(words []byte, text string) (_ []byte, rest string) {
	begin, before := 0, len(words) // of the present word
	for i := range len(text) {
		switch b := text[i]; {
		case b >= utf8.RuneSelf:
			return words[:before], text[begin:]
		case '0' <= b && b <= '9', 'a' <= b && b <= 'z', 'A' <= b && b <= 'Z':
			if i == begin {
				words = append(words, ' ')
			}
			words = append(words, b|0x20) // digits have this bit of the small letters
		default:
			begin, before = i+1, len(words)
		}
	}
	return words, ""
}

// Words returns the folded words of a text. A row of characters of an unspaced script, such as Chinese, is one word.
func Words(text string) []string { return strings.Fields(cut(text, nil)) }

// Finds reports whether part, one of Words, finds word: it begins the word, or is anywhere in a word of an unspaced script.
func Finds(part, word string) bool {
	return strings.HasPrefix(word, part) || beginsUnspaced(part) && strings.Contains(word, part)
}

func beginsUnspaced(word string) bool {
	r, _ := utf8.DecodeRuneInString(word)
	return isUnspaced(r)
}

// Tokens returns what an index keeps of a text, in order. A word is one token. In an unspaced script, each character
// makes a token with the next one, and the last character stands alone. So two frequent characters are looked up
// at once, and no row of tokens leads across a gap.
func Tokens(text string) []string { return tokensOf(Words(text)) }

func tokensOf(words []string) []string {
	tokens := make([]string, 0, len(words))
	for _, word := range words {
		if !beginsUnspaced(word) {
			tokens = append(tokens, word)
			continue
		}
		for at, r := range word {
			next := at + utf8.RuneLen(r)
			_, size := utf8.DecodeRuneInString(word[next:])
			tokens = append(tokens, word[at:next+size])
		}
	}
	return tokens
}
