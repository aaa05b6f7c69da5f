// Package drawtest provides test helpers that inspect the objects that a widget draws.
package drawtest

import (
	"image"
	"image/png"
	"os"
	"path/filepath"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"tertulia/internal/text/markup"
	"tertulia/ui/internal/typeset"
)

// CheckApart fails the test if two objects overlap or an object extends beyond size.
func CheckApart(t *testing.T, objects []fyne.CanvasObject, size fyne.Size) {
	t.Helper()
	for i, a := range objects {
		p, s := a.Position(), a.Size()
		outsideX := p.X < -Slack || p.X+s.Width > size.Width+Slack
		outsideY := p.Y < -Slack || p.Y+s.Height > size.Height+Slack
		if outsideX || outsideY {
			t.Errorf("%v at %v, %v is not within %v", WordsIn(a), p, s, size)
		}
		for _, b := range objects[:i] {
			if overlap(a, b) {
				t.Errorf("%q at %v, %v and %q at %v, %v overlap", WordsIn(a), a.Position(), a.Size(), WordsIn(b), b.Position(), b.Size())
			}
		}
	}
}

func overlap(a, b fyne.CanvasObject) bool {
	aPos, aSize := a.Position(), a.Size()
	bPos, bSize := b.Position(), b.Size()
	overlapX := aPos.X+aSize.Width > bPos.X+Slack && bPos.X+bSize.Width > aPos.X+Slack
	overlapY := aPos.Y+aSize.Height > bPos.Y+Slack && bPos.Y+bSize.Height > aPos.Y+Slack
	return overlapX && overlapY
}

// Slack is the tolerance for comparing positions, in pixels.
const Slack = 0.5

// SavePicture writes a PNG into the folder that TERTULIA_SHOTS names.
func SavePicture(t *testing.T, name string, img image.Image) {
	t.Helper()
	dir := os.Getenv("TERTULIA_SHOTS")
	if dir == "" {
		return
	}
	f, err := os.Create(filepath.Join(dir, name+".png"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if err := png.Encode(f, img); err != nil {
		t.Fatal(err)
	}
}

// WordsIn returns all text drawn within o, separated by spaces.
func WordsIn(o fyne.CanvasObject) string {
	words := ""
	Each(o, func(o fyne.CanvasObject) {
		if t, ok := o.(*canvas.Text); ok {
			words += t.Text + " "
		}
	})
	return words
}

// Children returns the objects that a container or a widget draws.
func Children(o fyne.CanvasObject) []fyne.CanvasObject {
	switch o := o.(type) {
	case *fyne.Container:
		return o.Objects
	case fyne.Widget:
		return test.WidgetRenderer(o).Objects()
	}
	return nil
}

// Each visits o and all that is drawn within it.
func Each(o fyne.CanvasObject, visit func(fyne.CanvasObject)) {
	visit(o)
	for _, c := range Children(o) {
		Each(c, visit)
	}
}

// InBold returns the parts of text that are drawn in bold because they match query.
func InBold(text, query string) (bold string) {
	for _, r := range typeset.VisualRuns("", text, query) {
		if r.Emphasis == markup.Bold {
			bold += r.Text
		}
	}
	return bold
}
