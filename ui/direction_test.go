package ui

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"tertulia/chat/emoji"
)

// Capitals stand for Hebrew letters, as in Unicode's annex 9.
func hebrew(s string) string {
	return strings.Map(func(r rune) rune {
		if r >= 'A' && r <= 'Z' {
			return 'א' + r - 'A'
		}
		return r
	}, s)
}

// seen is a text as it stands on one line, from left to right.
func seen(text string) string {
	lines, _ := newRuler(textSizeBody).flow(passagesOf(text), 10_000)
	var b strings.Builder
	for _, r := range lines[0].runs {
		letters := []rune(r.text)
		if r.level.right() && !emoji.Is(letters[0]) {
			slices.Reverse(letters)
		}
		b.WriteString(string(letters))
	}
	return b.String()
}

func TestMixedTextStandsInOrder(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(newTheme("system", "teal", english))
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
		if got := seen(hebrew(in)); got != hebrew(want) {
			t.Errorf("%s:\n got %q\nwant %q", in, got, hebrew(want))
		}
	}
}

func TestASearchResultStandsInOrder(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(newTheme("system", "teal", english))
	m := message(1, "Bob")
	m.Text = hebrew("a SHALOM, (OLAM) b")
	cell := newPickCell()
	cell.item = hitItem(&m, hebrew("OLAM"), "Bob", start)
	got := ""
	for _, o := range cell.draw(fyne.NewSize(600, pickHeight)) {
		if words, ok := o.(*canvas.Text); ok && o.Position().Y > pickHeight/2 {
			got += words.Text + "|"
		}
	}
	if want := hebrew("|a |" + rightMark + ")|" + rightMark + "OLAM|" + rightMark + "SHALOM, (| b|"); got != want {
		t.Errorf("it is drawn as %q, want %q", got, want)
	}
}
