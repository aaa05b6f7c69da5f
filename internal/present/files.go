package present

import (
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
