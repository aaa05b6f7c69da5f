package kit

import (
	"image"
	"image/color"
	"strings"
	"testing"

	"fyne.io/fyne/v2/test"
	"rsc.io/qr"

	"tertulia/internal/testing/fakenode"
)

func TestQRCodeIsBlackOnWhiteWithQuietZoneAtAnySize(t *testing.T) {
	test.NewTempApp(t)
	link := fakenode.LongInvite()
	p := NewQRPicture()
	if !p.Set(link) {
		t.Fatal("no code for a long link")
	}
	code, err := qr.Encode(strings.ToUpper(link), qr.L)
	if err != nil {
		t.Fatal(err)
	}
	black := func(img image.Image, x, y int) bool { return img.At(x, y) == color.Color(color.Black) }
	for _, side := range []int{280, 281, 413, 560, 840} {
		img := p.draw(side, side+7)
		module := side / (code.Size + 8)
		left, top := (side-module*code.Size)/2, (side+7-module*code.Size)/2
		if left < 4*module || top < 4*module {
			t.Errorf("at %d the quiet zone is %d by %d pixels, modules of %d", side, left, top, module)
		}
		for y := range side + 7 {
			for x := range side {
				mx, my := (x-left+module)/module-1, (y-top+module)/module-1
				if want := code.Black(mx, my); black(img, x, y) != want {
					t.Fatalf("at %d the pixel %d, %d is black: %v", side, x, y, !want)
				}
			}
		}
	}
	if p.Set("tertulia:" + strings.Repeat("a", 5000)); p.code != nil {
		t.Error("a code for what no code can hold")
	}
}
