package picture

import (
	"image"

	"github.com/bbrks/go-blurhash"
	"golang.org/x/image/draw"
)

// MaxBlurSide limits the longer side of an image from Unblur, in pixels. A larger image would add no detail.
const MaxBlurSide = 64

// Blur returns a blurred preview of a picture, as a BlurHash of at most 44 bytes. It is "" for an empty picture.
func Blur(img image.Image) string {
	if img.Bounds().Empty() {
		return ""
	}
	small := Shrink(img, image.Pt(MaxBlurSide, MaxBlurSide))
	opaque := image.NewRGBA(small.Rect) // a BlurHash has no transparency
	draw.Draw(opaque, opaque.Rect, image.White, image.Point{}, draw.Src)
	draw.Draw(opaque, opaque.Rect, small, image.Point{}, draw.Over)
	across, down := 5, 4
	if small.Rect.Dy() > small.Rect.Dx() {
		across, down = down, across
	}
	blur, _ := blurhash.Encode(min(across, small.Rect.Dx()), min(down, small.Rect.Dy()), opaque) // fails only for counts outside 1 to 9
	return blur
}

// IsBlur reports whether blur is a valid BlurHash.
func IsBlur(blur string) bool { return Unblur(blur, 1, 1) != nil }

// Unblur renders a BlurHash with the aspect ratio width:height and at most MaxBlurSide pixels on the longer
// side. It returns nil if blur is invalid or a dimension is not positive.
func Unblur(blur string, width, height int) image.Image {
	if width <= 0 || height <= 0 {
		return nil
	}
	scale := min(1, MaxBlurSide/float64(max(width, height)))
	side := func(pixels int) int { return max(int(float64(pixels)*scale+0.5), 1) }
	img, err := blurhash.Decode(blur, side(width), side(height), 1)
	if err != nil {
		return nil
	}
	return img
}
