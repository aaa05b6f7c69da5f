//go:build unix

package systemd

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/user"
	"strconv"
	"syscall"
)

// IsJournal reports whether f is connected to the systemd journal. The presence of JOURNAL_STREAM is not
// enough, because a service's child processes inherit it and may write elsewhere.
func IsJournal(f *os.File) bool {
	info, err := f.Stat()
	if err != nil {
		return false
	}
	s, ok := info.Sys().(*syscall.Stat_t)
	return ok && os.Getenv("JOURNAL_STREAM") == fmt.Sprintf("%d:%d", s.Dev, s.Ino)
}

// HandBack changes the owner of root's files in dir to the owner of dir. Otherwise the service could not
// start after `sudo tertulia restore`. It does nothing if the caller is not root or dir does not exist.
func HandBack(dir string) error {
	info, err := os.Stat(dir)
	if err != nil || os.Geteuid() != 0 || info.Sys().(*syscall.Stat_t).Uid == 0 {
		return nil // most computers have no service
	}
	owner := info.Sys().(*syscall.Stat_t)
	root, err := os.OpenRoot(dir) // keeps the owner's symlinks from escaping dir
	if err != nil {
		return err
	}
	defer root.Close()
	return fs.WalkDir(root.FS(), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && (entry.IsDir() || entry.Type().IsRegular()) {
			err = handBack(root, name, owner)
		}
		if errors.Is(err, fs.ErrNotExist) { // the service has removed it meanwhile
			return nil
		}
		return err
	})
}

func handBack(root *os.Root, name string, to *syscall.Stat_t) error {
	f, err := root.OpenFile(name, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if err != nil {
		return err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return err
	}
	// Skip files with several hard links, which could be links to system files.
	if s := info.Sys().(*syscall.Stat_t); s.Uid != 0 || !info.IsDir() && s.Nlink > 1 {
		return nil
	}
	return f.Chown(int(to.Uid), int(to.Gid))
}

// Owner returns the name of the user that a file belongs to.
func Owner(name string) (string, error) {
	info, err := os.Stat(name)
	if err != nil {
		return "", err
	}
	uid := strconv.Itoa(int(info.Sys().(*syscall.Stat_t).Uid))
	if u, err := user.LookupId(uid); err == nil {
		return u.Username, nil
	}
	return uid, nil
}
