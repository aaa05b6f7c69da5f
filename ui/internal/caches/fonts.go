package caches

import (
	"reflect"
	"slices"
	_ "unsafe" // for go:linkname

	"fyne.io/fyne/v2"
	"github.com/go-text/typesetting/font"
	"github.com/go-text/typesetting/shaping"
)

// ShareFonts makes a text style share the emoji and symbol fonts of plain text. Fyne otherwise keeps a
// separate 8 MB copy for each style.
func ShareFonts(style fyne.TextStyle) {
	if style == (fyne.TextStyle{}) || style.Symbol { // the style of symbols has no fallbacks
		return
	}
	plain := fallbacks(fyne.TextStyle{})
	faces := fallbacks(style)
	for i, own := range faces[:min(len(faces), len(plain))] {
		if shared := plain[i].Font; own.Font != shared {
			*own.Font = *shared // the shaper's cache may still point to the copy
			own.Font = shared
		}
	}
}

// fallbacks returns the emoji face and the symbol face, which are adjacent in a style's list of faces.
func fallbacks(style fyne.TextStyle) []*font.Face {
	fonts := fontsOf(style, nil, nil).Fontmap
	emoji := fonts.ResolveFace('🎉') // a glyph that no text font contains
	faces := *(*[]*font.Face)(reflect.ValueOf(fonts).Elem().FieldByName("faces").Addr().UnsafePointer())
	at := slices.Index(faces, emoji)
	if at < 1 || at+2 > len(faces) { // the user has configured custom fonts
		return nil
	}
	return faces[at : at+2]
}

//go:linkname fontsOf fyne.io/fyne/v2/internal/painter.CachedFontFace
func fontsOf(style fyne.TextStyle, source fyne.Resource, o fyne.CanvasObject) *struct{ shaping.Fontmap }
