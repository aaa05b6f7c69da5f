// Package caches keeps Fyne's font and texture caches small. Fyne has no setting for that, so the package
// links to Fyne's internal names; the tests fail if those change. All functions must be called on the
// toolkit's goroutine.
package caches

import (
	"image"
	"time"
	_ "unsafe" // for go:linkname

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
)

// textureTTL is the minimum time that a text's texture stays cached after it was last painted. Fyne's default
// of one minute retains thousands of lines while a list scrolls. FYNE_CACHE could shorten it, but below 10 s
// Fyne traverses an idle window on every frame.
const textureTTL = time.Second

// NewSweeper returns an invisible object that, after each Refresh, frees the textures of texts that are no
// longer visible in its window. It is a raster because textures can be freed only while the toolkit paints.
func NewSweeper() fyne.CanvasObject {
	var last time.Time // everything visible was painted at or after this time
	sweeper := &canvas.Raster{}
	sweeper.Generator = func(w, h int) image.Image {
		freeTexts(fyne.CurrentApp().Driver().CanvasForObject(sweeper), last.Add(-textureTTL))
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
