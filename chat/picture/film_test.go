package picture

import (
	"bytes"
	"image"
	"image/color"
	"image/gif"
	"slices"
	"testing"
	"time"
)

var filmGround, filmDot = color.RGBA{A: 255}, color.RGBA{R: 255, A: 255}

// filmFile returns a GIF of a size. Frame i is the pixel i of the top line, in red; the first has a black ground.
func filmFile(t testing.TB, width, height, frames int, disposal ...byte) []byte {
	g := &gif.GIF{Config: image.Config{Width: width, Height: height}, Delay: make([]int, frames), Disposal: make([]byte, frames)}
	copy(g.Disposal, disposal)
	for i := range frames {
		area := image.Rect(i%width, 0, i%width+1, 1)
		if i == 0 {
			area.Max.X = width
		}
		p := image.NewPaletted(area, color.Palette{filmGround, filmDot})
		p.Pix[0] = 1
		g.Image = append(g.Image, p)
	}
	var file bytes.Buffer
	if err := gif.EncodeAll(&file, g); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

func TestGIFFramesAreCompositedByDisposalMethod(t *testing.T) {
	f := FilmOf(filmFile(t, 4, 1, 4, gif.DisposalNone, gif.DisposalPrevious, gif.DisposalBackground))
	for i, want := range []string{"rbbb", "rrbb", "rbrb", "rbwr", "rbbb"} {
		p, lasts := f.Next()
		got := ""
		for x := range 4 {
			got += map[color.RGBA]string{filmGround: "b", filmDot: "r", {255, 255, 255, 255}: "w"}[p.RGBAAt(x, 0)]
		}
		if got != want || lasts != 100*time.Millisecond {
			t.Errorf("frame %d is %s for %v, want %s", i, got, lasts, want)
		}
	}
}

func TestSingleFrameOrOversizedGIFIsNotAnimated(t *testing.T) {
	for name, file := range map[string][]byte{
		"one frame": filmFile(t, 4, 1, 1), "too many frames": filmFile(t, 4, 1, maxFrames+1), "too large": filmFile(t, 60000, 60000, 2), "no GIF": []byte("GIF89a"),
	} {
		if FilmOf(file) != nil {
			t.Errorf("%s: it moves", name)
		}
	}
}

func FuzzADamagedGIFMovesOrStops(f *testing.F) {
	whole := filmFile(f, 4, 1, 3)
	for i := range whole {
		f.Add(whole[:i])
		f.Add(slices.Concat(whole[:i], []byte{0xff}, whole[i+1:]))
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		moving := FilmOf(file)
		for i := 0; moving != nil && i < 4; i++ {
			if p, lasts := moving.Next(); p != nil && (len(p.Pix) > 4*maxFramePixels || lasts < 20*time.Millisecond) {
				t.Fatalf("a frame of %v lasts %v", p.Rect, lasts)
			}
		}
	})
}
