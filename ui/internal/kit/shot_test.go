package kit

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"

	"tertulia/ui/internal/drawtest"
)

func TestIconCanBeDrawn(t *testing.T) {
	test.NewTempApp(t)
	picture := canvas.NewImageFromResource(AppIcon())
	win := test.NewTempWindow(t, picture)
	win.SetPadded(false)
	win.Resize(fyne.NewSize(512, 512))
	img := win.Canvas().Capture()
	drawtest.SavePicture(t, "icon", img)
	if r, g, b, _ := img.At(256, 172).RGBA(); r>>8 != 0xd9 || g>>8 != 0x67 || b>>8 != 0x3d {
		t.Errorf("the uppermost head is drawn in %x %x %x", r>>8, g>>8, b>>8)
	}
}
