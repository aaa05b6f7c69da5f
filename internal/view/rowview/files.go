package rowview

import (
	"errors"
	"fmt"
	"image/jpeg"
	"image/png"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/chat/picture"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// RowFile is the attachment of a row. The zero value means no attachment.
type RowFile struct {
	chat.File
	Room  string
	Alone bool // the message has no text
}

// HasFile reports whether m has a file.
func HasFile(m chat.Message) bool { return m.File != nil }

// HasFileHere reports whether m has a file that the node holds.
func HasFileHere(m chat.Message) bool { return HasFile(m) && m.File.State == chat.FileHere }

// IsPicture reports whether f is an image that the message list displays inline.
func IsPicture(f *chat.File) bool {
	if f == nil || f.Size > picture.MaxBytes {
		return false
	}
	return slices.Contains([]string{"image/jpeg", "image/png", "image/gif", "image/webp"}, f.Type)
}

// FileNotSent is the failure of a placeholder's file; see [present.Session.SetPlaceholders].
const FileNotSent chat.FileFailure = "not-sent"

// FileStatus describes a file's size, its download progress, or why the download failed.
func FileStatus(lang locale.Language, f *chat.File) string {
	size := lang.FileSize(f.Size)
	switch {
	case f.State == chat.FileComing && !f.Arriving:
		return size + " · " + lang.Tr(phrase.FileAwaited)
	case f.State == chat.FileComing:
		return lang.FileSize(f.Here) + " / " + size
	case f.State != chat.FileFailed:
		return size
	case f.Failure == FileNotSent:
		return lang.Tr(phrase.FileNotSent)
	case f.Failure == chat.FileDiskFull:
		return lang.Tr(phrase.FileDiskFull)
	case f.Failure == chat.FileInvalid:
		return lang.Tr(phrase.FileInvalid)
	}
	return lang.Tr(phrase.FileDisk)
}

// BadPictureText explains why a picture cannot be shown, given the error from picture.Decode. A WebP file is
// never reported as damaged, because its decoder returns the same errors for unsupported variants.
func BadPictureText(lang locale.Language, f *chat.File, err error) string {
	unsupported := errors.As(err, new(jpeg.UnsupportedError)) || errors.As(err, new(png.UnsupportedError)) || f.Type == "image/webp"
	if errors.Is(err, picture.ErrBroken) && !unsupported {
		return lang.Tr(phrase.DamagedPicture)
	}
	return lang.Tr(phrase.BadPicture)
}

// IsVoice reports whether f is a voice message.
func IsVoice(f *chat.File) bool { return f != nil && f.Duration > 0 }

// FileLabel returns what stands for a file in a line of text: its name, or "Voice message".
func FileLabel(lang locale.Language, f *chat.File) string {
	if IsVoice(f) {
		return lang.Tr(phrase.VoiceMessage)
	}
	return f.Name
}

// VoiceClock formats a length or a position in a voice message, such as "1:05".
func VoiceClock(d time.Duration) string {
	return fmt.Sprintf("%d:%02d", d/time.Minute, d%time.Minute/time.Second)
}
