package ui

import (
	"context"
	"image"
	"image/draw"
	"io"
	"slices"

	"fyne.io/fyne/v2/canvas"

	"tertulia/chat"
	"tertulia/chat/picture"
)

// Pictures stand in frames of one size, so that nothing moves when they come.
const (
	frameWidth  = 280 // points
	frameHeight = 190

	pixelsAPoint  = 2    // of a thumbnail, for fine screens
	nearlyFills   = 1.25 // how much larger a picture may become to fill its frame, as 4:3 and 16:9 do
	maxThumbnails = 48   // kept, of 850 kB each; others are read again
)

// isPicture reports whether a file is shown in the list.
func isPicture(f *chat.File) bool {
	return f != nil && f.Size <= picture.MaxBytes && slices.Contains([]string{"image/jpeg", "image/png", "image/gif", "image/webp"}, f.Type)
}

// fileRef names the file of a message. Rooms have messages of equal IDs.
type fileRef struct{ room, id string }

func newThumbnails(l *caller, node pictureNode, onRead func(fileRef)) *album[fileRef] {
	return &album[fileRef]{OnRead: onRead, calls: l, most: maxThumbnails, read: func(ctx context.Context, f fileRef) (image.Image, error) {
		p, err := readPicture(ctx, node, f.room, f.id, pixelsAPoint*frameWidth)
		if err != nil {
			return nil, err
		}
		return framed(p, image.Pt(frameWidth, frameHeight).Mul(pixelsAPoint)), nil
	}}
}

// readPicture reads the picture of a message, with at most so many pixels on its longer side.
func readPicture(ctx context.Context, node pictureNode, room, id string, most int) (*image.RGBA, error) {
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

// framed returns a picture in the middle of a frame. One that nearly fills it is cut; around any other is a blur of it.
func framed(p image.Image, size image.Point) *image.RGBA {
	frame := image.NewRGBA(image.Rectangle{Max: size})
	draw.Draw(frame, frame.Rect, image.White, image.Point{}, draw.Src)
	blur := picture.Shrink(picture.Shrink(p, image.Pt(16, 16)), image.Pt(4, 4))
	draw.Draw(frame, frame.Rect, picture.Scale(blur, size), image.Point{}, draw.Over)
	own := p.Bounds().Size()
	across, down := float64(size.X)/float64(own.X), float64(size.Y)/float64(own.Y)
	scale := min(across, down, pixelsAPoint)
	if fills := max(across, down); fills <= nearlyFills*scale {
		scale = fills
	}
	fit := picture.Scale(p, image.Pt(int(float64(own.X)*scale+0.5), int(float64(own.Y)*scale+0.5)))
	draw.Draw(frame, fit.Rect.Add(size.Sub(fit.Rect.Max).Div(2)), fit, image.Point{}, draw.Over)
	return frame
}

// newImage shows a picture that the graphics card scales: the toolkit would do that within a frame.
func newImage(p image.Image, radius float32) *canvas.Image {
	return &canvas.Image{Image: p, ScaleMode: canvas.ImageScaleFastest, CornerRadius: radius}
}

// thumbnailRead draws the row of a picture anew.
func (l *messageList) thumbnailRead(f fileRef) {
	if v := l.views[f.id]; v != nil {
		v.row = row{}
		l.settle()
	}
}

// pictureNode is what pictures are read from.
type pictureNode interface {
	ReadFile(ctx context.Context, room, id string, w io.Writer) error
}
