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
	"tertulia/internal/view/present"
)

// Limits of pictures for pages.
const (
	thumbnailSide = 640  // pixels
	pictureSide   = 2048 // pixels
	jpegQuality   = 82
	maxFilmBytes  = 4 << 20 // larger animated GIFs are sent as still images
	keptPictures  = 1024
	keptBytes     = 32 << 20
)

// drawn is a picture that is safe to send to a page: either re-encoded by this node, so that it contains only
// pixels, or a validated animated GIF. data is nil if decoding failed. Failures are cached too, because they
// can take as long as a successful decode.
type drawn struct {
	mediaType string
	data      []byte
	failure   error // why there is no data
}

type pictureKey struct {
	file  string
	large bool
}

// pictures is an LRU cache of re-encoded pictures, shared by all pages. It processes one picture at a time.
type pictures struct {
	drawing sync.Mutex

	mu    sync.Mutex // guards the fields below
	kept  *simplelru.LRU[pictureKey, drawn]
	bytes int
}

func newPictures() *pictures {
	ps := &pictures{}
	ps.kept, _ = simplelru.NewLRU(keptPictures, func(_ pictureKey, p drawn) { ps.bytes -= len(p.data) }) // fails only for a non-positive size
	return ps
}

// get returns the thumbnail or large version of f. On a cache miss, it calls read to obtain the original.
func (ps *pictures) get(f *chat.File, large bool, read func(io.Writer) error) (drawn, error) {
	key := pictureKey{f.ID, large}
	if !present.IsPicture(f) {
		return drawn{}, nil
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
		return drawn{}, err
	}
	p, err := draw(original.Bytes(), large)
	if err != nil {
		p = drawn{failure: err}
	}
	ps.mu.Lock()
	defer ps.mu.Unlock()
	ps.kept.Add(key, p)
	for ps.bytes += len(p.data); ps.bytes > keptBytes; {
		ps.kept.RemoveOldest()
	}
	return p, nil
}

func (ps *pictures) lookup(key pictureKey) (drawn, bool) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	return ps.kept.Get(key)
}

func draw(file []byte, large bool) (drawn, error) {
	side := thumbnailSide
	if large {
		side = pictureSide
	}
	pixels, err := picture.Decode(file, side)
	if err != nil {
		return drawn{}, err
	}
	if len(file) <= maxFilmBytes && picture.FilmOf(file) != nil {
		return drawn{mediaType: "image/gif", data: file}, nil
	}
	var out bytes.Buffer
	if !pixels.Opaque() {
		err = png.Encode(&out, pixels)
		return drawn{mediaType: "image/png", data: out.Bytes()}, err
	}
	err = jpeg.Encode(&out, pixels, &jpeg.Options{Quality: jpegQuality})
	return drawn{mediaType: "image/jpeg", data: out.Bytes()}, err
}
