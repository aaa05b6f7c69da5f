//go:build ci || !cgo || (linux && !x11 && !migrated_fynedo)

package hook

import "fyne.io/fyne/v2"

// WatchInput reports false, because this build has no GLFW window.
func WatchInput(fyne.Window, func()) bool { return false }
