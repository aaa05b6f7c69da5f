// Package slack converts Slack's mrkdwn, blocks and attachments to Tertulia's message markup. It does no I/O
// and applies no length limit.
package slack

import (
	"cmp"
	_ "embed"
	"regexp"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"tertulia/chat/emoji/catalog"
)

// Names maps the ids of people, channels and groups to their names. It may be nil.
type Names map[string]string

var (
	// unescape reverses Slack's three escapes. Other HTML entities must stay, because "&copy=2" can be part
	// of a URL.
	unescape = strings.NewReplacer("&amp;", "&", "&lt;", "<", "&gt;", ">").Replace

	// literal matches the parts in which emphasis does not apply: code, <references> and URLs.
	literal = regexp.MustCompile("(?s)```.+?```|`[^`\n]+`|" + `<[^<>\n]+>|https?://[^\s<>]*[^\s<>*_~]`)

	// reference matches <target> and <target|label>.
	reference = regexp.MustCompile(`<(` +
		`[@#!][^<>|\n]+` + // a person, a channel or a command such as !here
		`|(?:[a-zA-Z][a-zA-Z0-9+.-]*://|mailto:|tel:)[^<>|\s]+` + // a URL
		`|\|` + // no target
		`)(?:\|?([^<>\n]*))>`)

	// emojiCodes matches one or more adjacent codes, such as :wave::skin-tone-2:.
	emojiCodes = regexp.MustCompile(`(?::[a-z0-9_+-]+:)+`)

	emphasis = map[byte]string{'*': "**", '_': "*", '~': "~~"} // Slack's delimiter → Tertulia's
)

// Text converts mrkdwn to Tertulia's markup.
func (n Names) Text(mrkdwn string) string { return n.plain(Emphasis(mrkdwn)) }

// Emphasis converts *bold*, _italic_ and ~struck~ to Tertulia's delimiters, and changes nothing else.
func Emphasis(mrkdwn string) string {
	if !strings.ContainsAny(mrkdwn, "*_~") {
		return mrkdwn
	}
	isDelimiter := findDelimiters(mrkdwn)
	var b strings.Builder
	for i := range len(mrkdwn) {
		if isDelimiter[i] {
			b.WriteString(emphasis[mrkdwn[i]])
		} else {
			b.WriteByte(mrkdwn[i])
		}
	}
	return b.String()
}

// plain resolves the references, emoji codes and escapes in text. It does not convert emphasis.
func (n Names) plain(text string) string {
	text = replaceOutside(literal, text, withEmoji)
	text = reference.ReplaceAllStringFunc(text, n.resolve)
	return unescape(text)
}

// replaceOutside applies change to the parts of text that skip does not match.
func replaceOutside(skip *regexp.Regexp, text string, change func(string) string) string {
	var b strings.Builder
	done := 0
	for _, match := range skip.FindAllStringIndex(text, -1) {
		from, to := match[0], match[1]
		b.WriteString(change(text[done:from]))
		b.WriteString(text[from:to])
		done = to
	}
	return b.String() + change(text[done:])
}

// findDelimiters reports for each byte of text whether it is a matched emphasis delimiter. A pair must be on one
// line and enclose whole words. Doubled delimiters are skipped, because they are already valid in Tertulia's
// markup.
func findDelimiters(text string) []bool {
	isDelimiter := make([]bool, len(text))
	// Mask code and URLs with as many dots, which keeps all offsets.
	text = literal.ReplaceAllStringFunc(text, func(s string) string { return strings.Repeat(".", len(s)) })
	open := map[rune]int{} // offset of the unclosed delimiter of each kind
	for i, r := range text {
		if r == '\n' {
			clear(open)
		}
		if !strings.ContainsRune("*_~", r) {
			continue
		}
		before, after := around(text, i, i+1)
		if before == r || after == r {
			continue
		}
		from, isOpen := open[r]
		canClose := !unicode.IsSpace(before) && !inWord(after)
		canOpen := !inWord(before) && before != '/' && !unicode.IsSpace(after)
		switch {
		case isOpen && canClose:
			isDelimiter[from] = true
			isDelimiter[i] = true
			delete(open, r)
		case canOpen:
			open[r] = i
		}
	}
	return isDelimiter
}

// around returns the characters before and after text[from:to], using a space at either end of text.
func around(text string, from, to int) (before, after rune) {
	before, _ = utf8.DecodeLastRuneInString(cmp.Or(text[:from], " "))
	after, _ = utf8.DecodeRuneInString(cmp.Or(text[to:], " "))
	return before, after
}

