//go:build nogui || (!ci && !cgo) || (!ci && linux && !x11 && !migrated_fynedo)

package main

import "tertulia/cli"

// addWindow adds none: this build has no window.
func addWindow(*cli.Build) {}
