package files

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"sync"

	"tertulia/chat"
	"tertulia/internal/file/savefile"
)

// download saves a file in the user's Downloads folder under an unused name and returns its path. If an
// identical copy was saved there before, even by an earlier run, it returns the path of that copy.
func download(f *chat.File, content func(io.Writer) error) (string, error) {
	home, err := os.UserHomeDir()
	if err != nil {
		return "", err
	}
	folder := filepath.Join(home, "Downloads")
	if info, err := os.Stat(folder); err != nil || !info.IsDir() {
		folder = home
	}
	name := savefile.Name(f.Name) // sanitize: a remote node could supply any name
	end := filepath.Ext(name)
	stem := name[:len(name)-len(end)]
	sum := sync.OnceValue(func() []byte { return sumOf(content) })
	for n := 1; ; n++ {
		path := filepath.Join(folder, name)
		if err := writeNew(path, content); !errors.Is(err, os.ErrExist) {
			return path, err
		}
		info, err := os.Lstat(path)
		sameSize := err == nil && info.Mode().IsRegular() && info.Size() == f.Size
		if sameSize && sum() != nil && bytes.Equal(sum(), sumOfFile(path)) {
			return path, nil
		}
		name = stem + " (" + strconv.Itoa(n) + ")" + end
	}
}

// writeNew saves a received file. It fails with os.ErrExist if path exists.
func writeNew(path string, content func(io.Writer) error) error {
	to, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	return savefile.Write(to, content)
}

// sumOf returns the hash of some content, nil if it cannot be read.
func sumOf(content func(io.Writer) error) []byte {
	h := sha256.New()
	if content(h) != nil {
		return nil
	}
	return h.Sum(nil)
}

func sumOfFile(path string) []byte {
	f, err := os.Open(path)
	if err != nil {
		return nil
	}
	defer f.Close()
	return sumOf(func(w io.Writer) error {
		_, err := io.Copy(w, f)
		return err
	})
}
