// Package picture reads pictures that anybody may have made, within limits of memory and time.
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

// Limits of a picture that is read.
const (
	MaxBytes  = 20 << 20
	maxPixels = 64_000_000 // of 8 bits a colour; half as many of 16
	maxScans  = 64         // of a progressive JPEG: each may go over all pixels, and takes only a few bytes
)

// Why a file is not shown.
var (
	ErrTooLarge = errors.New("picture: too large")
	ErrBroken   = errors.New("picture: no JPEG, PNG, GIF or still WebP")
)

// decoding is held while a picture is decoded, since a large one takes hundreds of MB for a moment.
var decoding sync.Mutex

// Decode returns the picture in a file with the right side up, and with at most so many pixels on its longer side.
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

// Size returns the size of the picture in a file with the right side up. It decodes no pixels.
func Size(file []byte) (image.Point, error) {
	size, err := check(file)
	if turns[orientationOf(file)].swap {
		size.X, size.Y = size.Y, size.X
	}
	return size, err
}

// IsSize reports whether a picture that Decode reads can have a size.
func IsSize(width, height int) bool { return width > 0 && height > 0 && width <= maxPixels/height }

// check refuses a picture before it takes memory, or returns its size as it is stored.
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
	if len(file) > MaxBytes || c.Width > pixels/max(c.Height, 1) || format == "jpeg" && bytes.Count(file, []byte{0xff, markerScan, 0}) > maxScans {
		return image.Point{}, ErrTooLarge
	}
	return image.Pt(c.Width, c.Height), nil
}

// Shrink returns a copy of p that fits into a box.
func Shrink(p image.Image, box image.Point) *image.RGBA {
	size := p.Bounds().Size()
	if size.X > box.X {
		size = image.Pt(box.X, max(size.Y*box.X/size.X, 1))
	}
	if size.Y > box.Y {
		size = image.Pt(max(size.X*box.Y/size.Y, 1), box.Y)
	}
	if p.Bounds().Dx() > 2*size.X { // one step would look at too few of the pixels
		p = Scale(p, size.Mul(2))
	}
	return Scale(p, size)
}

// Scale returns a copy of p that has a size.
func Scale(p image.Image, size image.Point) *image.RGBA {
	to := image.NewRGBA(image.Rectangle{Max: size})
	draw.ApproxBiLinear.Scale(to, to.Rect, p, p.Bounds(), draw.Src, nil)
	return to
}
