//go:build !ci && cgo && x11

package hook

import (
	"image"
	"log/slog"
	"os"
	"strings"

	"fyne.io/fyne/v2"
	"github.com/go-gl/glfw/v3.4/glfw"

	"tertulia/internal/inputmethod"
	"tertulia/internal/inputmethod/ibus"
)

// methodVariable names the input method that Xlib connects to.
const methodVariable = "XMODIFIERS"

// Prepare connects to IBus or Fcitx 5, and returns the function that hooks a window. It returns nil if the session uses
// neither. Call it before the toolkit opens a window.
func Prepare() Attach {
	method := os.Getenv(methodVariable)
	if !strings.Contains(method, "ibus") && !strings.Contains(method, "fcitx") {
		return nil
	}
	h := &hook{}
	engine, err := ibus.Connect(func() { fyne.Do(h.flush) })
	if err != nil {
		slog.Warn("the input method has no IBus portal, so its keys also act on the window", "err", err)
		return nil
	}
	// Xlib must not send the keys to the input method too. It goes on composing dead keys by itself.
	_ = os.Setenv(methodVariable, "@im=none") // fails only for an invalid name
	return func(win fyne.Window, field func(bool) *inputmethod.Field) {
		_ = os.Setenv(methodVariable, method) // for the programs that this one starts
		if view := viewOf(win); view != nil {
			h.attach(view, engine, field)
		}
	}
}

// hook stands between a GLFW window and the toolkit's callbacks.
type hook struct {
	view   *glfw.Window
	router *inputmethod.Router // nil until attach
	keymap keymap

	// These are the toolkit's callbacks, which the hook has replaced.
	passKey  glfw.KeyCallback
	passChar glfw.CharCallback

	isPassed bool // the toolkit got the last key that was pressed, and so must get its characters
}

// attach replaces the window's callbacks for keys, characters, clicks and the focus.
func (h *hook) attach(view *glfw.Window, engine inputmethod.Engine, field func(bool) *inputmethod.Field) {
	h.view = view
	h.router = &inputmethod.Router{
		Engine: engine,
		Field:  field,
		Origin: func() image.Point { return image.Pt(view.GetPos()) },
		Type:   h.typeText,
		Press:  h.press,
	}
	h.passKey = view.SetKeyCallback(h.onKey)
	h.passChar = view.SetCharCallback(h.onChar)
	var passClick glfw.MouseButtonCallback
	onClick := func(w *glfw.Window, button glfw.MouseButton, action glfw.Action, mods glfw.ModifierKey) {
		if action == glfw.Press {
			h.router.Finish()
		}
		passClick(w, button, action, mods)
	}
	passClick = view.SetMouseButtonCallback(onClick)
	var passFocus glfw.FocusCallback
	passFocus = view.SetFocusCallback(func(w *glfw.Window, focused bool) {
		h.router.SetFocus(focused)
		passFocus(w, focused)
	})
	h.router.SetFocus(true)
}

func (h *hook) flush() {
	if h.router != nil {
		h.router.Flush()
	}
}

// onKey offers a key to the input method, and passes it to the toolkit if the router says so.
func (h *hook) onKey(w *glfw.Window, key glfw.Key, code int, action glfw.Action, mods glfw.ModifierKey) {
	pass := h.router.Key(h.keymap.keyOf(code, action, mods))
	if action != glfw.Release {
		h.isPassed = pass
	}
	if pass {
		h.passKey(w, key, code, action, mods)
	}
}

func (h *hook) onChar(w *glfw.Window, char rune) {
	if h.isPassed {
		h.passChar(w, char)
	}
}

// typeText passes text to the toolkit as if it had been typed.
func (h *hook) typeText(text string) {
	for _, char := range text {
		h.passChar(h.view, char)
	}
}

// editingKeys maps the keysyms with which an input method may correct finished text.
var editingKeys = map[uint32]glfw.Key{
	0xff08: glfw.KeyBackspace,
	0xff51: glfw.KeyLeft,
	0xff53: glfw.KeyRight,
	0xffff: glfw.KeyDelete,
}

// press passes a key that the input method has generated to the toolkit. It ignores keys that neither edit nor type.
func (h *hook) press(k inputmethod.Key) {
	if key, isEditing := editingKeys[k.Symbol]; isEditing {
		h.passKey(h.view, key, int(k.Code), glfw.Press, 0)
		h.passKey(h.view, key, int(k.Code), glfw.Release, 0)
		return
	}
	if char := k.Rune(); char != 0 {
		h.passChar(h.view, char)
	}
}