func inWord(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

// SplitWords reports for each part of a text whether it begins or ends inside a word. Emphasis delimiters
// there would keep a search from finding the word. Scripts without spaces are exempt.
func SplitWords(parts []string) []bool {
	text := strings.Join(parts, "")
	insideWord := func(offset int) bool {
		before, after := around(text, offset, offset)
		return inSpacedWord(before) && inSpacedWord(after)
	}
	splits := make([]bool, len(parts))
	at := 0
	for i, part := range parts {
		splits[i] = insideWord(at) || insideWord(at+len(part))
		at += len(part)
	}
	return splits
}

// unspacedScripts lists the scripts that have no spaces between words.
var unspacedScripts = []*unicode.RangeTable{
	unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar,
}

// inSpacedWord reports whether r can be part of a word in a script that separates words with spaces.
func inSpacedWord(r rune) bool {
	isAccent := unicode.IsMark(r) && !unicode.Is(unicode.Variation_Selector, r)
	return (inWord(r) || isAccent) && !unicode.In(r, unspacedScripts...)
}

// resolve converts a reference such as <@U123>, <!here> or <https://example.org|label> to display text.
func (n Names) resolve(ref string) string {
	target, label, _ := strings.Cut(ref[1:len(ref)-1], "|")
	label = withEmoji(label)
	if target == "" {
		return label
	}
	kind, rest, _ := strings.Cut(target, "^")
	sign := target[:1]
	switch {
	case sign == "@" || sign == "#":
		return n.mention(sign, target[1:], label)
	case kind == "!subteam":
		return n.mention("@", rest, label)
	case kind == "!date":
		seconds, _, _ := strings.Cut(rest, "^")
		return cmp.Or(label, date(seconds))
	case kind == "!here" || kind == "!channel" || kind == "!everyone":
		return "@" + kind[1:]
	case sign == "!":
		return cmp.Or(label, ref)
	}
	return link(label, target)
}

// mention returns sign, which is "@" or "#", followed by the name for id. It falls back to the label, and then to id.
func (n Names) mention(sign, id, label string) string {
	return sign + cmp.Or(n[id], strings.TrimPrefix(label, sign), id)
}

// link returns the label followed by the URL, so that the URL is never hidden. Redundant parts are dropped.
func link(label, address string) string {
	scheme, bare, _ := strings.Cut(address, ":")
	switch {
	case label == bare && (scheme == "mailto" || scheme == "tel"):
		return label
	case label == address || "//"+label == bare:
		return address
	}
	return strings.TrimSpace(label + " " + address)
}

// slackOnlyCodes lists the Slack emoji codes that the catalog lacks or maps differently, one "code emoji" pair per
// line. They are the short names from the package emoji-datasource 16.0.0, plus Slack's own simple_smile.
//
//go:embed emoji.txt
var slackOnlyCodes string

var emojiByCode = sync.OnceValue(func() map[string]string {
	all := map[string]string{}
	for _, group := range catalog.Groups() {
		for _, e := range group {
			for _, code := range e.Codes {
				all[code] = e.Text
			}
		}
	}
	for line := range strings.Lines(slackOnlyCodes) {
		code, emoji, _ := strings.Cut(strings.TrimSpace(line), " ")
		all[code] = emoji
	}
	return all
})

// withEmoji replaces known emoji codes such as :fire:, unless they are part of a word.
func withEmoji(text string) string {
	var b strings.Builder
	done := 0
	for _, match := range emojiCodes.FindAllStringIndex(text, -1) {
		from, to := match[0], match[1]
		if before, after := around(text, from, to); inWord(before) || inWord(after) {
			continue
		}
		b.WriteString(text[done:from])
		for code := range strings.SplitSeq(text[from+1:to-1], "::") {
			b.WriteString(cmp.Or(emojiByCode()[code], ":"+code+":"))
		}
		done = to
	}
	return b.String() + text[done:]
}

var (
	markdownCode = regexp.MustCompile("(?s)```.+?```|`[^`\n]+`")
	markdownLink = regexp.MustCompile(`!?\[([^\[\]\n]*)\]\(([^\s()]+)\)`)
	heading      = regexp.MustCompile(`(?m)^#{1,6} +(.+)$`)
)

// markdown converts Markdown to Tertulia's markup. Links become "label URL", and headings become bold.
func markdown(text string) string {
	return replaceOutside(markdownCode, text, func(s string) string {
		s = markdownLink.ReplaceAllString(s, "$1 $2")
		return heading.ReplaceAllString(s, "**$1**")
	})
}
