package typeset

import (
	"strings"
	"unicode"
	_ "unsafe" // for go:linkname

	"fyne.io/fyne/v2"
	"github.com/go-text/typesetting/shaping"
)

// hasGlyph caches up to maxCachedWidths answers, because each miss searches the system's fonts. It belongs to the
// toolkit's goroutine.
var hasGlyph = map[rune]bool{}

// MissingLetter returns the first letter of s that no font can draw, or 0.
func MissingLetter(s string) rune {
	for _, r := range s {
		if isMissing(r) && unicode.IsLetter(r) {
			return r
		}
	}
	return 0
}

// drawable replaces the characters that no font has with boxes. Fyne would draw replacement signs that overlap.
func drawable(s string) string {
	return strings.Map(func(r rune) rune {
		if isMissing(r) {
			return '□'
		}
		return r
	}, s)
}

func isMissing(r rune) bool {
	const first = 0x530 // the built-in fonts cover the scripts below this, and Hebrew and Arabic
	if r < first || unicode.In(r, unicode.Hebrew, unicode.Arabic) || !unicode.In(r, unicode.L, unicode.N, unicode.P) {
		return false
	}
	has, known := hasGlyph[r]
	if !known {
		if len(hasGlyph) >= maxCachedWidths {
			clear(hasGlyph)
		}
		_, has = fontsOf(fyne.TextStyle{}, nil, nil).ResolveFace(r).NominalGlyph(r)
		hasGlyph[r] = has
	}
	return !has
}

//go:linkname fontsOf fyne.io/fyne/v2/internal/painter.CachedFontFace
func fontsOf(style fyne.TextStyle, source fyne.Resource, o fyne.CanvasObject) *struct{ shaping.Fontmap }
