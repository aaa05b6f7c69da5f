// Package datadir owns the data directory as a place on a disk: its lock, its modes, its free space, and the words for what
// the disk refuses. It does not know what the files hold.
package datadir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"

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

// MakePrivate makes dir so that only its owner can look inside, if its file system has permissions.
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
	return Chmod(dir, 0o700)
}

// Chmod is os.Chmod, except that it succeeds on a file system without permissions. Some drivers
// of FAT and of network shares refuse every change of a mode.
func Chmod(path string, mode fs.FileMode) error {
	err := os.Chmod(path, mode)
	if err == nil || runtime.GOOS == "windows" {
		return nil
	}
	dir := path
	if !isDir(path) {
		dir = filepath.Dir(path)
	}
	if !HasPermissions(dir) {
		return nil
	}
	return err
}

func isDir(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// HasPermissions reports whether the file system of dir stores the modes of files. It finds out
// with a temporary file, and returns true if that file cannot be created.
func HasPermissions(dir string) bool {
	f, err := os.CreateTemp(dir, ".mode-")
	if err != nil {
		return true
	}
	defer os.Remove(f.Name())
	defer f.Close()
	for _, mode := range []fs.FileMode{0o640, 0o600} { // the mount options may give every file one of the two
		if f.Chmod(mode) != nil {
			return false
		}
		if info, err := f.Stat(); err == nil && info.Mode().Perm() != mode {
			return false
		}
	}
	return true
}

// HasDatabase reports whether dir has a database.
func HasDatabase(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, DatabaseName))
	return err == nil
}

// beforeDatabase lists what a data directory can contain before its database exists: after a
// first start that failed, a passphrase that was set, an attach link, or a restore. The Finder
// of macOS adds the last name.
var beforeDatabase = []string{lockName, "key.json", "settings.toml", "attached", "restoring", "restored", ".DS_Store"}

// foreign reports whether dir has no database, and contains files that are not Tertulia's.
func foreign(dir string) (bool, error) {
	if HasDatabase(dir) {
		return false, nil
	}
	entries, err := os.ReadDir(dir)
	return slices.ContainsFunc(entries, func(e fs.DirEntry) bool {
		return !slices.Contains(beforeDatabase, strings.TrimPrefix(e.Name(), "._")) // on FAT, macOS keeps attributes in ._NAME
	}), err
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
	if err = d.Sync(); errors.Is(err, syscall.EINVAL) || errors.Is(err, errors.ErrUnsupported) {
		err = nil // some network and FUSE file systems cannot sync a directory
	}
	return errors.Join(err, d.Close())
}
