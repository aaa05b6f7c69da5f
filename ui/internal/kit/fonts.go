package kit

import (
	"encoding/binary"
	"slices"
	"strings"
	"unicode"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/assets"
)

// The text fonts. They cover Latin, Greek, Cyrillic, Hebrew, Arabic, Thai and symbols; Fyne's fonts lack the
// last four.
var (
	fontText = fyne.NewStaticResource("text.ttf", assets.TextFont)
	fontBold = fyne.NewStaticResource("text-bold.ttf", assets.BoldFont)
)

// The toolkit takes missing characters from an emoji font and a symbol font. It has no setting for these fonts, so
// their contents are replaced before it reads them.
func init() {
	theme.DefaultEmojiFont().(*fyne.StaticResource).StaticContent = assets.EmojiFont
	theme.DefaultSymbolFont().(*fyne.StaticResource).StaticContent = assets.TextFont
}

// Font implements fyne.Theme.
func (t appTheme) Font(style fyne.TextStyle) fyne.Resource {
	switch {
	case style.TabWidth != 0:
		more := extraRoom[style.TabWidth]
		style.TabWidth = 0
		return enlarged(t.Font(style), more.above, more.below)
	case style.Monospace, style.Italic, style.Symbol:
		return t.Theme.Font(style)
	case style.Bold:
		return fontBold
	}
	return fontText
}

// Fyne clips text to the ascender and descender of the theme's font. Some scripts have marks beyond both, so
// they use a copy of that font with a larger line height. A TextStyle has no field to select a font, so these
// values are stored in its otherwise unused TabWidth.
const (
	deepStyle = iota + 1 // for the toolkit's widgets, which place their lines themselves
	tallStyle            // for PutText
)

// extraRoom is the line height that each style adds, in percent of the font size.
var extraRoom = map[int]struct{ above, below int }{deepStyle: {0, 25}, tallStyle: {50, 90}}

var tallScripts = []*unicode.RangeTable{
	unicode.Arabic, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar, unicode.Tibetan, unicode.Devanagari, unicode.Bengali,
	unicode.Gurmukhi, unicode.Gujarati, unicode.Oriya, unicode.Tamil, unicode.Telugu, unicode.Kannada, unicode.Malayalam, unicode.Sinhala,
}

func needsRoom(text string) bool {
	const first = 0x600 // lowest code point in tallScripts
	return strings.ContainsFunc(text, func(r rune) bool { return r >= first && unicode.In(r, tallScripts...) })
}

// StyleFor adjusts style so that a Fyne widget does not clip marks below the letters of text.
func StyleFor(text string, style fyne.TextStyle) fyne.TextStyle {
	style.TabWidth = 0
	if needsRoom(text) {
		style.TabWidth = deepStyle
	}
	return style
}

// PutText is like Put for a text. It makes room for marks above and below the letters without moving the
// baseline.
func PutText(t *canvas.Text, x, y, w, h float32) fyne.CanvasObject {
	// The tallest font used in a text determines its baseline. These invisible direction marks force the use
	// of the theme's font.
	const strut = "\u200e\u200f\u200e"
	// The monospace font is shorter than its fallback fonts, so a single fallback character would push the
	// whole text down.
	beyondLatin1 := func(r rune) bool { return r > unicode.MaxLatin1 }
	mayFallBack := t.TextStyle.Monospace && strings.ContainsFunc(t.Text, beyondLatin1)
	t.TextStyle.TabWidth = 0
	if mayFallBack || needsRoom(t.Text) {
		measure := fyne.CurrentApp().Driver().RenderedTextSize
		usual, base := measure(" ", t.TextSize, t.TextStyle, nil)
		t.TextStyle.TabWidth = tallStyle
		tall, tallBase := measure(" ", t.TextSize, t.TextStyle, nil)
		y, h = y+max(h-usual.Height, 0)/2+base-tallBase, tall.Height
		arabic := strings.ContainsFunc(t.Text, func(r rune) bool { return unicode.Is(unicode.Arabic, r) })
		plainArabic := arabic && !t.TextStyle.Monospace && !t.TextStyle.Italic
		if !plainArabic && !strings.HasPrefix(t.Text, strut) {
			t.Text = strut + t.Text
		}
	}
	t.Resize(fyne.NewSize(w, h))
	t.Move(fyne.NewPos(x, y))
	return t
}

// enlarged returns a copy of an OpenType font with a larger line height.
func enlarged(font fyne.Resource, above, below int) fyne.Resource {
	const header, record, unitsPerEm = 12, 16, 18 // byte sizes in the table directory, and an offset in the "head" table
	data := slices.Clone(font.Content())
	order := binary.BigEndian
	tables := map[string][]byte{}
	for table := range slices.Chunk(data[header:][:record*int(order.Uint16(data[4:]))], record) {
		tables[string(table[:4])] = data[order.Uint32(table[8:]):]
	}
	em := int(order.Uint16(tables["head"][unitsPerEm:]))
	for _, ascender := range [][]byte{tables["hhea"][4:], tables["OS/2"][68:]} { // the descender follows, and is negative
		order.PutUint16(ascender, order.Uint16(ascender)+uint16(em*above/100))
		order.PutUint16(ascender[2:], order.Uint16(ascender[2:])-uint16(em*below/100))
	}
	return fyne.NewStaticResource("tall-"+font.Name(), data)
}
