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
	PixelsAPoint = 2 // for high-DPI screens

	thumbnailPixels = 640 // on the longer side
	MaxThumbnails   = 48  // cache capacity, at up to 1.6 MB each

	MaxTileSide = 220 // points; a larger album tile uses a full-size thumbnail
	tilePixels  = 320
	maxTiles    = 128 // cache capacity, at up to 400 kB each
)

// FileRef identifies a message's attachment. It includes the room because message IDs are not unique across
// rooms.
type FileRef struct{ Room, ID string }

// NewThumbnails returns a cache for the thumbnails of pictures in messages.
func NewThumbnails(l *present.Calls, node PictureNode, onRead func(FileRef)) *Cache[FileRef] {
	return &Cache[FileRef]{OnRead: onRead, Calls: l, Most: MaxThumbnails, Read: onWhite(node, thumbnailPixels)}
}

// NewTiles is like NewThumbnails for the smaller tiles of albums, of which many more are visible at once.
func NewTiles(l *present.Calls, node PictureNode, onRead func(FileRef)) *Cache[FileRef] {
	return &Cache[FileRef]{OnRead: onRead, Calls: l, Most: maxTiles, Read: onWhite(node, tilePixels)}
}

// onWhite returns a loader that limits pictures to the given pixels on the longer side and fills transparent
// areas with white.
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

// ReadPicture reads and decodes a message's picture, limited to the given pixels on its longer side.
func ReadPicture(ctx context.Context, node PictureNode, room, id string, most int) (*image.RGBA, error) {
	var file pictureBytes
	if err := node.ReadFile(ctx, room, id, &file); err != nil {
		return nil, err
	}
	defer func() { release().Reset(releaseWait) }()
	return picture.Decode(file, most)
}

// releaseWait is the delay after the last decode before free memory is returned to the OS. Decoding a photo
// takes 25 MB or more, which the runtime would otherwise keep for minutes.
const releaseWait = 3 * time.Second

var release = sync.OnceValue(func() *time.Timer { return time.AfterFunc(releaseWait, debug.FreeOSMemory) })

// pictureBytes is a buffer limited to picture.MaxBytes, because the file size claimed by a message cannot be
// trusted.
type pictureBytes []byte

// Write implements io.Writer.
func (b *pictureBytes) Write(p []byte) (int, error) {
	if len(*b)+len(p) > picture.MaxBytes {
		return 0, picture.ErrTooLarge
	}
	*b = append(*b, p...)
	return len(p), nil
}

// PictureNode is the part of a node that pictures are read from.
type PictureNode interface {
	ReadFile(ctx context.Context, room, id string, w io.Writer) error
}
