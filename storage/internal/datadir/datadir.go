// Package datadir owns the data directory as a place on a disk: its lock, its modes, its free space, and the words for what
// the disk refuses. It does not know what the files hold.
package datadir

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"

	"tertulia/chat"
)

// The files of a data directory that the checks must know.
const (
	DatabaseName  = "tertulia.db"
	DeviceKeyName = "identity.key"
)

// Size returns the bytes of a file, 0 if it is missing.
func Size(path string) (int64, error) {
	st, err := os.Stat(path)
	if errors.Is(err, os.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, fmt.Errorf("storage: look at %s: %w", path, err)
	}
	return st.Size(), nil
}

// Exists is false only if the file is certainly missing.
func Exists(path string) bool {
	_, err := os.Stat(path)
	return !errors.Is(err, fs.ErrNotExist)
}

// MakePrivate makes dir so that only its owner can look inside.
func MakePrivate(dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	st, err := os.Stat(dir)
	if err != nil || st.Mode().Perm()&0o077 == 0 || runtime.GOOS == "windows" {
		return err
	}
	if others, err := foreign(dir); err != nil {
		return err
	} else if others {
		return chat.Errorf(chat.CodeInvalid, "%s has other files in it and can be read by others.", dir).
			WithHint("Name a directory of its own with --data; it is made if it is not there.")
	}
	return os.Chmod(dir, 0o700)
}

// HasDatabase reports whether dir has a database.
func HasDatabase(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, DatabaseName))
	return err == nil
}

// foreign reports whether a directory has files and is none of ours.
func foreign(dir string) (bool, error) {
	if HasDatabase(dir) {
		return false, nil
	}
	d, err := os.Open(dir)
	if err != nil {
		return false, err
	}
	defer d.Close()
	names, err := d.Readdirnames(1)
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return len(names) > 0, err
}

// CreatePrivate makes an empty file for its owner alone, and makes sure that the
// name survives a power cut.
func CreatePrivate(path string) error {
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	if err := f.Close(); err != nil {
		return err
	}
	dir := filepath.Dir(path)
	return errors.Join(SyncDir(dir), SyncDir(filepath.Dir(dir)))
}

// SyncDir makes the names in dir survive a power cut.
func SyncDir(dir string) error {
	if runtime.GOOS == "windows" {
		return nil // directories cannot be synced there
	}
	d, err := os.Open(dir)
	if errors.Is(err, os.ErrPermission) {
		return nil // a parent that is not ours to read
	}
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}
