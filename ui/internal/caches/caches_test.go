package caches

import (
	"image/color"
	"reflect"
	"slices"
	"testing"
	"time"
	_ "unsafe" // for go:linkname

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"tertulia/internal/locale"
	"tertulia/ui/internal/kit"
)

func TestSharingFallbackFontsDoesNotChangeRendering(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(kit.NewTheme("light", "teal", locale.English))
	for _, style := range []fyne.TextStyle{{Bold: true}, {Italic: true}, {Bold: true, Italic: true}, {Monospace: true}, kit.StyleFor("سلام", fyne.TextStyle{})} {
		c := test.NewTempWindow(t, &canvas.Text{Text: "a → b 🎉 👍🏽 1️⃣ שלום سلام", TextSize: 20, TextStyle: style, Color: color.Black}).Canvas()
		before := c.Capture()
		ShareFonts(style)
		if !reflect.DeepEqual(before, c.Capture()) {
			t.Errorf("%+v looks different", style)
		}
		for i, plain := range fallbacks(fyne.TextStyle{}) {
			if fallbacks(style)[i].Font != plain.Font {
				t.Errorf("%+v has its own %s", style, plain.Describe().Family)
			}
		}
	}
}

// textKey is the toolkit's FontCacheEntry.
type textKey struct {
	Text   string
	Size   float32
	Style  fyne.TextStyle
	Source string
	Canvas fyne.Canvas
	Color  color.Color
}

//go:linkname setTexture fyne.io/fyne/v2/internal/cache.SetTextTexture
func setTexture(key textKey, texture uint32, c fyne.Canvas, free func())

//go:linkname readClock fyne.io/fyne/v2/internal/cache.refreshNow
func readClock() time.Time

func TestSweeperFreesOnlyTexturesOfTextNoLongerVisible(t *testing.T) {
	test.NewTempApp(t)
	c, now := test.NewTempWindow(t, NewSweeper()).Canvas(), time.Now()
	cacheClock = func() time.Time { return now }
	t.Cleanup(func() { cacheClock = time.Now })
	var freed []string
	for _, text := range []string{"gone", "in view before a pause", "new"} {
		now = now.Add(5 * textureTTL)
		readClock()
		setTexture(textKey{Text: text}, 1, c, func() { freed = append(freed, text) })
		c.Capture()
	}
	if !slices.Equal(freed, []string{"gone"}) || !cacheClock().Equal(now) {
		t.Errorf("freed %q, and moved the clock by %s", freed, cacheClock().Sub(now))
	}
}
