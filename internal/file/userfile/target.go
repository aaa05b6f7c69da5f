package userfile

import (
	"os"
	"path/filepath"
)

// IsSpecial reports whether path leads to a device, a pipe or a socket. Renaming a new file to such a path would
// destroy it.
func IsSpecial(path string) bool {
	info, err := os.Stat(path)
	return err == nil && !info.Mode().IsRegular() && !info.IsDir()
}

// Target returns the file that a symbolic link leads to, so that replacing the file keeps the link. It returns path
// itself if no such file exists.
func Target(path string) string {
	// Unlike EvalSymlinks, Stat obeys the system's rules on following the links of other users.
	if _, err := os.Stat(path); err != nil {
		return path
	}
	target, err := filepath.EvalSymlinks(path)
	if err != nil {
		return path
	}
	return target
}
