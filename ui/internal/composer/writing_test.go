package composer

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/text/markup"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

const hebrew = "שלום, ניפגש ב Zoom מחר (בבוקר)!"

// writer uses a field with keys and mouse.
type writer struct {
	*Field
	held fyne.KeyModifier
}

func newWriter(t testing.TB, width float32) *writer {
	test.NewTempApp(t).Settings().SetTheme(kit.NewTheme("system", "teal", locale.English))
	w := &writer{Field: newField()}
	w.Modifiers = func() fyne.KeyModifier { return w.held }
	w.OnShortcut = func(fyne.Shortcut) bool { return false }
	w.OnEditLast = func() {}
	w.Completion.People = func() []chat.Person { return nil }
	win := test.NewTempWindow(t, w.Field)
	win.SetPadded(false)
	win.Resize(fyne.NewSize(width, 200))
	win.Canvas().Focus(w.Field)
	return w
}

func (w *writer) press(keys ...fyne.KeyName) {
	for _, key := range keys {
		if w.held&^kit.Shift != 0 {
			w.TypedShortcut(&desktop.CustomShortcut{KeyName: key, Modifier: w.held})
		} else {
			w.TypedKey(&fyne.KeyEvent{Name: key})
		}
	}
}

func (w *writer) pressWith(held fyne.KeyModifier, keys ...fyne.KeyName) {
	w.held = held
	w.press(keys...)
	w.held = 0
}

func (w *writer) click(at fyne.Position) {
	w.MouseDown(&desktop.MouseEvent{PointEvent: fyne.PointEvent{Position: at}, Button: desktop.MouseButtonPrimary})
}

// drawn returns the pieces of text, line by line from the left.
func (w *writer) drawn() (texts []*canvas.Text) {
	for _, o := range test.WidgetRenderer(w.Field).Objects() {
		if t, ok := o.(*canvas.Text); ok {
			texts = append(texts, t)
		}
	}
	return texts
}

// at returns a place in the piece that has a text: 0 is its left end, 1 its right.
func (w *writer) at(text string, part float32) fyne.Position {
	t := w.drawn()[slices.IndexFunc(w.drawn(), func(t *canvas.Text) bool { return strings.Contains(t.Text, text) })]
	return t.Position().AddXY(t.Size().Width*part, t.Size().Height/2)
}

func TestComposerDrawsBidiTextInSameOrderAsSentMessage(t *testing.T) {
	w := newWriter(t, 500)
	for _, text := range []string{hebrew, "مرحبا (Ana) 12 👨‍👩‍👧!", "see שלום, עולם (now)", "שלום https://a.de/x, `a(b)`", "a\tb\u202ec"} {
		w.SetText("")
		test.Type(w, text)
		lines, _ := typeset.NewRuler(kit.TextSizeBody).Flow(markup.Parse(markup.Visible(text)), 500)
		var got, want []string
		for _, r := range lines[0].Runs {
			want = append(want, r.Shown())
		}
		texts := w.drawn()
		slices.SortFunc(texts, func(a, b *canvas.Text) int { return cmp.Compare(a.Position().X, b.Position().X) })
		for _, piece := range texts {
			if strings.Trim(piece.Text, "`"+typeset.RightMark) != "" {
				got = append(got, piece.Text)
			}
		}
		last := texts[len(texts)-1]
		if right := last.Position().X+last.Size().Width > 499-theme.InnerPadding(); !slices.Equal(got, want) || right != lines[0].Right {
			t.Errorf("the field draws %q, at the right: %t; the message %q", got, right, want)
		}
	}
}

func TestEditingKeysOperateOnGraphemeClusters(t *testing.T) {
	w := newWriter(t, 500)
	test.Type(w, "a👨‍👩‍👧🇧🇷🇧🇷e\u0301")
	w.press(fyne.KeyLeft, fyne.KeyBackspace, fyne.KeyHome, fyne.KeyRight, fyne.KeyDelete)
	w.pressWith(kit.Shift, fyne.KeyRight)
	if w.Text != "a🇧🇷e\u0301" || w.SelectedText() != "🇧🇷" {
		t.Errorf("%q is left, with %q selected", w.Text, w.SelectedText())
	}
	w.TypedShortcut(&fyne.ShortcutUndo{})
	if w.Text != "a👨‍👩‍👧🇧🇷e\u0301" {
		t.Errorf("undone to %q", w.Text)
	}
}

func TestCaretFollowsClicksAndKeysInRightToLeftText(t *testing.T) {
	w := newWriter(t, 500)
	w.SetText(hebrew)
	w.click(w.at("Zoom", 0.97))
	test.Type(w, "X")
	w.click(w.at("שלום", 1).AddXY(3, 0))
	w.press(fyne.KeyLeft)
	test.Type(w, "ָ")
	w.click(fyne.NewPos(20, 15))
	w.press(fyne.KeyBackspace)
	if want := "שָלום, ניפגש ב ZoomX מחר (בבוקר)"; w.Text != want {
		t.Errorf("got %q, want %q", w.Text, want)
	}
}

