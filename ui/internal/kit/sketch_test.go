package kit

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/chat/emoji"
	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/text/markup"
	"tertulia/ui/internal/typeset"
)

// seen is a text as it stands on one line, from left to right.
func seen(text string) string {
	lines, _ := typeset.NewRuler(TextSizeBody).Flow(markup.Parse(text), 10_000)
	var b strings.Builder
	for _, r := range lines[0].Runs {
		letters := []rune(r.Text)
		if r.Level.Right() && !emoji.Is(letters[0]) {
			slices.Reverse(letters)
		}
		b.WriteString(string(letters))
	}
	return b.String()
}

func TestBidirectionalTextIsInVisualOrder(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(NewTheme("system", "teal", locale.English))
	for in, want := range map[string]string{
		"left only (1, 2)":             "left only (1, 2)",
		"SHALOM, OLAM!":                "!MALO ,MOLAHS",
		"hello SHALOM, OLAM and back":  "hello MALO ,MOLAHS and back",
		"hello SHALOM!":                "hello MOLAHS!",
		"SHALOM hello!":                "!hello MOLAHS",
		"AB (CD) ef":                   "ef )DC( BA",
		"ab (CD) ef":                   "ab (DC) ef",
		"AB (cd)":                      ")cd( BA",
		"AB 12:30 CD":                  "DC 12:30 BA",
		"AB 3,500 cd":                  "cd 3,500 BA",
		"ab CD 12 ef":                  "ab 12 DC ef",
		"AB 50% CD":                    "DC 50% BA",
		"AB see https://a.de/b?c=d CD": "DC see https://a.de/b?c=d BA",
		"AB `x := (1)` CD":             "DC x := (1) BA",
		"AB **CD** EF":                 "FE DC BA",
		"AB 👍🏽👎 CD":                    "DC 👎👍🏽 BA",
		"AB-12":                        "12-BA",
		"- AB cd":                      "cd BA-",
	} {
		if got := seen(fakenode.Hebrew(in)); got != fakenode.Hebrew(want) {
			t.Errorf("%s:\n got %q\nwant %q", in, got, fakenode.Hebrew(want))
		}
	}
}
