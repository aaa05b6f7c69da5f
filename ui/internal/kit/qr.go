package kit

import (
	"image"
	"image/color"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"rsc.io/qr"
)

// QrPicture draws a QR code. It is black on white in every theme, aligns modules to whole screen pixels, and
// includes the quiet zone that scanners need.
type QrPicture struct {
	Raster *canvas.Raster
	code   *qr.Code
}

const sizeQR float32 = 292 // 4 pixels a module up to version 12, 3 up to 16

const quietZone = 4 // modules, ISO/IEC 18004

// NewQRPicture returns a picture without a code.
func NewQRPicture() *QrPicture {
	p := &QrPicture{}
	p.Raster = canvas.NewRaster(p.draw)
	p.Raster.SetMinSize(fyne.NewSize(sizeQR, sizeQR))
	return p
}

// Set shows a case-insensitive link, or nothing for "". It reports false if the link is too long. The link is
// encoded in upper case, which takes a third less space.
func (p *QrPicture) Set(link string) bool { return p.SetExact(strings.ToUpper(link)) }

// SetExact is like Set, but preserves case, as web URLs require.
func (p *QrPicture) SetExact(link string) bool {
	p.code = nil
	var err error
	if link != "" {
		p.code, err = qr.Encode(link, qr.L)
	}
	p.Raster.Refresh()
	return err == nil
}

func (p *QrPicture) draw(w, h int) image.Image {
	img := image.NewPaletted(image.Rect(0, 0, w, h), color.Palette{color.White, color.Black})
	if p.code == nil {
		return img
	}
	module := min(w, h) / (p.code.Size + 2*quietZone)
	left, top := (w-module*p.code.Size)/2, (h-module*p.code.Size)/2
	for y := range p.code.Size * module {
		for x := range p.code.Size * module {
			if p.code.Black(x/module, y/module) {
				img.SetColorIndex(left+x, top+y, 1)
			}
		}
	}
	return img
}
