package kit

import (
	"cmp"
	"image"
	"image/color"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"tertulia/internal/locale"
	"tertulia/ui/internal/typeset"
)

// drawn is text in black on white, large.
func drawn(t *testing.T, text string, style fyne.TextStyle) image.Image {
	t.Helper()
	words := canvas.NewText(text, color.Black)
	words.TextSize, words.TextStyle = 28, style
	ground := canvas.NewRectangle(color.White)
	ground.Resize(words.MinSize())
	words.Resize(words.MinSize())
	win := test.NewTempWindow(t, Bare(ground, words))
	win.SetPadded(false)
	win.Resize(words.MinSize())
	return win.Canvas().Capture()
}

// inked counts the dots of a picture, from column x on, that are not white, and
// those of them that are not grey either.
func inked(img image.Image, x int) (ink, colour int) {
	b := img.Bounds()
	for ; x < b.Dx(); x++ {
		for y := range b.Dy() {
			red, green, blue, _ := img.At(x, y).RGBA()
			if min(red, green, blue) < 0xf000 {
				ink++
			}
			if max(red, green, blue)-min(red, green, blue) > 0x2000 {
				colour++
			}
		}
	}
	return ink, colour
}

func TestSpaceAfterSymbolDrawsNoGlyph(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(NewTheme("system", "teal", locale.English))
	for _, style := range []fyne.TextStyle{{}, {Bold: true}, {Italic: true}, {Monospace: true}} {
		for _, symbol := range []string{"→", "←", "≤", "✓", "⌘", "👍"} {
			end := int(typeset.TextWidth(symbol, 28, style)) + 3
			if ink, _ := inked(drawn(t, symbol+"   ", style), end); ink > 0 {
				t.Errorf("%+v: %d dots are drawn behind %s", style, ink, symbol)
			}
		}
	}
}

func TestRightToLeftSentenceIsDrawnInOrder(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(NewTheme("system", "teal", locale.English))
	for _, words := range [][2]string{{"שלום", ", עולם (הנה)!"}, {"مرحبا", "، كيف (جيد)؟"}} {
		all, first := drawn(t, words[0]+words[1], fyne.TextStyle{}), drawn(t, words[0], fyne.TextStyle{})
		if n := differing(all, first); n > 100 {
			t.Errorf("%s is not at the right of its sentence: %d dots differ", words[0], n)
		}
	}
}

// Names, quotes and other lines are one piece each.
func TestAMixedLineIsDrawnInOrder(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(NewTheme("system", "teal", locale.English))
	all, first := drawn(t, typeset.VisualOrder("ab שלום, (עולם)"), fyne.TextStyle{}), drawn(t, "שלום", fyne.TextStyle{})
	if n := differing(all, first); n > 100 {
		t.Errorf("the sentence does not begin at the right: %d dots differ", n)
	}
}

// differing counts the dots in which the right end of a picture differs clearly
// from a narrower one; they may be parts of a dot apart.
func differing(wide, narrow image.Image) (n int) {
	b := narrow.Bounds()
	grey := func(img image.Image, x, y int) int { return int(color.GrayModel.Convert(img.At(x, y)).(color.Gray).Y) }
	for x := 2; x < b.Dx()-2; x++ {
		for y := range b.Dy() {
			best := 255
			for by := -1; by <= 1; by++ {
				d := grey(wide, wide.Bounds().Dx()-b.Dx()+x+by, y) - grey(narrow, x, y)
				best = min(best, max(d, -d))
			}
			if best > 100 {
				n++
			}
		}
	}
	return n
}

func TestAnEmojiIsOnePictureInColour(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(NewTheme("system", "teal", locale.English))
	for _, style := range []fyne.TextStyle{{}, {Bold: true}} {
		one := typeset.TextWidth("😀", 28, style)
		for _, emoji := range []string{"😀", "👍🏽", "👨‍👩‍👧", "🏳️‍🌈", "🇪🇸", "❤️", "1️⃣", "👩🏿‍🚀"} {
			if w := typeset.TextWidth(emoji, 28, style); w < one-1 || w > one+1 {
				t.Errorf("%s is %.1f wide, 😀 %.1f", emoji, w, one)
			}
			if _, colour := inked(drawn(t, emoji, style), 0); colour < 100 {
				t.Errorf("%s has %d dots of colour", emoji, colour)
			}
		}
	}
}

// inkedRows returns the first and the last row of a picture that are not white.
func inkedRows(img image.Image) (first, last int) {
	for y := range img.Bounds().Dy() {
		for x := range img.Bounds().Dx() {
			if color.GrayModel.Convert(img.At(x, y)).(color.Gray).Y < 0x80 {
				first, last = cmp.Or(first, y), y
			}
		}
	}
	return first, last
}

func TestLineDoesNotClipDiacritics(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(NewTheme("system", "teal", locale.English))
	const size, top = 40, 40
	draw := func(text string, style fyne.TextStyle, width float32) (first, last int) {
		s, words := &Sketch{}, SetText(NewText(size), text, color.Black)
		words.TextStyle = style
		s.Add(canvas.NewRectangle(color.White), 0, 0, 400, 160)
		s.Line(words, 0, top)
		s.Add(canvas.NewRectangle(color.White), width, 0, 400, 160)
		win := test.NewTempWindow(t, Bare(s.Objects...))
		win.SetPadded(false)
		win.Resize(fyne.NewSize(400, 160))
		return inkedRows(win.Canvas().Capture())
	}
	for _, style := range []fyne.TextStyle{{}, {Bold: true}, {Monospace: true}} {
		for _, text := range []string{"فِي يٍ لأُ", "😀 فِي يٍ لأُ"} {
			if first, last := draw(text, style, 400); first >= top || last <= top+int(TextHeight(size))+2 {
				t.Errorf("%+v: %q is cut to the rows %d to %d", style, text, first, last)
			}
		}
		for _, text := range [][2]string{{"ที", "ที่"}, {"ฟื", "ฟื้"}, {"ตั", "ตั๋"}} {
			vowel, _ := draw(text[0], style, 400)
			if tone, _ := draw(text[1], style, 400); tone > vowel-size/10 {
				t.Errorf("%+v: the tone mark of %s reaches row %d, and its vowel %d", style, text[1], tone, vowel)
			}
		}
		_, base := draw("H", style, size/2)
		for _, text := range []string{"H   في", "H   ที่", "H   😀", "H   ⏎", "H   שלום"} {
			if _, last := draw(text, style, size/2); last < base-1 || last > base+1 {
				t.Errorf("%+v: %q stands on row %d, and other text on %d", style, text, last, base)
			}
		}
	}
	usual, _ := inked(drawn(t, "في", fyne.TextStyle{}), 0)
	if whole, _ := inked(drawn(t, "في", StyleFor("في", fyne.TextStyle{})), 0); whole <= usual {
		t.Errorf("a widget draws %d dots, and %d in the usual style", whole, usual)
	}
}
