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

// Limits of a GIF that moves. Any other stays a still picture.
const (
	maxFrames      = 2000
	maxFramePixels = 1280 * 1024
	pixelTime      = 50 * time.Nanosecond // a frame lasts at least so long for each pixel and each byte of it
)

// The signs that begin the blocks of a GIF, and the label of the extension that controls a frame.
const (
	gifExtension, gifImage = 0x21, 0x2c
	gifControl             = 0xf9
)

// Film decodes a GIF one frame at a time, so that its length costs no memory. Package gif decodes all frames or the
// first, so it gets each frame as a file of its own.
type Film struct {
	head   []byte // of the file, with its colours
	bounds image.Rectangle
	frames []frame
	at     int // the frame that comes next

	canvas *image.RGBA    // what the next frame is drawn on
	shown  [2]*image.RGBA // one is on the screen while the other is drawn
}

// frame is the blocks of one picture in a GIF.
type frame struct{ control, pixels []byte }

// FilmOf returns the film in a file, or nil if that is no GIF, has only one frame, or is beyond the limits.
// It decodes no frame.
func FilmOf(file []byte) *Film {
	const screen, descriptor, control = 13, 10, 8 // bytes
	c, err := gif.DecodeConfig(bytes.NewReader(file))
	if err != nil || c.Width == 0 || c.Height == 0 || c.Width > maxFramePixels/c.Height {
		return nil
	}
	at := screen + paletteBytes(file[10])
	f := &Film{head: file[:at], bounds: image.Rect(0, 0, c.Width, c.Height)}
	var next frame
	for at+descriptor < len(file) && (file[at] == gifExtension || file[at] == gifImage) {
		from := at
		if file[at] == gifExtension {
			if at = skipBlocks(file, at+2); file[from+1] == gifControl && at == from+control {
				next.control = file[from:at]
			}
			continue
		}
		if at = skipBlocks(file, at+descriptor+paletteBytes(file[at+descriptor-1])+1); at > len(file) {
			break // the file is cut short
		}
		if len(f.frames) == maxFrames {
			return nil
		}
		next.pixels = file[from:at]
		f.frames, next = append(f.frames, next), frame{}
	}
	if len(f.frames) < 2 {
		return nil
	}
	return f
}

// paletteBytes returns the length of the colours that a byte of flags announces.
func paletteBytes(flags byte) int { return int(flags>>7) * 3 << (flags&7 + 1) }

// skipBlocks returns where the chain of blocks that begins at a place ends: beyond the file, if that is cut short.
func skipBlocks(file []byte, at int) int {
	for at < len(file) && file[at] != 0 {
		at += int(file[at]) + 1
	}
	return at + 1
}

// Next returns the next picture and how long it lasts, or nil if that frame is broken. After the last comes the
// first. The picture stays as it is during one more call.
func (f *Film) Next() (*image.RGBA, time.Duration) {
	if f.canvas == nil {
		f.canvas, f.shown = image.NewRGBA(f.bounds), [2]*image.RGBA{image.NewRGBA(f.bounds), image.NewRGBA(f.bounds)}
	}
	if f.at == 0 {
		draw.Draw(f.canvas, f.canvas.Rect, image.White, image.Point{}, draw.Src)
	}
	now := f.frames[f.at]
	f.at = (f.at + 1) % len(f.frames)
	part, err := gif.Decode(io.MultiReader(bytes.NewReader(f.head), bytes.NewReader(now.control), bytes.NewReader(now.pixels)))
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
		disposal, hundredths = now.control[3]>>2&7, binary.LittleEndian.Uint16(now.control[4:])
	}
	if disposal != gif.DisposalPrevious {
		copy(f.canvas.Pix, p.Pix)
	}
	if disposal == gif.DisposalBackground {
		draw.Draw(f.canvas, part.Bounds(), image.White, image.Point{}, draw.Src)
	}
	if hundredths < 2 { // as browsers have it
		hundredths = 10
	}
	return p, max(time.Duration(hundredths)*10*time.Millisecond, time.Duration(p.Rect.Dx()*p.Rect.Dy()+len(now.pixels))*pixelTime)
}
