// Package caches keeps the toolkit's caches of fonts and textures small. The toolkit has no setting for that, so the
// package links to its internal names; the tests fail when these change. The toolkit's goroutine calls everything here.
package caches

import (
	"image"
	"time"
	_ "unsafe" // for go:linkname

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// textKept is how long the texture of a text outlives its last painting, at least. The toolkit's own minute comes to
// thousands of lines while a list scrolls. FYNE_CACHE would shorten it, but below 10 s an idle window is walked in
// every frame.
const textKept = time.Second

// NewSweeper returns an invisible object. After each Refresh it frees the textures of texts that have left its window.
// It is a raster because textures can be freed only while the toolkit paints.
func NewSweeper() fyne.CanvasObject {
	var last time.Time // all that is in view was painted then or later
	sweeper := &canvas.Raster{}
	sweeper.Generator = func(w, h int) image.Image {
		freeTexts(fyne.CurrentApp().Driver().CanvasForObject(sweeper), last.Add(-textKept))
		last = cacheClock()
		return image.NewRGBA(image.Rect(0, 0, w, h))
	}
	sweeper.Resize(fyne.NewSquareSize(1))
	return sweeper
}

// freeTexts frees the textures of the texts that were last painted before a time.
func freeTexts(c fyne.Canvas, before time.Time) {
	clock := cacheClock
	defer func() { cacheClock = clock }()
	cacheClock = func() time.Time { return before.Add(cacheLife) }
	freeExpired(c, func(fyne.CanvasObject) {})
}

//go:linkname cacheClock fyne.io/fyne/v2/internal/cache.timeNow
var cacheClock func() time.Time

//go:linkname cacheLife fyne.io/fyne/v2/internal/cache.ValidDuration
var cacheLife time.Duration

// freeExpired frees the expired textures of texts, and calls other for those of other objects.
//
//go:linkname freeExpired fyne.io/fyne/v2/internal/cache.RangeExpiredTexturesFor
func freeExpired(c fyne.Canvas, other func(fyne.CanvasObject))
