package ui

import (
	"cmp"
	"context"
	"image"
	"os"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/chat/picture"
)

const (
	maxPortraits   = 1024 // kept, of 26 kB each: more than a room has members
	portraitPixels = 80   // a side
	redrawWait     = 200 * time.Millisecond
)

// portraits has the profile pictures. Like the theme, they are the same for every widget. The toolkit's goroutine owns it.
var portraits portraitBook

type portraitBook struct {
	album   *album[chat.Portrait]
	known   []chat.Portrait
	canvas  fyne.Canvas
	stale   bool // the window is about to be drawn anew
	redraws int  // how often it was
}

// open begins anew, with the pictures of a node.
func (b *portraitBook) open(l *caller, read func(ctx context.Context, person string) ([]byte, error), c fyne.Canvas) {
	a := &album[chat.Portrait]{calls: l, most: maxPortraits, read: func(ctx context.Context, p chat.Portrait) (image.Image, error) {
		file, err := read(ctx, p.Person)
		if err != nil {
			return nil, err
		}
		return picture.Decode(file, portraitPixels)
	}}
	a.OnRead = func(chat.Portrait) { b.redrawSoon() }
	*b = portraitBook{album: a, canvas: c}
	portraitOf = b.of
}

// set notes who has a picture now.
func (b *portraitBook) set(known []chat.Portrait) {
	if !slices.Equal(known, b.known) {
		b.known = known
		b.redrawSoon()
	}
}

// redrawSoon draws the whole window anew, once for all pictures that come or go within redrawWait.
func (b *portraitBook) redrawSoon() {
	if b.stale {
		return
	}
	b.stale = true
	l := b.album.calls
	time.AfterFunc(redrawWait, func() {
		l.post(func() {
			b.stale = false
			b.redraws++
			b.canvas.Content().Refresh()
			for _, o := range b.canvas.Overlays().List() {
				o.Refresh()
			}
		})
	})
}

// of returns the picture of a person as a disc, nil if there is none yet.
func (b *portraitBook) of(who string, size float32) *canvas.Image {
	if i := slices.IndexFunc(b.known, func(p chat.Portrait) bool { return p.Person == who }); i >= 0 {
		if p, _ := b.album.get(b.known[i]); p != nil {
			return newImage(p, size/2)
		}
	}
	return nil
}

// own returns the id of the window's person, "" if that has no picture.
func (b *portraitBook) own() string {
	if i := slices.IndexFunc(b.known, func(p chat.Portrait) bool { return p.Mine }); i >= 0 {
		return b.known[i].Person
	}
	return ""
}

// portraitSetting shows the person's picture, and offers to choose or remove it. The notice tells what fails.
func (d *settingsDialogs) portraitSetting(notice func() *notice) fyne.CanvasObject {
	node, name := d.node, d.shown.view.Username
	var remove *button
	set := func(path string) {
		d.calls.act(func(ctx context.Context) error {
			jpeg, err := portraitFrom(path)
			if err != nil {
				return err
			}
			return node.SetPortrait(ctx, name, jpeg)
		}, func(err error) {
			switch {
			case isNoPicture(err):
				notice().say(tr(textBadPicture), tr(textPortraitHint))
			case err != nil:
				failUpload(notice(), err)
			default:
				notice().hide()
				enable(remove, path != "")
			}
		})
	}
	remove = newIconButton("", theme.DeleteIcon(), func() { set("") })
	enable(remove, portraits.own() != "")
	shown := &paint{min: fyne.NewSquareSize(sizeAvatar), place: func(size fyne.Size) []fyne.CanvasObject {
		p := cmp.Or(portraits.of(portraits.own(), sizeAvatar), canvas.NewImageFromResource(theme.NewDisabledResource(theme.AccountIcon())))
		return []fyne.CanvasObject{put(p, 0, (size.Height-sizeAvatar)/2, sizeAvatar, sizeAvatar)}
	}}
	shown.ExtendBaseWidget(shown)
	return container.NewHBox(shown, newButton(tr(textFileChoose), nil, func() { askFile(d.win, set) }), remove)
}

// portraitFrom makes a profile picture of a file, and none of "".
func portraitFrom(path string) ([]byte, error) {
	if path == "" {
		return nil, nil
	}
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return picture.Portrait(file)
}
