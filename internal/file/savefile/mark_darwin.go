package savefile

import (
	"errors"
	"fmt"
	"os"
	"time"

	"golang.org/x/sys/unix"
)

// mark sets the quarantine attribute on f with the flags that browsers use, so that Gatekeeper checks the
// file before running it. File systems without extended attributes are ignored.
func mark(f *os.File) error {
	value := fmt.Appendf(nil, "0081;%08x;Tertulia;", time.Now().Unix())
	err := unix.Fsetxattr(int(f.Fd()), "com.apple.quarantine", value, 0)
	if errors.Is(err, errors.ErrUnsupported) {
		return nil
	}
	return err
}
