package savefile

import (
	"os"

	"golang.org/x/sys/unix"
)

// mark sets the attribute that file managers show as the origin of a file. It names no room and no
// person. Nothing on Linux depends on it, so it never fails.
func mark(f *os.File) error {
	_ = unix.Fsetxattr(int(f.Fd()), "user.xdg.origin.url", []byte("tertulia:"), 0)
	return nil
}
