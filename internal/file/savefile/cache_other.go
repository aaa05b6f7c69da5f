//go:build !linux

package savefile

import "os"

// uncache does nothing; see the version for Linux.
func uncache(*os.File) {}
