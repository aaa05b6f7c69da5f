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
	maxPortraits   = 1024 // kept, of 26 kB each: more than a room has members
	portraitPixels = 80   // a side
	redrawWait     = 200 * time.Millisecond
)

// Portraits has the profile pictures. Like the theme, they are the same for every widget. The toolkit's goroutine owns it.
var Portraits PortraitBook

// PortraitBook reads and keeps profile pictures.
type PortraitBook struct {
	album   *Album[chat.Portrait]
	known   []chat.Portrait
	canvas  fyne.Canvas
	stale   bool // the window is about to be drawn anew
	Redraws int  // how often it was
}

// Open begins anew, with the pictures of a node.
func (b *PortraitBook) Open(l *present.Calls, read func(ctx context.Context, person string) ([]byte, error), c fyne.Canvas) {
	a := &Album[chat.Portrait]{Calls: l, Most: maxPortraits, Read: func(ctx context.Context, p chat.Portrait) (image.Image, error) {
		file, err := read(ctx, p.Person)
		if err != nil {
			return nil, err
		}
		return picture.Decode(file, portraitPixels)
	}}
	a.OnRead = func(chat.Portrait) { b.redrawSoon() }
	*b = PortraitBook{album: a, canvas: c}
	kit.PortraitOf = b.Of
}

// Set notes who has a picture now.
func (b *PortraitBook) Set(known []chat.Portrait) {
	if !slices.Equal(known, b.known) {
		b.known = known
		b.redrawSoon()
	}
}

// redrawSoon draws the whole window anew, once for all pictures that come or go within redrawWait.
func (b *PortraitBook) redrawSoon() {
	if b.stale {
		return
	}
	b.stale = true
	l := b.album.Calls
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

// Of returns the picture of a person as a disc, nil if there is none yet.
func (b *PortraitBook) Of(who string, size float32) *canvas.Image {
	if i := slices.IndexFunc(b.known, func(p chat.Portrait) bool { return p.Person == who }); i >= 0 {
		if p, _ := b.album.Get(b.known[i]); p != nil {
			return kit.NewImage(p, size/2)
		}
	}
	return nil
}

// Own returns the id of the window's person, "" if that has no picture.
func (b *PortraitBook) Own() string {
	if i := slices.IndexFunc(b.known, func(p chat.Portrait) bool { return p.Mine }); i >= 0 {
		return b.known[i].Person
	}
	return ""
}
