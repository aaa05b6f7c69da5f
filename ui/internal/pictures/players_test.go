package pictures

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/color"
	"image/gif"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/present"
)

type oneFile []byte

func (f oneFile) ReadFile(_ context.Context, _, _ string, w io.Writer) error {
	_, err := w.Write(f)
	return err
}

func TestUnwatchedGIFLeavesNoTimerRunning(t *testing.T) {
	var file bytes.Buffer
	dot := image.NewPaletted(image.Rect(0, 0, 1, 1), color.Palette{color.Black})
	if err := gif.EncodeAll(&file, &gif.GIF{Image: []*image.Paletted{dot, dot}, Delay: []int{10, 10}}); err != nil {
		t.Fatal(err)
	}
	synctest.Test(t, func(t *testing.T) {
		posts := make(chan func(), 64)
		session := present.Open(fakenode.New(), nil, locale.English, func(f func()) { posts <- f })
		session.OnSnapshot, session.OnFailure = func(*present.Snapshot) {}, func(error) {}
		go session.Run(t.Context())
		watched, frames := true, map[FileRef]int{}
		p := &Players{Calls: session.Calls, Node: oneFile(file.Bytes()), Watched: func() bool { return watched }}
		p.OnFrame = func(f FileRef, _ *image.RGBA) { frames[f]++ }
		second := func() (wakes int) { // of the test's own clock
			clear(frames)
			for end := time.After(time.Second + time.Millisecond); ; wakes++ {
				select {
				case f := <-posts:
					f()
				case <-end:
					return wakes
				}
			}
		}
		var many []FileRef
		for i := range maxPlaying + 2 {
			many = append(many, FileRef{ID: fmt.Sprint(i)})
		}
		p.Play(many...)
		if second(); len(frames) != maxPlaying || frames[many[2]] != 11 {
			t.Errorf("frames in a second: %v", frames)
		}
		p.Play()
		if wakes := second(); wakes > 0 {
			t.Errorf("out of view, the window woke %d times", wakes)
		}
		p.Play(many[0])
		second()
		watched = false
		if wakes := second(); wakes != 1 || len(frames) > 0 || second() > 0 {
			t.Errorf("covered, the window woke %d times, for %v", wakes, frames)
		}
	})
}
