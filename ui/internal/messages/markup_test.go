package messages

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/testing/testenv"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// hostile are messages meant to freeze, to hang out of their row, or to deceive.
func hostile() map[string]string {
	words := strings.Repeat("word ", chat.MaxTextBytes/5)
	return map[string]string{
		"one word":        strings.Repeat("x", chat.MaxTextBytes),
		"one wide word":   strings.Repeat("W", chat.MaxTextBytes),
		"newlines":        strings.Repeat("\n", 10_000) + "end",
		"spaces":          strings.Repeat(" ", chat.MaxTextBytes-1) + "x",
		"words":           words,
		"right to left":   strings.Repeat("שלום עליכם מה שלומך ", 1500),
		"arabic":          strings.Repeat("السلام", 5000),
		"marks":           "Z" + strings.Repeat("\u0301\u0323\u0489", 10_000),
		"marks on each":   strings.Repeat("a\u0301\u0302\u0303\u0304\u0305\u0306\u0307", 4000),
		"no width":        strings.Repeat("\u200b\u2060\ufeff", 20_000),
		"joiners":         strings.Repeat("\u200d", 20_000),
		"emoji":           strings.Repeat("👩‍👩‍👧‍👦", 2500),
		"controls":        strings.Repeat("\x00\x1b\u0085", 15_000),
		"overrides":       strings.Repeat("\u202eabc\u2066", 8000),
		"backticks":       strings.Repeat("`", chat.MaxTextBytes),
		"open code":       "```" + words[:60_000],
		"many blocks":     strings.Repeat("```\nx\n```\n", 6000),
		"many codes":      strings.Repeat("`a`", 20_000),
		"schemes":         strings.Repeat("http://", 9000),
		"refused links":   strings.Repeat("http://a@b,", 5000),
		"links":           strings.Repeat("https://a.example/b ", 3000),
		"a long link":     "https://a.example/" + strings.Repeat("b", 60_000),
		"not UTF-8":       strings.Repeat("\xff\xfe", 30_000),
		"tabs":            strings.Repeat("\t", chat.MaxTextBytes),
		"carriage return": strings.Repeat("a\r", 30_000),
	}
}

func TestHostileTextNeitherFreezesNorOverflowsList(t *testing.T) {
	testenv.Slow(t)
	const (
		tooLong   = 3 * time.Second // on a busy machine; each takes a few hundredths
		maxPieces = 8000            // drawn objects
	)
	l, win := newListWindow(t)
	for name, text := range hostile() {
		m := fakenode.Message(0, strings.Repeat("N\u0301\u202e", 500))
		m.Text = text
		for _, width := range []float32{320, 900} {
			win.Resize(fyne.NewSize(width, 500))
			l.Clear(true)
			began := time.Now()
			l.SetRows(rowsOf([]chat.Message{m, fakenode.Message(1, "Bob")}), false, false)
			within(t, l, name+" folded", maxPieces)
			i := slices.IndexFunc(l.Rows, func(r rowview.Row) bool { return r.Key == "m/0" })
			if l.Height(i) > foldShown*45+100 {
				t.Errorf("%s: folded it is %.0f high", name, l.Height(i))
			}
			if l.Shape(i).Fold != "" {
				l.unfold(i, l.Offset)
				within(t, l, name+" unfolded", maxPieces)
				for range 5 {
					l.ScrollBy(-900)
					within(t, l, name+" scrolled", maxPieces)
				}
				l.PinToEnd()
				within(t, l, name+" at its end", maxPieces)
				l.Jump(i)
			}
			if took := time.Since(began); took > tooLong {
				t.Errorf("%s at %.0f px took %s", name, width, took)
			}
		}
	}
}

// within fails when something is drawn beyond its row or its bubble.
func within(t *testing.T, l *List, after string, most int) {
	t.Helper()
	pieces := 0
	for i := l.Anchor; i < l.Last; i++ {
		s := l.Shape(i)
		v := l.Views[s.row.Key]
		pieces += len(v.Root.Objects)
		for _, o := range v.Root.Objects {
			text, ok := o.(*canvas.Text)
			if !ok {
				continue
			}
			at, size := text.Position(), text.MinSize()
			if at.X < 0 || at.X+size.Width > l.Size().Width || at.Y < -4 || at.Y+size.Height > s.Height+4 {
				t.Fatalf("%s: %.20q is drawn from %v over %v, beyond a row of %.0f by %.0f", after, text.Text, at, size, l.Size().Width, s.Height)
			}
			if s.row.Kind == rowview.RowMessage && text != v.letter && at.X+size.Width > s.Top.X+s.Bubble.Width {
				t.Fatalf("%s: %.20q ends at %.1f, its bubble at %.1f", after, text.Text, at.X+size.Width, s.Top.X+s.Bubble.Width)
			}
			for _, r := range strings.TrimPrefix(text.Text, typeset.RightMark) {
				if markup.IsHidden(r) {
					t.Fatalf("%s: %.20q holds %U", after, text.Text, r)
				}
			}
		}
	}
	if pieces > most {
		t.Fatalf("%s: %d objects are drawn", after, pieces)
	}
}

