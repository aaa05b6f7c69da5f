package savefile

import (
	"errors"
	"fmt"
	"os"
	"time"

	"golang.org/x/sys/unix"
)

// mark puts f in quarantine, with the flags that browsers set. Gatekeeper then checks it before it
// runs. A disk that has no attributes is no error.
func mark(f *os.File) error {
	value := fmt.Appendf(nil, "0081;%08x;Tertulia;", time.Now().Unix())
	if err := unix.Fsetxattr(int(f.Fd()), "com.apple.quarantine", value, 0); !errors.Is(err, errors.ErrUnsupported) {
		return err
	}
	return nil
}
