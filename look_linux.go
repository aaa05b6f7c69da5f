//go:build !nogui && (ci || (cgo && (x11 || migrated_fynedo)))

package main

import (
	"context"

	"tertulia/desktop"
	"tertulia/ui"
)

// The toolkit asks only the portal, and is dark on a desktop that has none.
func init() {
	ui.WatchDesktop = func(tell func(dark bool)) { desktop.WatchDark(context.Background(), tell) }
}
