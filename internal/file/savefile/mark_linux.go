package savefile

import (
	"os"

	"golang.org/x/sys/unix"
)

// mark sets the attribute that file managers show as a file's origin, without revealing the room or sender.
// Errors are ignored, because nothing on Linux depends on the attribute.
func mark(f *os.File) error {
	_ = unix.Fsetxattr(int(f.Fd()), "user.xdg.origin.url", []byte("tertulia:"), 0)
	return nil
}
