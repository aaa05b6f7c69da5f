package kit

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/typeset"
)

func TestControlCharactersAreEscapedAndUnreadableMessagesLabelled(t *testing.T) {
	for in, want := range map[string]string{
		"plain":          "plain",
		"a\nb":           "a\nb",
		"a\x1b[31mb":     `a\u001b[31mb`,
		"evil\u202etxt":  `evil\u202etxt`,
		"line\u2028line": `line\u2028line`,
	} {
		if got := markup.Visible(in); got != want {
			t.Errorf("visible(%q) = %q, want %q", in, got, want)
		}
	}
	if got := markup.VisibleLine("Bob\nAlice"); got != "Bob Alice" {
		t.Errorf("a name of two lines is shown as %q", got)
	}
	if got := Initials("  émile"); got != "É" {
		t.Errorf("initials = %q, want É", got)
	}
	m := fakenode.Message(1, "Bob")
	m.Unreadable = true
	if got := rowview.RowOf(Lang(), &m).Note; got != phrase.Unreadable {
		t.Errorf("unreadable is shown as %q", got)
	}
	m.Unreadable, m.Kind = false, chat.KindUnknown
	if got := rowview.RowOf(Lang(), &m).Note; got != phrase.Unknown {
		t.Errorf("unknown is shown as %q", got)
	}
}

func TestWrapLosesNothingAndStaysWithinTheWidth(t *testing.T) {
	test.NewTempApp(t)
	for _, text := range []string{
		"", "one", "one two three four five six seven eight nine ten", "a\n\nb", "  indented text stays where it is put, more or less",
		strings.Repeat("x", 5000), strings.Repeat("é", 300) + " end", strings.Repeat("i", 3000), "日本語のとても長い文章" + strings.Repeat("字", 200),
	} {
		lines, widest := typeset.Wrap(text, 200, TextSizeBody)
		if widest > 200.5 {
			t.Errorf("widest line of %.20q is %.1f", text, widest)
		}
		squeeze := strings.NewReplacer(" ", "", "\n", "")
		if got, want := squeeze.Replace(strings.Join(lines, "")), squeeze.Replace(typeset.VisualOrder(text)); got != want {
			t.Errorf("wrap(%.20q) lost text", text)
		}
	}
}
