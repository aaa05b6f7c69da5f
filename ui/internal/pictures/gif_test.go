package pictures

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/color"
	"image/gif"
	"io"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"tertulia/internal/fakenode"
	"tertulia/internal/locale"
	"tertulia/internal/present"
)

var black, red = color.RGBA{A: 255}, color.RGBA{R: 255, A: 255}

// gifOf returns a GIF of a size. Frame i is the pixel i of the top line, in red; the first has a black ground.
func gifOf(t testing.TB, width, height, frames int, disposal ...byte) []byte {
	g := &gif.GIF{Config: image.Config{Width: width, Height: height}, Delay: make([]int, frames), Disposal: make([]byte, frames)}
	copy(g.Disposal, disposal)
	for i := range frames {
		area := image.Rect(i%width, 0, i%width+1, 1)
		if i == 0 {
			area.Max.X = width
		}
		p := image.NewPaletted(area, color.Palette{black, red})
		p.Pix[0] = 1
		g.Image = append(g.Image, p)
	}
	var file bytes.Buffer
	if err := gif.EncodeAll(&file, g); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

func TestFramesLieOnWhatTheOnesBeforeHaveLeft(t *testing.T) {
	f := filmOf(gifOf(t, 4, 1, 4, gif.DisposalNone, gif.DisposalPrevious, gif.DisposalBackground))
	for i, want := range []string{"rbbb", "rrbb", "rbrb", "rbwr", "rbbb"} {
		p, lasts := f.next()
		got := ""
		for x := range 4 {
			got += map[color.RGBA]string{black: "b", red: "r", {255, 255, 255, 255}: "w"}[p.RGBAAt(x, 0)]
		}
		if got != want || lasts != 100*time.Millisecond {
			t.Errorf("frame %d is %s for %v, want %s", i, got, lasts, want)
		}
	}
}

func TestAGIFBeyondTheLimitsStaysStill(t *testing.T) {
	for name, file := range map[string][]byte{
		"one frame": gifOf(t, 4, 1, 1), "too many frames": gifOf(t, 4, 1, maxFrames+1), "too large": gifOf(t, 60000, 60000, 2), "no GIF": []byte("GIF89a"),
	} {
		if filmOf(file) != nil {
			t.Errorf("%s: it moves", name)
		}
	}
}

func FuzzADamagedGIFMovesOrStops(f *testing.F) {
	whole := gifOf(f, 4, 1, 3)
	for i := range whole {
		f.Add(whole[:i])
		f.Add(slices.Concat(whole[:i], []byte{0xff}, whole[i+1:]))
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		moving := filmOf(file)
		for i := 0; moving != nil && i < 4; i++ {
			if p, lasts := moving.next(); p != nil && (len(p.Pix) > 4*maxFramePixels || lasts < 20*time.Millisecond) {
				t.Fatalf("a frame of %v lasts %v", p.Rect, lasts)
			}
		}
	})
}

type oneFile []byte

func (f oneFile) ReadFile(_ context.Context, _, _ string, w io.Writer) error {
	_, err := w.Write(f)
	return err
}

func TestAGIFThatNobodySeesLeavesNoTimer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		posts := make(chan func(), 64)
		session := present.Open(fakenode.New(), nil, locale.English, func(f func()) { posts <- f })
		session.OnSnapshot, session.OnFailure = func(*present.Snapshot) {}, func(error) {}
		go session.Run(t.Context())
		watched, frames := true, map[FileRef]int{}
		p := &Players{Calls: session.Calls, Node: oneFile(gifOf(t, 4, 1, 3)), Watched: func() bool { return watched }}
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
