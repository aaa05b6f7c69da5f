package pictures

import (
	"context"
	"image"
	"image/draw"
	"io"

	"tertulia/chat/picture"
	"tertulia/internal/present"
)

// Sizes of thumbnails.
const (
	FrameWidth  = 280 // points, of a picture that is about to be sent
	FrameHeight = 190

	PixelsAPoint = 2    // for fine screens
	nearlyFills  = 1.25 // how much larger a picture may become to fill its frame, as 4:3 and 16:9 do

	thumbnailPixels = 640 // on the longer side
	MaxThumbnails   = 48  // kept, of up to 1.6 MB each; others are read again

	MaxTileSide = 220 // points; a larger tile of an album shows a thumbnail
	tilePixels  = 320
	maxTiles    = 128 // kept, of up to 400 kB each
)

// FileRef names the file of a message. Rooms have messages of equal IDs.
type FileRef struct{ Room, ID string }

// NewThumbnails returns an album of the pictures of messages.
func NewThumbnails(l *present.Calls, node PictureNode, onRead func(FileRef)) *Album[FileRef] {
	return &Album[FileRef]{OnRead: onRead, Calls: l, Most: MaxThumbnails, Read: onWhite(node, thumbnailPixels)}
}

// NewTiles is NewThumbnails for the small pictures of albums, of which many more are in view.
func NewTiles(l *present.Calls, node PictureNode, onRead func(FileRef)) *Album[FileRef] {
	return &Album[FileRef]{OnRead: onRead, Calls: l, Most: maxTiles, Read: onWhite(node, tilePixels)}
}

// onWhite reads pictures with at most so many pixels on the longer side. They are white where they were transparent.
func onWhite(node PictureNode, most int) func(context.Context, FileRef) (image.Image, error) {
	return func(ctx context.Context, f FileRef) (image.Image, error) {
		p, err := ReadPicture(ctx, node, f.Room, f.ID, most)
		if err != nil || p.Opaque() {
			return p, err
		}
		ground := image.NewRGBA(p.Rect)
		draw.Draw(ground, p.Rect, image.White, image.Point{}, draw.Src)
		draw.Draw(ground, p.Rect, p, p.Rect.Min, draw.Over)
		return ground, nil
	}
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

// Framed returns a picture in the middle of a frame. One that nearly fills it is cut; around any other it is transparent.
func Framed(p image.Image, size image.Point) *image.RGBA {
	frame := image.NewRGBA(image.Rectangle{Max: size})
	own := p.Bounds().Size()
	across, down := float64(size.X)/float64(own.X), float64(size.Y)/float64(own.Y)
	scale := min(across, down, PixelsAPoint)
	if fills := max(across, down); fills <= nearlyFills*scale {
		scale = fills
	}
	fit := picture.Scale(p, image.Pt(int(float64(own.X)*scale+0.5), int(float64(own.Y)*scale+0.5)))
	middle := fit.Rect.Add(size.Sub(fit.Rect.Max).Div(2))
	draw.Draw(frame, middle, image.White, image.Point{}, draw.Src)
	draw.Draw(frame, middle, fit, image.Point{}, draw.Over)
	return frame
}

// PictureNode is what pictures are read from.
type PictureNode interface {
	ReadFile(ctx context.Context, room, id string, w io.Writer) error
}
