package fold

import (
	"strings"
	"unicode/utf8"
)

// cut returns the folded words of text, each preceded by one space. A sequence of characters in a script
// without spaces is one word. If sources is not nil, it receives the source range in text of each output
// byte.
func cut(text string, sources *[]Span) string {
	words := make([]byte, 0, len(text)+1)
	if sources == nil {
		words, text = cutASCII(words, text)
	}
	var wasInWord, wasUnspaced bool // of the previous rune
	for r, source := range folded(text) {
		if !inWord(r) {
			wasInWord = false
			continue
		}
		unspaced := isUnspaced(r)
		beginsWord := !wasInWord || unspaced != wasUnspaced
		if beginsWord {
			words = append(words, ' ')
		}
		words = utf8.AppendRune(words, r)
		wasInWord = true
		wasUnspaced = unspaced
		for sources != nil && len(*sources) < len(words) {
			*sources = append(*sources, source)
		}
	}
	return string(words)
}

// cutASCII is the fast path of cut. It appends the leading ASCII-only words of text to words, and returns the
// unprocessed rest.
func cutASCII(words []byte, text string) (_ []byte, rest string) {
	startInText := 0           // offset of the current word in text
	startInWords := len(words) // offset of the current word in words
	for i := range len(text) {
		switch b := text[i]; {
		case b >= utf8.RuneSelf: // leave the whole current word to the slow path
			return words[:startInWords], text[startInText:]
		case '0' <= b && b <= '9', 'a' <= b && b <= 'z', 'A' <= b && b <= 'Z':
			if i == startInText {
				words = append(words, ' ')
			}
			words = append(words, b|0x20) // lowercase; digits already have this bit
		default:
			startInText = i + 1
			startInWords = len(words)
		}
	}
	return words, ""
}

// Words returns the folded words of text. A sequence of characters in a script without spaces, such as
// Chinese, is one word.
func Words(text string) []string { return strings.Fields(cut(text, nil)) }

// Finds reports whether the folded query word part matches word: as a prefix or, in a script without spaces,
// as any substring.
func Finds(part, word string) bool {
	if beginsUnspaced(part) {
		return strings.Contains(word, part)
	}
	return strings.HasPrefix(word, part)
}

// beginsUnspaced reports whether word begins with a character of a script without spaces.
func beginsUnspaced(word string) bool {
	r, _ := utf8.DecodeRuneInString(word)
	return isUnspaced(r)
}

// Tokens returns the index tokens of text, in order. Each word is one token, except in scripts without
// spaces, which produce overlapping bigrams followed by the last character alone. Bigrams allow two frequent
// characters to be looked up together, and the single character prevents matches across a word boundary.
func Tokens(text string) []string { return tokensOf(Words(text)) }

// JoinedTokens returns the Tokens of text, separated by spaces.
func JoinedTokens(text string) string {
	words := cut(text, nil)
	isASCII := utf8.RuneCountInString(words) == len(words)
	if !isASCII && strings.ContainsFunc(words, isUnspaced) {
		return strings.Join(tokensOf(strings.Fields(words)), " ")
	}
	return strings.TrimPrefix(words, " ")
}

// tokensOf splits folded words as [Tokens] describes.
func tokensOf(words []string) []string {
	tokens := make([]string, 0, len(words))
	for _, word := range words {
		if !beginsUnspaced(word) {
			tokens = append(tokens, word)
			continue
		}
		for at, r := range word {
			next := at + utf8.RuneLen(r)
			_, size := utf8.DecodeRuneInString(word[next:]) // 0 after the last character
			tokens = append(tokens, word[at:next+size])
		}
	}
	return tokens
}
