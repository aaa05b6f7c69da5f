package drawtest

import (
	"maps"
	"sync"
	"testing"
	_ "unsafe" // for go:linkname

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
)

// toolkitFonts is Fyne's cache of parsed fonts, by text style. Each new application or theme clears it.
//
//go:linkname toolkitFonts fyne.io/fyne/v2/internal/painter.fontCache
var toolkitFonts sync.Map

// parsedFonts has the entries that earlier tests left in toolkitFonts.
var parsedFonts = map[any]any{}

// NewApp is like test.NewTempApp, but reuses the fonts of earlier tests. Parsing them takes half the time of a typical
// test, and the text shaper never frees them. The caller must set a theme of package kit; they all have the same fonts.
func NewApp(t testing.TB) fyne.App {
	app := test.NewTempApp(t)
	app.Settings().AddListener(func(fyne.Settings) {
		for style, fonts := range parsedFonts {
			toolkitFonts.Store(style, fonts)
		}
	})
	t.Cleanup(func() { maps.Insert(parsedFonts, toolkitFonts.Range) })
	return app
}
