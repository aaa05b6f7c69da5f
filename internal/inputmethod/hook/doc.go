// Package hook takes the keys of a window from the toolkit, where the toolkit would mishandle an input method. It wraps
// the callbacks of GLFW, the library below the toolkit. Windows needs no hook, because GLFW leaves out the keys that an
// input method has used there. On every system, the package also reports when the window gets input; see [WatchInput].
package hook

import (
	"fyne.io/fyne/v2"

	"tertulia/internal/inputmethod"
)

// Attach hooks a window that has the focus. field returns the focused text field; see [inputmethod.Router].
type Attach = func(win fyne.Window, field func(startsText bool) *inputmethod.Field)
