package picture

import (
	"image"
	"image/color"
	"image/draw"
	"math"
	"strings"
	"testing"
)

func TestBlurPreservesColourLayout(t *testing.T) {
	p := image.NewRGBA(image.Rect(0, 0, 300, 900)) // its lowest third stays transparent
	draw.Draw(p, image.Rect(0, 0, 300, 300), image.NewUniform(color.RGBA{R: 255, A: 255}), image.Point{}, draw.Src)
	draw.Draw(p, image.Rect(0, 300, 300, 600), image.NewUniform(color.RGBA{B: 255, A: 255}), image.Point{}, draw.Src)
	got := Unblur(Blur(p), 300, 900)
	if size := got.Bounds().Size(); size != image.Pt(21, MaxBlurSide) {
		t.Fatalf("the preview has %v pixels", size)
	}
	for y, want := range map[int][3]bool{8: {true, false, false}, 32: {false, false, true}, 58: {true, true, true}} {
		r, g, b, _ := got.At(10, y).RGBA()
		if bright := [3]bool{r > 0xb000, g > 0xb000, b > 0xb000}; bright != want {
			t.Errorf("row %d is %v", y, got.At(10, y))
		}
	}
	if blur := Blur(new(image.RGBA)); blur != "" {
		t.Errorf("an empty picture has the blur %q", blur)
	}
}

func TestUnblurReturnsNilForInvalidBlurOrSize(t *testing.T) {
	for _, blur := range []string{"", "0", "00TI:", "00TI:jj", "00TI<j", "\xff0TI:j", "~" + strings.Repeat("0", 43), strings.Repeat("|", 1<<20)} {
		if Unblur(blur, 4, 3) != nil {
			t.Errorf("%.20q was drawn", blur)
		}
	}
	if Unblur("00TI:j", 0, 3) != nil || Unblur("00TI:j", 3, -1) != nil {
		t.Error("a preview without a size was drawn")
	}
}

func FuzzAnyBlurOfAnySizeIsDrawnSmall(f *testing.F) {
	f.Add("|"+strings.Repeat("~", 165), math.MaxInt, math.MaxInt)
	f.Add("00~~~~", 1, math.MaxInt)
	f.Fuzz(func(t *testing.T, blur string, width, height int) {
		if p := Unblur(blur, width, height); p != nil && (p.Bounds().Empty() || !p.Bounds().In(image.Rect(0, 0, MaxBlurSide, MaxBlurSide))) {
			t.Errorf("the preview has %v pixels", p.Bounds())
		}
	})
}
