package typeset

import (
	"strings"
	"unicode"
	_ "unsafe" // for go:linkname

	"fyne.io/fyne/v2"
	"github.com/go-text/typesetting/shaping"
)

// MissingLetter is the last letter that no font could draw, or 0. Like hasGlyph, it belongs to the toolkit's
// goroutine.
var MissingLetter rune

// hasGlyph caches up to maxCachedWidths answers, because each miss searches the system's fonts.
var hasGlyph = map[rune]bool{}

// drawable replaces the characters that no font has with boxes. Fyne would draw replacement signs that overlap.
func drawable(s string) string {
	const first = 0x530 // the built-in fonts cover the scripts below this, and Hebrew and Arabic
	return strings.Map(func(r rune) rune {
		if r < first || unicode.In(r, unicode.Hebrew, unicode.Arabic) || !unicode.In(r, unicode.L, unicode.N, unicode.P) {
			return r
		}
		has, known := hasGlyph[r]
		if !known {
			if len(hasGlyph) >= maxCachedWidths {
				clear(hasGlyph)
			}
			_, has = fontsOf(fyne.TextStyle{}, nil, nil).ResolveFace(r).NominalGlyph(r)
			hasGlyph[r] = has
		}
		if has {
			return r
		}
		if unicode.IsLetter(r) {
			MissingLetter = r
		}
		return '□'
	}, s)
}

//go:linkname fontsOf fyne.io/fyne/v2/internal/painter.CachedFontFace
func fontsOf(style fyne.TextStyle, source fyne.Resource, o fyne.CanvasObject) *struct{ shaping.Fontmap }
