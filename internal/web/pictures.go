package web

import (
	"bytes"
	"image/jpeg"
	"image/png"
	"io"
	"sync"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/internal/view/rowview"
)

// Limits of pictures for pages.
const (
	thumbnailSide     = 640  // pixels
	pictureSide       = 2048 // pixels
	jpegQuality       = 82
	maxAnimationBytes = 4 << 20 // larger animated GIFs are sent as still images
	keptPictures      = 1024
	keptBytes         = 32 << 20
)

// encodedPicture is a picture that is safe to send to a page: either re-encoded by this node, so that it contains only
// pixels, or a validated animated GIF. data is nil if decoding failed. Failures are cached too, because they
// can take as long as a successful decode.
type encodedPicture struct {
	mediaType string
	data      []byte
	failure   error // why there is no data
}

type pictureKey struct {
	file  string
	large bool
}

// pictureCache is an LRU cache of re-encoded pictures, shared by all pages. It processes one picture at a time.
type pictureCache struct {
	drawing sync.Mutex

	mu    sync.Mutex // guards the fields below
	kept  *simplelru.LRU[pictureKey, encodedPicture]
	bytes int
}

func newPictureCache() *pictureCache {
	ps := &pictureCache{}
	ps.kept, _ = simplelru.NewLRU(keptPictures, func(_ pictureKey, p encodedPicture) { ps.bytes -= len(p.data) }) // fails only for a non-positive size
	return ps
}

// get returns the thumbnail or large version of f. On a cache miss, it calls read to obtain the original.
func (ps *pictureCache) get(f *chat.File, large bool, read func(io.Writer) error) (encodedPicture, error) {
	key := pictureKey{f.ID, large}
	if !rowview.IsPicture(f) {
		return encodedPicture{}, nil
	}
	if p, ok := ps.lookup(key); ok {
		return p, nil
	}
	ps.drawing.Lock()
	defer ps.drawing.Unlock()
	if p, ok := ps.lookup(key); ok {
		return p, nil
	}
	var original bytes.Buffer
	if err := read(&original); err != nil {
		return encodedPicture{}, err
	}
	p, err := reencode(original.Bytes(), large)
	if err != nil {
		p = encodedPicture{failure: err}
	}
	ps.mu.Lock()
	defer ps.mu.Unlock()
	ps.kept.Add(key, p)
	for ps.bytes += len(p.data); ps.bytes > keptBytes; {
		ps.kept.RemoveOldest()
	}
	return p, nil
}

func (ps *pictureCache) lookup(key pictureKey) (encodedPicture, bool) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	return ps.kept.Get(key)
}

func reencode(file []byte, large bool) (encodedPicture, error) {
	side := thumbnailSide
	if large {
		side = pictureSide
	}
	pixels, err := picture.Decode(file, side)
	if err != nil {
		return encodedPicture{}, err
	}
	if len(file) <= maxAnimationBytes && picture.FilmOf(file) != nil {
		return encodedPicture{mediaType: "image/gif", data: file}, nil
	}
	var out bytes.Buffer
	if !pixels.Opaque() {
		err = png.Encode(&out, pixels)
		return encodedPicture{mediaType: "image/png", data: out.Bytes()}, err
	}
	err = jpeg.Encode(&out, pixels, &jpeg.Options{Quality: jpegQuality})
	return encodedPicture{mediaType: "image/jpeg", data: out.Bytes()}, err
}
