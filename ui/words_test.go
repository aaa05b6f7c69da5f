package ui

import (
	"slices"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/internal/locale/phrase"
)

func TestWindowWordsReportsClickablePositions(t *testing.T) {
	_, s := inRooms(t)
	where := func(text string) (at Word) {
		t.Helper()
		words := s.win.Words()
		i := slices.IndexFunc(words, func(o Word) bool { return o.Text == text })
		if i < 0 {
			t.Fatalf("%q is not among %v", text, words)
		}
		return words[i]
	}
	tap := func(text string) {
		t.Helper()
		at := where(text)
		test.TapCanvas(s.win.win.Canvas(), fyne.NewPos(float32(at.X), float32(at.Y)))
	}
	tap("Garden")
	s.Until("the garden", func() bool { return s.loadedRoom() == "b" })
	tap(phrase.NewRoom) // the name of a button without words
	if !s.SheetOpen() {
		t.Fatal("no sheet")
	}
	if slices.ContainsFunc(s.win.Words(), func(o Word) bool { return o.Text == "Garden" }) {
		t.Error("what is below a sheet can be clicked")
	}
	tap(phrase.Cancel)
	if s.SheetOpen() {
		t.Error("the sheet is still there")
	}
}
