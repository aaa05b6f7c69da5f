//go:build !ci && cgo && (x11 || migrated_fynedo || !linux)

package hook

import (
	"fyne.io/fyne/v2"
	"github.com/go-gl/glfw/v3.4/glfw"
)

// viewOf returns the GLFW window behind win, or nil. The toolkit reveals it only as the current drawing context.
func viewOf(win fyne.Window) (view *glfw.Window) {
	if drawn, ok := win.(interface{ RunWithContext(func()) }); ok {
		drawn.RunWithContext(func() { view = glfw.GetCurrentContext() })
	}
	return view
}
