package picture

import (
	"bytes"
	"image"
	"image/draw"
	"image/jpeg"
	"io"

	"tertulia/chat"
)

// Portrait crops a picture to its central square and encodes it as a profile picture, without any metadata.
func Portrait(r io.Reader) ([]byte, error) {
	const side, best, step = chat.MaxPortraitSide, 88, 15 // pixels; initial JPEG quality and its decrement
	file, err := io.ReadAll(io.LimitReader(r, MaxBytes+1))
	if err != nil {
		return nil, err
	}
	p, err := Decode(file, 6*side)
	if err != nil {
		return nil, err
	}
	short := min(p.Rect.Dx(), p.Rect.Dy())
	square := image.NewRGBA(image.Rect(0, 0, short, short))
	draw.Draw(square, square.Rect, image.White, image.Point{}, draw.Src)
	draw.Draw(square, square.Rect, p, p.Rect.Max.Sub(square.Rect.Max).Div(2), draw.Over)
	square = Shrink(square, image.Pt(side, side))
	for quality := best; ; quality -= step { // terminates: even noise fits at low quality
		var out bytes.Buffer
		err := jpeg.Encode(&out, square, &jpeg.Options{Quality: quality})
		if err != nil || out.Len() <= chat.MaxPortraitBytes {
			return out.Bytes(), err
		}
	}
}

// IsPortrait reports whether file is within the limits of a profile picture. It decodes only the header.
func IsPortrait(file []byte) bool {
	c, err := jpeg.DecodeConfig(bytes.NewReader(file))
	if err != nil || len(file) > chat.MaxPortraitBytes {
		return false
	}
	return c.Width == c.Height && c.Width <= chat.MaxPortraitSide
}
