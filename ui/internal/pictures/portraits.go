package pictures

import (
	"context"
	"image"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

const (
	maxPortraits   = 1024 // cached, at 26 kB each; more than a room has members
	portraitPixels = 80   // width and height
	redrawWait     = 200 * time.Millisecond
)

// Portraits is the global cache of profile pictures, shared by all widgets like the theme. It must be used
// only on the toolkit's goroutine.
var Portraits PortraitCache

// PortraitCache loads and caches profile pictures.
type PortraitCache struct {
	cache   *Cache[chat.Portrait]
	known   []chat.Portrait
	canvas  fyne.Canvas
	stale   bool // a redraw is scheduled
	Redraws int  // number of redraws so far
}

// Open resets the cache, which from now on loads pictures with read.
func (b *PortraitCache) Open(
	l *present.Calls,
	read func(ctx context.Context, person string) ([]byte, error),
	c fyne.Canvas,
) {
	a := &Cache[chat.Portrait]{
		Calls: l,
		Most:  maxPortraits,
		Read: func(ctx context.Context, p chat.Portrait) (image.Image, error) {
			file, err := read(ctx, p.Person)
			if err != nil {
				return nil, err
			}
			return picture.Decode(file, portraitPixels)
		},
	}
	a.OnRead = func(chat.Portrait) { b.redrawSoon() }
	*b = PortraitCache{cache: a, canvas: c}
	kit.PortraitOf = b.Of
}

// Set records which people currently have a profile picture.
func (b *PortraitCache) Set(known []chat.Portrait) {
	if !slices.Equal(known, b.known) {
		b.known = known
		b.redrawSoon()
	}
}

// redrawSoon schedules a redraw of the whole window, batching all changes within redrawWait.
func (b *PortraitCache) redrawSoon() {
	if b.stale {
		return
	}
	b.stale = true
	l := b.cache.Calls
	time.AfterFunc(redrawWait, func() {
		l.Post(func() {
			b.stale = false
			b.Redraws++
			b.canvas.Content().Refresh()
			for _, o := range b.canvas.Overlays().List() {
				o.Refresh()
			}
		})
	})
}

// Of returns a person's round profile picture, or nil if there is none or it has not loaded yet.
func (b *PortraitCache) Of(who string, size float32) *canvas.Image {
	if i := slices.IndexFunc(b.known, func(p chat.Portrait) bool { return p.Person == who }); i >= 0 {
		if p, _ := b.cache.Get(b.known[i]); p != nil {
			return kit.NewImage(p, size/2)
		}
	}
	return nil
}

// Has reports whether the person or the room with the given ID has a picture.
func (b *PortraitCache) Has(id string) bool {
	return slices.ContainsFunc(b.known, func(p chat.Portrait) bool { return p.Person == id })
}

// Own returns the user's ID if the user has a profile picture, and "" otherwise.
func (b *PortraitCache) Own() string {
	if i := slices.IndexFunc(b.known, func(p chat.Portrait) bool { return p.Mine }); i >= 0 {
		return b.known[i].Person
	}
	return ""
}
