package present

import (
	"errors"
	"image/jpeg"
	"image/png"
	"slices"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// RowFile is the file of a row. The zero value is none.
type RowFile struct {
	chat.File
	Room  string
	Alone bool // the message has no text
}

// HasFile reports whether m has a file.
func HasFile(m chat.Message) bool { return m.File != nil }

// HasFileHere reports whether m has a file that the node holds.
func HasFileHere(m chat.Message) bool { return HasFile(m) && m.File.State == chat.FileHere }

// IsPicture reports whether a file is shown in the list.
func IsPicture(f *chat.File) bool {
	return f != nil && f.Size <= picture.MaxBytes && slices.Contains([]string{"image/jpeg", "image/png", "image/gif", "image/webp"}, f.Type)
}

// FileStatus says how large a file is, how much of it has come, or why it has not.
func FileStatus(lang locale.Language, f *chat.File) string {
	size := lang.FileSize(f.Size)
	switch {
	case f.State == chat.FileComing && !f.Arriving:
		return size + " · " + lang.Tr(phrase.FileAwaited)
	case f.State == chat.FileComing:
		return lang.FileSize(f.Here) + " / " + size
	case f.State != chat.FileFailed:
		return size
	case f.Failure == chat.FileDiskFull:
		return lang.Tr(phrase.FileDiskFull)
	case f.Failure == chat.FileInvalid:
		return lang.Tr(phrase.FileInvalid)
	}
	return lang.Tr(phrase.FileDisk)
}

// BadPictureText says why a picture is not shown. err is that of picture.Decode. A WebP file is never called damaged,
// because its decoder has the same errors for the variants that it does not support.
func BadPictureText(lang locale.Language, f *chat.File, err error) string {
	unsupported := errors.As(err, new(jpeg.UnsupportedError)) || errors.As(err, new(png.UnsupportedError)) || f.Type == "image/webp"
	if errors.Is(err, picture.ErrBroken) && !unsupported {
		return lang.Tr(phrase.DamagedPicture)
	}
	return lang.Tr(phrase.BadPicture)
}
