//go:build !ci && cgo

package hook

import (
	"fyne.io/fyne/v2"
	"github.com/ebitengine/purego/objc"
	"github.com/go-gl/glfw/v3.4/glfw"

	"tertulia/internal/inputmethod"
)

// Prepare returns the function that hooks a window.
func Prepare() Attach { return attach }

// attach keeps the keys from the toolkit while there is unfinished text, which macOS calls marked text. GLFW reports
// each key before the input method sees it, and leaves the text marked after it is finished.
func attach(win fyne.Window, _ func(bool) *inputmethod.Field) {
	view := viewOf(win)
	if view == nil {
		return
	}
	content := objc.ID(view.GetCocoaWindow()).Send(objc.RegisterName("contentView"))
	hasMarkedText := objc.RegisterName("hasMarkedText")
	unmarkText := objc.RegisterName("unmarkText")
	// Each setter returns the toolkit's callback that it replaces.
	var passKey glfw.KeyCallback
	onKey := func(w *glfw.Window, key glfw.Key, code int, action glfw.Action, mods glfw.ModifierKey) {
		alwaysPasses := action == glfw.Release || mods&glfw.ModSuper != 0
		if alwaysPasses || !objc.Send[bool](content, hasMarkedText) {
			passKey(w, key, code, action, mods)
		}
	}
	passKey = view.SetKeyCallback(onKey)
	var passChar glfw.CharCallback
	passChar = view.SetCharCallback(func(w *glfw.Window, char rune) {
		content.Send(unmarkText)
		passChar(w, char)
	})
}
