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

// IsPicture reports whether f has an image media type. Only pictures have dimensions, a blurred placeholder
// or an album.
func IsPicture(f *ordering.File) bool { return strings.HasPrefix(f.Type, "image/") }

// describe fills in a stored picture's dimensions and, if blur is set, its blurred placeholder. It leaves
// them unset if the file cannot be decoded.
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
	f.Picture.Width, f.Picture.Height = uint32(size.X), uint32(size.Y)
	if !blur {
		return
	}
	if small, err := picture.Decode(file.Bytes(), picture.MaxBlurSide); err == nil {
		f.Picture.Blur = picture.Blur(small)
	}
}

// SetAlbum assigns a picture to the album with the client-chosen name, or to no album if name is empty.
func SetAlbum(f *ordering.File, name string) {
	clear(f.Picture.Album[:])
	if name != "" && IsPicture(f) {
		sum := sha256.Sum256([]byte(name))
		copy(f.Picture.Album[:], sum[:])
	}
}

// AlbumOf returns the album ID of a file in hex, or "" if it has none.
func AlbumOf(f *ordering.File) string {
	if f.Picture.Album == [len(f.Picture.Album)]byte{} || !IsPicture(f) {
		return ""
	}
	return hex.EncodeToString(f.Picture.Album[:])
}

// showPicture copies the sender's dimensions and blurred placeholder from f to shown, if they are valid.
func showPicture(shown *chat.File, f *ordering.File) {
	width, height := int(f.Picture.Width), int(f.Picture.Height)
	if !IsPicture(f) || !picture.IsSize(width, height) {
		return
	}
	shown.Width, shown.Height = width, height
	if picture.IsBlur(f.Picture.Blur) {
		shown.Blur = f.Picture.Blur
	}
}
