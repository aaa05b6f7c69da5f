//go:build !ci && cgo && (x11 || migrated_fynedo || !linux)

package hook

import (
	"fyne.io/fyne/v2"
	"github.com/go-gl/glfw/v3.4/glfw"
)

// WatchInput calls onInput before the toolkit handles a key press, a click, a turn of the wheel or a movement of the
// pointer in win, and reports whether it can do so. The toolkit itself tells only the affected widget of these events.
// Call WatchInput after the [Attach] function, whose hook withholds some keys.
func WatchInput(win fyne.Window, onInput func()) bool {
	view := viewOf(win)
	if view == nil {
		return false
	}
	// Each setter returns the callback that it replaces.
	var passKey glfw.KeyCallback
	passKey = view.SetKeyCallback(func(w *glfw.Window, key glfw.Key, code int, action glfw.Action, mods glfw.ModifierKey) {
		if action != glfw.Release { // GLFW makes up releases when the window loses the focus
			onInput()
		}
		passKey(w, key, code, action, mods)
	})
	var passClick glfw.MouseButtonCallback
	passClick = view.SetMouseButtonCallback(func(w *glfw.Window, button glfw.MouseButton, action glfw.Action, mods glfw.ModifierKey) {
		onInput()
		passClick(w, button, action, mods)
	})
	var passScroll glfw.ScrollCallback
	passScroll = view.SetScrollCallback(func(w *glfw.Window, x, y float64) {
		onInput()
		passScroll(w, x, y)
	})
	watchPointer(view, onInput)
	return true
}

// watchPointer calls onMove when the pointer moves within a window. The first position after the pointer has entered
// does not count, because a window that opens under a resting pointer gets one too.
func watchPointer(view *glfw.Window, onMove func()) {
	var last [2]float64
	hasLast := false
	var passEnter glfw.CursorEnterCallback
	passEnter = view.SetCursorEnterCallback(func(w *glfw.Window, entered bool) {
		hasLast = false
		if passEnter != nil {
			passEnter(w, entered)
		}
	})
	var passMove glfw.CursorPosCallback
	passMove = view.SetCursorPosCallback(func(w *glfw.Window, x, y float64) {
		at := [2]float64{x, y}
		if hasLast && at != last {
			onMove()
		}
		last, hasLast = at, true
		passMove(w, x, y)
	})
}
