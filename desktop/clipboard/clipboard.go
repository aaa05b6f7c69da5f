// Package clipboard pastes files and pictures under X11 and Windows, and copies pictures under X11. The window's
// toolkit only knows text.
package clipboard

import "errors"

const maxBytes = 128 << 20 // the largest paste

var errTooLarge = errors.New("clipboard: too large")
