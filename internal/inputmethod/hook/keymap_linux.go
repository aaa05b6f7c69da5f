//go:build !ci && cgo && x11

package hook

/*
#cgo LDFLAGS: -ldl

#include <dlfcn.h>
#include <X11/XKBlib.h>

// lookup returns the keysym of a key, and adds the layout and the locked modifiers to state. Xlib is loaded at run
// time, as GLFW does, so that the program also starts on a machine without it.
static unsigned long lookup(void *display, unsigned keycode, unsigned *state) {
	static Status (*getState)(Display *, unsigned, XkbStatePtr);
	static Bool (*lookupKeySym)(Display *, KeyCode, unsigned, unsigned *, KeySym *);
	if (lookupKeySym == NULL) {
		void *xlib = dlopen("libX11.so.6", RTLD_LAZY);
		getState = dlsym(xlib, "XkbGetState");
		lookupKeySym = dlsym(xlib, "XkbLookupKeySym");
	}
	XkbStateRec now = {0};
	getState(display, XkbUseCoreKbd, &now);
	*state = XkbBuildCoreState(*state | now.locked_mods, now.group);
	unsigned consumed;
	KeySym symbol = NoSymbol;
	lookupKeySym(display, keycode, *state, &consumed, &symbol);
	return symbol;
}
*/
import "C"

import (
	"unsafe"

	"github.com/go-gl/glfw/v3.4/glfw"

	"tertulia/internal/inputmethod"
)

// altGr is the keysym ISO_Level3_Shift.
const altGr = 0xfe03

var modifierMasks = map[glfw.ModifierKey]C.uint{
	glfw.ModShift:   C.ShiftMask,
	glfw.ModControl: C.ControlMask,
	glfw.ModAlt:     C.Mod1Mask,
	glfw.ModSuper:   C.Mod4Mask,
}

// keymap restores what GLFW leaves out of a key event: the keysym, the layout and AltGr.
type keymap struct{ isAltGrHeld bool }

// keyOf converts a key event of GLFW to its X11 form. It must be called for every event, because it tracks AltGr.
func (m *keymap) keyOf(code int, action glfw.Action, mods glfw.ModifierKey) inputmethod.Key {
	var state C.uint
	for modifier, mask := range modifierMasks {
		if mods&modifier != 0 {
			state |= mask
		}
	}
	if m.isAltGrHeld {
		state |= C.Mod5Mask
	}
	symbol := C.lookup(unsafe.Pointer(glfw.GetX11Display()), C.uint(code), &state)
	if symbol == altGr {
		m.isAltGrHeld = action != glfw.Release
	}
	return inputmethod.Key{
		Symbol:    uint32(symbol),
		Code:      uint32(code),
		Modifiers: uint32(state),
		Release:   action == glfw.Release,
	}
}
