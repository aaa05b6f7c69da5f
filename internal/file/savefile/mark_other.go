//go:build !linux && !darwin && !windows

package savefile

import "os"

// mark does nothing: these systems have no such mark.
func mark(*os.File) error { return nil }
