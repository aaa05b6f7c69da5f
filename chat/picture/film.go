package picture

import (
	"bytes"
	"encoding/binary"
	"image"
	"image/draw"
	"image/gif"
	"io"
	"time"
)

// Limits for animating a GIF. A larger GIF is shown as a still picture.
const (
	maxFrames      = 2000
	maxFramePixels = 1280 * 1024
	pixelTime      = 50 * time.Nanosecond // minimum frame duration per pixel and per encoded byte
)

// GIF block introducers, and the label of the graphic control extension.
const (
	gifExtension = 0x21
	gifImage     = 0x2c
	gifControl   = 0xf9
)

// Film decodes an animated GIF one frame at a time, so long animations need no extra memory. Package gif can
// decode only all frames or the first, so each frame is passed to it as a separate file.
type Film struct {
	head   []byte // file header and global color table
	bounds image.Rectangle
	frames []frame
	at     int // index of the next frame

	canvas *image.RGBA    // background for the next frame
	shown  [2]*image.RGBA // double buffer
}

// frame holds the encoded blocks of one GIF frame.
type frame struct{ control, pixels []byte }

// FilmOf indexes the frames of a GIF without decoding them. It returns nil if file is not a GIF, has only one
// frame or exceeds the limits.
func FilmOf(file []byte) *Film {
	const screen, descriptor, control = 13, 10, 8 // bytes
	c, err := gif.DecodeConfig(bytes.NewReader(file))
	isEmpty := c.Width == 0 || c.Height == 0
	if err != nil || isEmpty || c.Width > maxFramePixels/c.Height {
		return nil
	}
	at := screen + paletteBytes(file[10])
	f := &Film{head: file[:at], bounds: image.Rect(0, 0, c.Width, c.Height)}
	var next frame
	for at+descriptor < len(file) && (file[at] == gifExtension || file[at] == gifImage) {
		from := at
		if file[at] == gifExtension {
			at = skipBlocks(file, at+2)
			if file[from+1] == gifControl && at == from+control {
				next.control = file[from:at]
			}
			continue
		}
		at = skipBlocks(file, at+descriptor+paletteBytes(file[at+descriptor-1])+1)
		if at > len(file) {
			break // truncated file
		}
		if len(f.frames) == maxFrames {
			return nil
		}
		next.pixels = file[from:at]
		f.frames = append(f.frames, next)
		next = frame{}
	}
	if len(f.frames) < 2 {
		return nil
	}
	return f
}

// paletteBytes returns the size of the color table described by a GIF flags byte.
func paletteBytes(flags byte) int { return int(flags>>7) * 3 << (flags&7 + 1) }

// skipBlocks returns the offset after the data sub-blocks that start at offset at. The result exceeds
// len(file) if the file is truncated.
func skipBlocks(file []byte, at int) int {
	for at < len(file) && file[at] != 0 {
		at += int(file[at]) + 1
	}
	return at + 1
}

// Next returns the next frame and its duration, looping at the end, or nil if the frame is corrupt. The image
// stays valid until the second following call.
func (f *Film) Next() (*image.RGBA, time.Duration) {
	if f.canvas == nil {
		f.canvas = image.NewRGBA(f.bounds)
		f.shown = [2]*image.RGBA{image.NewRGBA(f.bounds), image.NewRGBA(f.bounds)}
	}
	if f.at == 0 {
		draw.Draw(f.canvas, f.canvas.Rect, image.White, image.Point{}, draw.Src)
	}
	now := f.frames[f.at]
	f.at = (f.at + 1) % len(f.frames)
	oneFrame := io.MultiReader(bytes.NewReader(f.head), bytes.NewReader(now.control), bytes.NewReader(now.pixels))
	part, err := gif.Decode(oneFrame)
	if err != nil {
		return nil, 0
	}
	f.shown[0], f.shown[1] = f.shown[1], f.shown[0]
	p := f.shown[0]
	copy(p.Pix, f.canvas.Pix)
	draw.Draw(p, part.Bounds(), part, part.Bounds().Min, draw.Over)

	var disposal byte
	var hundredths uint16
	if now.control != nil {
		disposal = now.control[3] >> 2 & 7
		hundredths = binary.LittleEndian.Uint16(now.control[4:])
	}
	if disposal != gif.DisposalPrevious {
		copy(f.canvas.Pix, p.Pix)
	}
	if disposal == gif.DisposalBackground {
		draw.Draw(f.canvas, part.Bounds(), image.White, image.Point{}, draw.Src)
	}
	if hundredths < 2 { // treat very short delays as 100 ms, like browsers
		hundredths = 10
	}
	delay := time.Duration(hundredths) * 10 * time.Millisecond
	minDelay := time.Duration(p.Rect.Dx()*p.Rect.Dy()+len(now.pixels)) * pixelTime
	return p, max(delay, minDelay)
}
