package kit

import (
	"image/color"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"
)

func TestOpeningAFoldScrollsItsBodyIntoView(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(NewTheme("light", "teal", Lang()))
	block := func(height float32) fyne.CanvasObject {
		r := canvas.NewRectangle(color.Black)
		r.SetMinSize(fyne.NewSquareSize(height))
		return r
	}
	win := test.NewTempWindow(t, block(600))
	fold := NewFold("More", block(280))
	s := NewSheet(win, "Title", "Close", "", Column(0, block(350), fold.Root), nil)
	fold.OnSize = s.Fit
	s.Show()
	defer s.Hide()
	test.Tap(fold.head.Button)
	hidden := s.body.Size().Height - s.scroll.Offset.Y - s.scroll.Size().Height
	if hidden > 1 {
		t.Errorf("%v points of the fold are below the visible area", hidden)
	}
}
