// Package userfile resolves file paths entered by the user, and checks that a file is not a folder or too
// large to send. It never reads the contents.
package userfile

import (
	"io"
	"os"

	"tertulia/chat"
)

// MaxBytes is the maximum size of a file that can be sent.
const MaxBytes = 1 << 30

// NoFolder returns an error if path is a folder.
func NoFolder(path string) error {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		return errFolder(path).WithHint("Specify a file inside the folder.")
	}
	return nil
}

func errFolder(name string) *chat.Error {
	return chat.Errorf(chat.CodeInvalid, "%s is a folder, not a file.", name)
}

// TooLarge returns the error for a file of more than MaxBytes.
func TooLarge(name string) error {
	return chat.Errorf(chat.CodeInvalid,
		"%s is too large: a file can be at most 1 GiB.", name).WithHint(
		"Split it into smaller parts, and send them separately.")
}

// MaySend returns an error for a folder, and for a file that is too large.
func MaySend(name string, info os.FileInfo) error {
	switch {
	case info.IsDir():
		return errFolder(name).WithHint("Send the files inside the folder, or pack the folder into a zip file.")
	case info.Size() > MaxBytes:
		return TooLarge(name)
	}
	return nil
}

// MaySendFrom is like [MaySend] for a reader. It returns nil unless r is an *os.File positioned at its start.
func MaySendFrom(name string, r io.Reader) error {
	f, ok := r.(*os.File)
	if !ok {
		return nil
	}
	info, err := f.Stat()
	if err != nil {
		return nil //nolint:nilerr // the caller gets the error when it reads the file
	}
	offset, _ := f.Seek(0, io.SeekCurrent)
	if offset > 0 {
		return nil
	}
	return MaySend(name, info)
}
