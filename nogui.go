//go:build nogui || (!ci && !cgo) || (!ci && linux && !x11 && !migrated_fynedo)

package main

import "tertulia/cli"

// addWindow does nothing, because this build has no GUI.
func addWindow(*cli.Build) {}
