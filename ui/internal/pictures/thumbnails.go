package pictures

import (
	"context"
	"image"
	"image/draw"
	"io"

	"tertulia/chat/picture"
	"tertulia/internal/present"
)

// Pictures stand in frames of one size, so that nothing moves when they come.
const (
	FrameWidth  = 280 // points
	FrameHeight = 190

	PixelsAPoint  = 2    // of a thumbnail, for fine screens
	nearlyFills   = 1.25 // how much larger a picture may become to fill its frame, as 4:3 and 16:9 do
	MaxThumbnails = 48   // kept, of 850 kB each; others are read again
)

// FileRef names the file of a message. Rooms have messages of equal IDs.
type FileRef struct{ Room, ID string }

// NewThumbnails returns an album of the pictures of messages, each in its frame.
func NewThumbnails(l *present.Calls, node PictureNode, onRead func(FileRef)) *Album[FileRef] {
	return &Album[FileRef]{OnRead: onRead, Calls: l, Most: MaxThumbnails, Read: func(ctx context.Context, f FileRef) (image.Image, error) {
		p, err := ReadPicture(ctx, node, f.Room, f.ID, PixelsAPoint*FrameWidth)
		if err != nil {
			return nil, err
		}
		return Framed(p, image.Pt(FrameWidth, FrameHeight).Mul(PixelsAPoint)), nil
	}}
}

// ReadPicture reads the picture of a message, with at most so many pixels on its longer side.
func ReadPicture(ctx context.Context, node PictureNode, room, id string, most int) (*image.RGBA, error) {
	var file pictureBytes
	if err := node.ReadFile(ctx, room, id, &file); err != nil {
		return nil, err
	}
	return picture.Decode(file, most)
}

// pictureBytes takes no more than a picture may have: a message can lie about the size of its file.
type pictureBytes []byte

// Write implements io.Writer.
func (b *pictureBytes) Write(p []byte) (int, error) {
	if len(*b)+len(p) > picture.MaxBytes {
		return 0, picture.ErrTooLarge
	}
	*b = append(*b, p...)
	return len(p), nil
}

// Framed returns a picture in the middle of a frame. One that nearly fills it is cut; around any other is a blur of it.
func Framed(p image.Image, size image.Point) *image.RGBA {
	frame := image.NewRGBA(image.Rectangle{Max: size})
	draw.Draw(frame, frame.Rect, image.White, image.Point{}, draw.Src)
	blur := picture.Shrink(picture.Shrink(p, image.Pt(16, 16)), image.Pt(4, 4))
	draw.Draw(frame, frame.Rect, picture.Scale(blur, size), image.Point{}, draw.Over)
	own := p.Bounds().Size()
	across, down := float64(size.X)/float64(own.X), float64(size.Y)/float64(own.Y)
	scale := min(across, down, PixelsAPoint)
	if fills := max(across, down); fills <= nearlyFills*scale {
		scale = fills
	}
	fit := picture.Scale(p, image.Pt(int(float64(own.X)*scale+0.5), int(float64(own.Y)*scale+0.5)))
	draw.Draw(frame, fit.Rect.Add(size.Sub(fit.Rect.Max).Div(2)), fit, image.Point{}, draw.Over)
	return frame
}

// PictureNode is what pictures are read from.
type PictureNode interface {
	ReadFile(ctx context.Context, room, id string, w io.Writer) error
}
