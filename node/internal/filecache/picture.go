package filecache

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"strings"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/ordering"
	"tertulia/storage/files"
)

// IsPicture reports whether a file is a picture by its type. Only such a one has a size, a blur or an album.
func IsPicture(f *ordering.File) bool { return strings.HasPrefix(f.Type, "image/") }

// describe notes the size of a stored picture, and its blur if that is wanted. A file that cannot be read
// as a picture goes without them.
func (c *Cache) describe(f *ordering.File, blur bool) {
	if !IsPicture(f) || f.Size > picture.MaxBytes {
		return
	}
	stored, err := c.Store.Read(files.ID(f.ID))
	if err != nil {
		return
	}
	defer stored.Close()
	file := bytes.NewBuffer(make([]byte, 0, f.Size))
	if stored.WriteTo(file, f.Key) != nil {
		return
	}
	size, err := picture.Size(file.Bytes())
	if err != nil {
		return
	}
	f.Picture.Width, f.Picture.Height = uint32(size.X), uint32(size.Y) //nolint:gosec // within the limit of pixels
	if !blur {
		return
	}
	if small, err := picture.Decode(file.Bytes(), picture.MaxBlurSide); err == nil {
		f.Picture.Blur = picture.Blur(small)
	}
}

// SetAlbum puts a picture into the album that a client calls so, or into none if name is "".
func SetAlbum(f *ordering.File, name string) {
	if clear(f.Picture.Album[:]); name != "" && IsPicture(f) {
		sum := sha256.Sum256([]byte(name))
		copy(f.Picture.Album[:], sum[:])
	}
}

// AlbumOf returns the album of a file as people's programs see it, "" if it has none.
func AlbumOf(f *ordering.File) string {
	if f.Picture.Album == [len(f.Picture.Album)]byte{} || !IsPicture(f) {
		return ""
	}
	return hex.EncodeToString(f.Picture.Album[:])
}

// showPicture gives shown what the author says of a picture, as far as a picture can be so.
func showPicture(shown *chat.File, f *ordering.File) {
	width, height := int(f.Picture.Width), int(f.Picture.Height)
	if !IsPicture(f) || !picture.IsSize(width, height) {
		return
	}
	if shown.Width, shown.Height = width, height; picture.IsBlur(f.Picture.Blur) {
		shown.Blur = f.Picture.Blur
	}
}
