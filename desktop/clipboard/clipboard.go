// Package clipboard pastes files and pictures on X11 and Windows, and copies pictures on X11. The GUI
// toolkit's own clipboard supports only text.
package clipboard

import "errors"

const maxBytes = 128 << 20 // size limit of pasted data

var errTooLarge = errors.New("clipboard: too large")
