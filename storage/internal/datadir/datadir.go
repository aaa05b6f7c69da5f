// Package datadir handles the file system side of a data directory: locking, permissions, free space and
// user-facing disk errors. It does not interpret file contents.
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

// Names of files in a data directory.
const (
	DatabaseName  = "tertulia.db"
	DeviceKeyName = "identity.key"
)

// Size returns the size of a file, or 0 if it does not exist.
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

// MakePrivate creates dir if needed and restricts it to its owner, if the file system supports permissions.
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
		return chat.Errorf(chat.CodeInvalid, "%s contains unrelated files, and can be read by other users.", dir).
			WithHint("Choose a directory just for Tertulia with --data. It is created if it does not exist.")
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
	for _, mode := range []fs.FileMode{0o640, 0o600} { // try two, since mount options may fix the mode to either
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

// CreatePrivate creates an empty, owner-only file and syncs its directory so that the file survives a power
// cut.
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

// SyncDir flushes the directory entries of dir to disk.
func SyncDir(dir string) error {
	if runtime.GOOS == "windows" {
		return nil // directories cannot be synced there
	}
	d, err := os.Open(dir)
	if errors.Is(err, os.ErrPermission) {
		return nil // a parent directory may be unreadable for this user
	}
	if err != nil {
		return err
	}
	if err = d.Sync(); errors.Is(err, syscall.EINVAL) || errors.Is(err, errors.ErrUnsupported) {
		err = nil // some network and FUSE file systems cannot sync a directory
	}
	return errors.Join(err, d.Close())
}
