package kit

import (
	"image"
	"image/color"
	"math"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"

	"tertulia/ui/internal/typeset"
)

// waveHeight is the height of the line under a misspelt word, in points.
const waveHeight = 4

// Range is a part of an Area's text, in byte offsets.
type Range struct{ From, To int }

// SetMisspelt underlines words, which must be in order. Any change of the text removes the underlines.
func (a *Area) SetMisspelt(words []Range) {
	if !slices.Equal(words, a.misspelt) {
		a.misspelt = words
		a.Refresh()
	}
}

// Underlined returns the misspelt words, except for the word that is being typed.
func (a *Area) Underlined() []Range {
	if a.disabled {
		return nil
	}
	caret := a.buffer.Caret()
	end := len(strings.TrimRight(a.Text[:caret], "'’-")) // "doesn'" is not finished
	return slices.DeleteFunc(slices.Clone(a.misspelt), func(w Range) bool {
		return a.buffer.Typing() && w.From < caret && end <= w.To
	})
}

// Edited reports whether the user has changed the text since SetText.
func (a *Area) Edited() bool { return a.buffer.CanUndo() }

// CorrectionKey opens a menu of corrections, and reports whether it did. The context menu keys apply to a
// misspelt word at the caret. F7 also goes back to the previous misspelt word, or else on to the first.
func (a *Area) CorrectionKey(e *fyne.KeyEvent) bool {
	menuKey := e.Name == desktop.KeyMenu || e.Name == fyne.KeyF10 && a.Modifiers() == Shift
	requested := menuKey || e.Name == fyne.KeyF7
	if !requested || len(a.misspelt) == 0 || a.disabled {
		return false
	}
	word, caret := a.misspelt[0], a.buffer.Caret()
	for _, w := range a.misspelt {
		if w.From <= caret {
			word = w
		}
	}
	if menuKey && (caret < word.From || caret > word.To) {
		return false
	}
	a.Corrections(word.From, func(items []*fyne.MenuItem) {
		driver := fyne.CurrentApp().Driver()
		pad := theme.InnerPadding()
		line, x := a.lines().Place(typeset.Caret{At: word.From})
		a.scrollTo(max(min(a.top, line), line+1-a.Rows))
		if c := driver.CanvasForObject(a.Self); c != nil && len(items) > 0 {
			corner := driver.AbsolutePositionForObject(a.Self)
			at := corner.AddXY(pad+x, pad+float32(line-a.top)*TextHeight(TextSizeBody))
			menu := PopMenuBelow(c, at, nil, items...)
			menu.Move(fyne.NewPos(menu.Position().X, max(at.Y-menu.Size().Height, 0))) // keep the word visible
			menu.ActivateNext()
		}
	})
	return true
}

// underline draws the parts of words that lie in the run r, whose line has its origin at x and its baseline at y.
func (a *Area) underline(s *Sketch, r *typeset.Run, words []Range, x, y float32) {
	for _, w := range words {
		if left, width := a.draft.Part(r, w.From, w.To); width > 0 {
			s.Add(canvas.NewRaster(drawWave), x+left, y+1, width, waveHeight)
		}
	}
}

// drawWave returns a red wavy line that fills the given number of pixels.
func drawWave(width, height int) image.Image {
	const period, amplitude, thickness = 5, 1, 1.3 // in points
	img, scale := image.NewNRGBA(image.Rect(0, 0, width, height)), float64(height)/waveHeight
	ink, _ := color.NRGBAModel.Convert(theme.Color(theme.ColorNameError)).(color.NRGBA)
	for x := range width {
		middle := scale * (waveHeight/2 + amplitude*math.Sin(2*math.Pi*float64(x)/(period*scale)))
		for y := range height {
			covered := (thickness*scale+1)/2 - math.Abs(float64(y)+0.5-middle)
			ink.A = uint8(math.MaxUint8 * max(min(covered, 1), 0))
			img.SetNRGBA(x, y, ink)
		}
	}
	return img
}
