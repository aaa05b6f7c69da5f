// Package picture decodes untrusted images with bounded memory and time.
package picture

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/color"
	_ "image/gif" // its first frame
	_ "image/jpeg"
	_ "image/png"
	"sync"

	"golang.org/x/image/draw"
)

// Limits on decoded pictures.
const (
	MaxBytes  = 20 << 20
	maxPixels = 64_000_000 // at 8 bits per channel; half as many at 16
	maxScans  = 64         // in a progressive JPEG; a tiny scan can cost a pass over all pixels
)

// Errors for files that cannot be displayed.
var (
	ErrTooLarge = errors.New("picture: too large")
	ErrBroken   = errors.New("picture: no JPEG, PNG, GIF or still WebP")
)

// decoding serializes decodes, since a large picture briefly takes hundreds of MB.
var decoding sync.Mutex

// Decode decodes a picture, applies its Exif orientation, and shrinks it so that its longer side does not
// exceed most pixels.
func Decode(file []byte, most int) (*image.RGBA, error) {
	orientation := orientationOf(file)
	if _, err := check(file); err != nil {
		return nil, err
	}
	decoding.Lock()
	defer decoding.Unlock()
	whole, _, err := image.Decode(bytes.NewReader(file))
	if err != nil || whole.Bounds().Empty() {
		return nil, errors.Join(ErrBroken, err)
	}
	return upright(Shrink(whole, image.Pt(most, most)), orientation), nil
}

// Size returns a picture's dimensions after applying its Exif orientation, without decoding the pixels.
func Size(file []byte) (image.Point, error) {
	size, err := check(file)
	if transforms[orientationOf(file)].swap {
		size.X, size.Y = size.Y, size.X
	}
	return size, err
}

// IsSize reports whether the dimensions are positive and within Decode's pixel limit.
func IsSize(width, height int) bool { return width > 0 && height > 0 && width <= maxPixels/height }

// check enforces the limits before any pixels are allocated. It returns the dimensions, ignoring orientation.
func check(file []byte) (image.Point, error) {
	c, format, err := image.DecodeConfig(bytes.NewReader(file))
	if err != nil {
		return image.Point{}, fmt.Errorf("%w: %w", ErrBroken, err)
	}
	if webpChunk(file, "ANIM") != nil { // the decoder reads the size of an animation, but none of its frames
		return image.Point{}, ErrBroken
	}
	pixels := maxPixels
	if c.ColorModel == color.RGBA64Model || c.ColorModel == color.NRGBA64Model || c.ColorModel == color.Gray16Model {
		pixels /= 2
	}
	if len(file) > MaxBytes || c.Width > pixels/max(c.Height, 1) {
		return image.Point{}, ErrTooLarge
	}
	if format == "jpeg" && bytes.Count(file, []byte{0xff, markerScan, 0}) > maxScans {
		return image.Point{}, ErrTooLarge
	}
	return image.Pt(c.Width, c.Height), nil
}

// Shrink returns a copy of p, scaled down if needed to fit box, with the same aspect ratio.
func Shrink(p image.Image, box image.Point) *image.RGBA {
	size := p.Bounds().Size()
	if size.X > box.X {
		size = image.Pt(box.X, max(size.Y*box.X/size.X, 1))
	}
	if size.Y > box.Y {
		size = image.Pt(max(size.X*box.Y/size.Y, 1), box.Y)
	}
	if p.Bounds().Dx() > 2*size.X { // a single step would sample too few pixels
		p = Scale(p, size.Mul(2))
	}
	return Scale(p, size)
}

// Scale returns a copy of p resized to size.
func Scale(p image.Image, size image.Point) *image.RGBA {
	to := image.NewRGBA(image.Rectangle{Max: size})
	draw.ApproxBiLinear.Scale(to, to.Rect, p, p.Bounds(), draw.Src, nil)
	return to
}