func TestDoubleClickSelectsWordAndTripleClickSelectsParagraph(t *testing.T) {
	w := newWriter(t, 500)
	w.SetText("one two three\nfour")
	at, got := w.at("two", 0.45), []string{}
	for range 3 {
		w.click(at)
		got = append(got, w.SelectedText())
	}
	w.click(w.at("one", 0))
	w.Dragged(&fyne.DragEvent{PointEvent: fyne.PointEvent{Position: w.at("four", 0.5)}})
	if got = append(got, w.SelectedText()); !slices.Equal(got, []string{"", "two", "one two three", "one two three\nfo"}) {
		t.Errorf("selected were %q", got)
	}
}

func TestKeysFollowWrappedLinesAndTheFieldScrolls(t *testing.T) {
	w := newWriter(t, 100)
	w.SetText("first " + strings.Repeat("wordword ", 20) + "lastlast")
	if texts := w.drawn(); w.Rows != maxComposerLines || len(texts) != w.Rows || texts[w.Rows-1].Text != "lastlast" {
		t.Fatalf("%d rows show %d texts", w.Rows, len(texts))
	}
	w.press(fyne.KeyUp, fyne.KeyHome)
	if w.pressWith(kit.Shift, fyne.KeyEnd); w.SelectedText() != "wordword" {
		t.Errorf("the line is %q", w.SelectedText())
	}
	if w.pressWith(kit.Ctrl, fyne.KeyHome); w.drawn()[0].Text != "first" {
		t.Errorf("at the top stands %q", w.drawn()[0].Text)
	}
}

func TestCtrlBTogglesBoldWhileTyping(t *testing.T) {
	w := newWriter(t, 500)
	for _, words := range []string{"very ", "much so ", "now"} {
		test.Type(w, words)
		w.pressWith(kit.Ctrl, fyne.KeyB)
	}
	if w.Text != "very **much so** **now**" {
		t.Errorf("got %q", w.Text)
	}
}

func TestADisabledFieldKeepsItsText(t *testing.T) {
	w := newWriter(t, 500)
	w.SetText("kept")
	w.Disable()
	w.TypedRune('x')
	w.press(fyne.KeyBackspace)
	w.Select(0, 4)
	w.pressWith(kit.Ctrl, fyne.KeyB)
	w.TypedShortcut(&fyne.ShortcutCut{Clipboard: &kit.Clipboard{}})
	if w.Text != "kept" {
		t.Errorf("got %q", w.Text)
	}
}

func TestRandomEditingKeepsSelectionOnGraphemeBoundaries(t *testing.T) {
	w := newWriter(t, 120)
	parts := []string{"word", "שלום", "مرحبا", " ", "      ", "\n", "\t", "\u0301", "\u202e", "👨‍👩‍👧", "🇧", "12", "(", "**", "`", "```", "> ", "- ", "[a](https://a.de)"}
	keys := []fyne.KeyName{fyne.KeyLeft, fyne.KeyRight, fyne.KeyUp, fyne.KeyDown, fyne.KeyHome, fyne.KeyEnd, fyne.KeyBackspace, fyne.KeyDelete, fyne.KeyB, fyne.KeyI, fyne.KeyM, fyne.KeyPeriod}
	for seed := range uint64(100) {
		random := rand.New(rand.NewPCG(seed, 0))
		w.SetText("")
		for range 60 {
			switch random.IntN(5) {
			case 0:
				w.click(fyne.NewPos(random.Float32()*120, random.Float32()*100))
			case 1, 2:
				w.pressWith([]fyne.KeyModifier{0, kit.Shift, kit.Ctrl, kit.Ctrl | kit.Shift}[random.IntN(4)], keys[random.IntN(len(keys))])
			default:
				w.Insert(parts[random.IntN(len(parts))])
			}
			borders := append(markup.Characters(w.Text), len(w.Text))
			if from, to := w.Selection(); !slices.Contains(borders, from) || !slices.Contains(borders, to) {
				t.Fatalf("seed %d: %d to %d of %q is selected", seed, from, to, w.Text)
			}
		}
	}
}

func BenchmarkAKeyInTheLongestText(b *testing.B) {
	for _, unit := range []string{"some words, **bold** ", hebrew, "\n", "字", "x", "*a* "} {
		b.Run(unit, func(b *testing.B) {
			w := newWriter(b, 700)
			w.Insert(strings.Repeat(unit, (MaxComposerBytes-10)/len(unit)))
			for b.Loop() {
				w.TypedRune('a')
				w.press(fyne.KeyBackspace)
			}
		})
	}
}
