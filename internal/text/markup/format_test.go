package markup

import (
	"strings"
	"testing"
)

func TestFormatToggleAddsOrRemovesMarkupAroundSelection(t *testing.T) {
	for _, c := range []struct {
		format     Format
		text, want string // the selection is between ‹ and ›
	}{
		{FormatBold, "a ‹word ›here", "a **word** here"},
		{FormatBold, "a **‹word›** here", "a word here"},
		{FormatSpoiler, "the but‹l›er, sir", "the ||butler||, sir"},
		{FormatSpoiler, "‹ש›ָׁלוֹם עולם", "||שָׁלוֹם|| עולם"},
		{FormatBold, "||**‹so›**||", "||so||"},
		{FormatBold, "‹**a** and **b**›", "**a and b**"},
		{FormatItalic, "‹**a** and b›", "__**a** and b__"},
		{FormatItalic, "__‹so›__", "so"},
		{FormatStruck, "‹- one\n\n> two›", "- ~~one~~\n\n> ~~two~~"},
		{FormatCode, "**‹x›**", "**`x`**"},
		{FormatCode, "`‹x›`", "x"},
		{FormatCode, "‹a\nb›", "```\na\nb\n```"},
		{FormatCode, "‹```\na\nb\n```›", "a\nb"},
		{FormatQuote, "one\ntw‹o\nthr›ee", "one\n> two\n> three"},
		{FormatQuote, "> one‹›", "one"},
	} {
		from, to := strings.Index(c.text, "‹"), strings.Index(c.text, "›")-len("‹")
		text := strings.NewReplacer("‹", "", "›", "").Replace(c.text)
		from, to, with := c.format.Toggle(text, from, to)
		if got := text[:from] + with + text[to:]; got != c.want {
			t.Errorf("%q makes %q of %q, want %q", c.format, got, c.text, c.want)
		}
	}
}

func TestNamedLinkAcceptsOnlyValidWebAddress(t *testing.T) {
	for _, c := range [][3]string{
		{"the [new]\nplan", " example.org/x ", "[the (new) plan](https://example.org/x)"},
		{"", "http://example.org", "http://example.org"},
		{"a", "words", ""}, {"a", "", ""}, {"a", "ftp://example.org", ""}, {"a", "https://example.org/a)b", ""},
	} {
		if got, ok := NamedLink(c[0], c[1]); ok != (c[2] != "") || ok && got != c[2] {
			t.Errorf("%q becomes %q, %t", c, got, ok)
		}
	}
}