// A click on what unfolds a message leaves the text above it where it is.
func TestALongMessageUnfoldsInPlace(t *testing.T) {
	l, _ := newListWindow(t)
	ms := fakenode.Messages(30)
	ms[20].Text = strings.Repeat("a line\n", 80)
	l.SetRows(rowsOf(ms), false, false)
	l.spotlight("m/20")
	i, _ := l.rowAt(l.Size().Height/3 + 20)
	s := l.Shape(i)
	if s.row.Key != "m/20" || len(s.Lines) != foldShown || s.Fold != "Show all (1 KB)" {
		t.Fatalf("%s shows %d lines and %q", s.row.Key, len(s.Lines), s.Fold)
	}
	l.ScrollBy(-s.Height + 200)
	i, y := l.rowAt(20)
	at := fyne.NewPos(s.Top.X+kit.PadBubbleSide+4, y+s.textTop(l.Metrics)+s.text+8)
	l.Tapped(&fyne.PointEvent{Position: at})
	if s = l.Shape(i); len(s.Lines) != 81 || s.Fold != "Show less" || l.Stuck {
		t.Fatalf("unfolded: %d lines, %q", len(s.Lines), s.Fold)
	}
	if _, now := l.rowAt(20); now != y {
		t.Errorf("its beginning moved from %.1f to %.1f", y, now)
	}
	check(t, l, "unfolded")
	l.SetRows(rowsOf(ms[:29]), false, false)
	if l.Shape(i); len(l.Shape(i).Lines) != 81 {
		t.Error("it folded by itself")
	}
	l.unfold(i, y)
	check(t, l, "folded")
	l.SetRows(rowsOf(ms[:10]), false, false)
	if len(l.unfolded) != 0 {
		t.Error("what is gone is kept as unfolded")
	}
}

func TestALinkIsClickedAndCopied(t *testing.T) {
	l, _ := newListWindow(t)
	ms := fakenode.Messages(2)
	ms[1].Text = "see\nhttps://a.example/" + strings.Repeat("path/", 40) + " there"
	var clicked, copied string
	l.OnLink = func(s string) { clicked = s }
	l.OnMenu = func(_, link string, _ fyne.Position) { copied = link }
	l.SetRows(rowsOf(ms), false, false)
	i := len(l.Rows) - 1
	y := l.Size().Height - kit.PadList - l.Height(i)
	s := l.Shape(i)
	link := "https://a.example/" + strings.Repeat("path/", 40)
	for n := 1; n < 3; n++ { // it goes over several lines
		at := fyne.NewPos(s.Top.X+kit.PadBubbleSide+8, y+s.textTop(l.Metrics)+s.Lines[n].Y+6)
		clicked, copied = "", ""
		test.TapAt(l, at)
		l.TappedSecondary(&fyne.PointEvent{Position: at})
		if clicked != link || copied != link {
			t.Errorf("line %d: clicked %q, copied %q", n, clicked, copied)
		}
	}
	clicked = ""
	test.TapAt(l, fyne.NewPos(s.Top.X+kit.PadBubbleSide+8, y+s.textTop(l.Metrics)+6))
	if clicked != "" {
		t.Errorf("words open %q", clicked)
	}
}

func TestAMessageOfABlockedPersonIsFolded(t *testing.T) {
	newListWindow(t)
	m := chat.Message{Kind: chat.KindText, Text: "rude", Blocked: true, Arrival: 1}
	for open, want := range map[bool]string{false: phrase.BlockedMessage, true: "rude"} {
		if s := shapeOf(rowview.RowOf(kit.Lang(), &m), 600, measureMetrics(), open); s.Whole != want || s.Fold == "" {
			t.Errorf("unfolded %t: %q, %q", open, s.Whole, s.Fold)
		}
	}
}
