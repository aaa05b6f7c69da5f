// Package userfile finds a file that a person names, and checks it before any of it is read: that it is no
// folder, and not too large to send. It does not know what is in the file.
package userfile

import (
	"io"
	"os"

	"tertulia/chat"
)

// MaxBytes limits a file that is sent.
const MaxBytes = 1 << 30

// NoFolder returns an error if path is a folder.
func NoFolder(path string) error {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		return folder(path).WithHint("Name a file in it.")
	}
	return nil
}

func folder(name string) *chat.Error {
	return chat.Errorf(chat.CodeInvalid, "%s is a folder, not a file.", name)
}

// TooLarge returns the error for a file of more than MaxBytes.
func TooLarge(name string) error {
	return chat.Errorf(chat.CodeInvalid, "%s is too large: a file may have 1 GiB.", name).WithHint("Send it in parts.")
}

// MaySend returns an error for a folder, and for a file that is too large.
func MaySend(name string, info os.FileInfo) error {
	switch {
	case info.IsDir():
		return folder(name).WithHint("Send the files in it, or pack it into a zip file.")
	case info.Size() > MaxBytes:
		return TooLarge(name)
	}
	return nil
}

// MaySendFrom is MaySend for a reader. It knows only of an open file that is at its beginning.
func MaySendFrom(name string, r io.Reader) error {
	f, ok := r.(*os.File)
	if !ok {
		return nil
	}
	info, err := f.Stat()
	if at, _ := f.Seek(0, io.SeekCurrent); err != nil || at > 0 {
		return nil //nolint:nilerr // reading tells
	}
	return MaySend(name, info)
}
