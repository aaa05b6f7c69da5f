//go:build !linux && !darwin && !windows

package savefile

import "os"

// mark does nothing, because these systems have no marker for downloaded files.
func mark(*os.File) error { return nil }
