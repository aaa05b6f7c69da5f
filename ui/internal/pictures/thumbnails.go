package pictures

import (
	"context"
	"image"
	"image/draw"
	"io"
	"runtime/debug"
	"sync"
	"time"

	"tertulia/chat/picture"
	"tertulia/internal/view/present"
)

// Sizes of thumbnails.
const (
	PixelsAPoint = 2 // for fine screens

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
	defer func() { release().Reset(releaseWait) }()
	return picture.Decode(file, most)
}

// releaseWait is how long after the last picture the memory for decoding goes back to the system. A photo takes
// 25 MB or more, which the runtime would keep for minutes.
const releaseWait = 3 * time.Second

var release = sync.OnceValue(func() *time.Timer { return time.AfterFunc(releaseWait, debug.FreeOSMemory) })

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

// PictureNode is what pictures are read from.
type PictureNode interface {
	ReadFile(ctx context.Context, room, id string, w io.Writer) error
}
