package ui

import (
	"bytes"
	"image"
	"image/jpeg"
	"maps"
	"os"
	"runtime"
	"slices"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/pictures"
)

func photo(t *testing.T, width, height int) []byte {
	t.Helper()
	var file bytes.Buffer
	if err := jpeg.Encode(&file, image.NewRGBA(image.Rect(0, 0, width, height)), nil); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

var aPhoto = chat.File{Name: "a.jpg", Type: "image/jpeg", Size: 9, State: chat.FileHere}

func TestDownloadedPictureDoesNotShiftRows(t *testing.T) {
	for _, file := range [][]byte{photo(t, 600, 700), []byte("GIF89a\x50\xc3\x50\xc3\x00\x00\x00"), photo(t, 600, 700)[:900]} {
		coming := aPhoto
		coming.State, coming.Width, coming.Height = chat.FileComing, 600, 700
		here := coming
		here.State = chat.FileHere
		n, s := inGallery(t, 20, file, map[int]chat.File{18: coming})
		before := edges(s.win.room.List)
		n.SetFile(18, &here)
		s.Until("the picture, or that it is none", func() bool {
			if file[0] == 'G' {
				return slices.ContainsFunc(s.win.Words(), func(w Word) bool { return w.Text == phrase.BadPicture })
			}
			if len(file) == 900 {
				return slices.ContainsFunc(s.win.Words(), func(w Word) bool { return w.Text == phrase.DamagedPicture })
			}
			return s.win.room.List.Views["m/18"].Shown > 0
		})
		if now := edges(s.win.room.List); !maps.Equal(now, before) {
			t.Errorf("the rows were at %v, and are at %v", before, now)
		}
	}
}

func TestPictureViewerZoomsPansAndStepsThroughPictures(t *testing.T) {
	n, s := inGallery(t, 400, photo(t, 1400, 900), map[int]chat.File{7: aPhoto, 399: aPhoto})
	s.clickFile("m/399")
	v := s.win.room.Downloads.Viewer
	shows := func(id string) { s.Until(id, func() bool { return v.Shown.ID == id && v.Zoom.Sizes != nil }) }
	shows("m/399")
	p, pointer := v.Zoom.Image, fyne.NewPos(400, 300)
	under := func() float32 { return 1400 * (pointer.X - p.Position().X) / p.Size().Width }
	width, pixel := p.Size().Width, under()
	v.Zoom.Scrolled(&fyne.ScrollEvent{PointEvent: fyne.PointEvent{Position: pointer}, Scrolled: fyne.Delta{DY: 100}})
	if p.Size().Width < 2*width || max(under()-pixel, pixel-under()) > 1 {
		t.Errorf("the wheel made it %v wide from %v, and the pointer is on %v from %v", p.Size().Width, width, under(), pixel)
	}
	if v.Zoom.Dragged(&fyne.DragEvent{Dragged: fyne.Delta{DX: 9999}}); max(p.Position().X, -p.Position().X) > drawtest.Slack {
		t.Errorf("it was dragged to %v", p.Position())
	}
	v.Zoom.TypedRune('0')
	press(v.Zoom, fyne.KeyLeft)
	shows("m/7") // which the list does not hold
	press(v.Zoom, fyne.KeyRight)
	shows("m/399")
	n.SetFile(399, nil)
	s.Until("a picture that is deleted goes", func() bool { return !s.win.covered() })
}

// It scrolls through the room by half a screen a frame.
func TestManyPicturesScrollFastInBoundedMemory(t *testing.T) {
	const frameTime, mostHeap = 16 * time.Millisecond, 150 << 20
	total, every := 10_000, 20
	if os.Getenv("TERTULIA_MEASURE") == "" {
		total, every = 600, 10
	}
	files := make(map[int]chat.File)
	for i := 0; i < total; i += every {
		files[i] = aPhoto
	}
	_, s := inGallery(t, total, photo(t, 640, 480), files)
	heap := func() int64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return int64(m.HeapAlloc)
	}
	l, before, seen := s.win.room.List, heap(), make(map[string]bool)
	var frames []time.Duration
	timed := func(f func()) {
		began := time.Now()
		f()
		frames[len(frames)-1] += time.Since(began)
	}
	for l.Older || l.Anchor > 0 {
		frames = append(frames, 0)
		timed(func() { l.ScrollBy(l.Size().Height / 2) })
		for l.AskedOlder || l.Pictures.NextPending() != nil { // pages and pictures that come count for this frame
			timed(<-s.Posts)
		}
		for key, v := range l.Views {
			if v.Shown > 0 {
				seen[key] = true
			}
		}
	}
	slices.Sort(frames)
	median, grown := frames[len(frames)/2], heap()-before
	t.Logf("%d pictures in %d frames: median %v, 99 in 100 within %v, longest %v; the heap grew by %d MB",
		len(seen), len(frames), median, frames[len(frames)*99/100], frames[len(frames)-1], grown/1e6)
	if len(seen) != len(files) || len(l.Pictures.Slots) > pictures.MaxThumbnails || grown > mostHeap || total == 10_000 && frames[len(frames)*99/100] > frameTime {
		t.Errorf("want %d pictures, frames of %v, %d MB and %d thumbnails; %d are kept", len(files), frameTime, mostHeap>>20, pictures.MaxThumbnails, len(l.Pictures.Slots))
	}
}

func TestProfilePictureIsShownWhenSetAndHiddenWhenRemoved(t *testing.T) {
	n, s := inGallery(t, 6, nil, nil)
	has := func(id string) (has bool) {
		drawtest.Each(s.win.room.List.Views[id].Root, func(o fyne.CanvasObject) {
			p, is := o.(*canvas.Image)
			has = has || is && p.CornerRadius > 0
		})
		return has
	}
	listed := func() (has bool) {
		drawtest.Each(s.win.rooms.List, func(o fyne.CanvasObject) {
			if p, is := o.(*canvas.Image); is && p.CornerRadius > 0 {
				has = true
			}
		})
		return has
	}
	_ = n.SetPortrait(t.Context(), "Bob", []byte("a picture"))
	s.Until("Bob has it, and Carol has not", func() bool { return has("m/3") && !has("m/5") })
	_ = n.SetPortrait(t.Context(), "Bob", nil)
	s.Until("it is gone", func() bool { return !has("m/3") })

	// The messages of a direct conversation have no faces, but its line in the list has one.
	_ = n.Do("direct", func() {
		n.ChangeRoom(n.State.Rooms[0].ID, func(r *chat.Room) { r.Kind, r.With.ID = chat.Direct, "id-Bob" })
	})
	_ = n.SetPortrait(t.Context(), "Bob", []byte("a picture"))
	s.Until("the list has it", listed)
	_ = n.SetPortrait(t.Context(), "Bob", nil)
	s.Until("it is gone there", func() bool { return !listed() })
}
