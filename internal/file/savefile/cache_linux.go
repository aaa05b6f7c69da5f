package savefile

import (
	"os"

	"golang.org/x/sys/unix"
)

// cachedBytes is how much of the start of a saved file stays in the page cache, for the program that opens it.
const cachedBytes = 8 << 20

// uncache drops the flushed part of a large file from the page cache. The kernel then reuses those pages for the rest
// of the file, instead of finding new ones and evicting the data of other programs.
func uncache(f *os.File) {
	_ = unix.Fadvise(int(f.Fd()), cachedBytes, 0, unix.FADV_DONTNEED) // only a hint
}
