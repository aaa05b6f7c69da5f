package picture

import (
	"bytes"
	"image"
	"image/draw"
	"image/jpeg"
	"io"

	"tertulia/chat"
)

// Portrait makes a profile picture of the middle of a picture. Nothing but pixels is taken from the file.
func Portrait(r io.Reader) ([]byte, error) {
	const side, best, step = chat.MaxPortraitSide, 88, 15 // pixels; qualities of JPEG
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
	for quality := best; ; quality -= step { // even noise fits in the end
		var out bytes.Buffer
		if err := jpeg.Encode(&out, square, &jpeg.Options{Quality: quality}); err != nil || out.Len() <= chat.MaxPortraitBytes {
			return out.Bytes(), err
		}
	}
}

// IsPortrait reports whether a file is within the limits of a profile picture. It reads only the head.
func IsPortrait(file []byte) bool {
	c, err := jpeg.DecodeConfig(bytes.NewReader(file))
	return err == nil && len(file) <= chat.MaxPortraitBytes && c.Width == c.Height && c.Width <= chat.MaxPortraitSide
}
