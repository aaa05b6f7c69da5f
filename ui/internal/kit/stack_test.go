package kit

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/internal/locale"
)

func TestOnlyTheTopmostSheetIsDrawn(t *testing.T) {
	app := test.NewTempApp(t)
	app.Settings().SetTheme(NewTheme("light", "teal", locale.English))
	win := app.NewWindow("")
	win.Resize(fyne.NewSize(600, 360))
	var stack [3]*Sheet
	check := func(top int) {
		t.Helper()
		for i, s := range stack[:top+1] {
			if drawn := s.Popup.PopUp.Visible(); drawn != (i == top) || !s.Popup.Visible() {
				t.Errorf("sheet %d of %d: drawn %t, open %t", i, top, drawn, s.Popup.Visible())
			}
		}
		if win.Canvas().Focused() != stack[top].Dismiss {
			t.Errorf("sheet %d has not the focus", top)
		}
	}
	for i := range stack {
		stack[i] = NewSheet(win, "Title", "Close", "", Small("words"), nil)
		stack[i].Show()
		check(i)
	}
	stack[2].Hide()
	check(1)
	if stack[0].Hide(); stack[0].Popup.Visible() || win.Canvas().Overlays().Top() != nil {
		t.Error("a covered sheet cannot be closed")
	}
}
