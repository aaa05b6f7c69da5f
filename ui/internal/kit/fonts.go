package kit

import (
	"encoding/binary"
	"slices"
	"strings"
	"sync"
	"unicode"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/assets"
	"tertulia/chat/emoji"
)

// The fonts of text. They hold Latin, Greek, Cyrillic, Hebrew, Arabic and
// symbols; the toolkit's own lack the last three.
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
	case style.Monospace, style.Italic, style.Symbol:
		return t.Theme.Font(style)
	case style.Bold:
		return fontBold
	}
	return fontText
}

// deepScripts have dots and vowels below the line of the fonts of text, where the toolkit stops drawing.
var deepScripts = []*unicode.RangeTable{unicode.Arabic, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar, unicode.Tibetan, unicode.Devanagari, unicode.Bengali}

var deepFonts = map[bool]func() fyne.Resource{
	false: sync.OnceValue(func() fyne.Resource { return deepened(fontText) }),
	true:  sync.OnceValue(func() fyne.Resource { return deepened(fontBold) }),
}

// deepFontFor returns a font with more room below the line if text needs that, else nil.
// The toolkit adds no emoji to such a font, so a text with emoji keeps the usual one.
func deepFontFor(text string, bold bool) fyne.Resource {
	isDeep := func(r rune) bool { return r > unicode.MaxLatin1 && unicode.In(r, deepScripts...) }
	if !strings.ContainsFunc(text, isDeep) || strings.ContainsFunc(text, emoji.Is) {
		return nil
	}
	return deepFonts[bold]()
}

// deepened returns a copy of an OpenType font with three times its descender.
func deepened(font *fyne.StaticResource) fyne.Resource {
	const header, record = 12, 16 // bytes, in the directory of tables
	data, order := slices.Clone(font.StaticContent), binary.BigEndian
	for table := range slices.Chunk(data[header:][:record*int(order.Uint16(data[4:]))], record) {
		if field, ok := map[string]uint32{"hhea": 6, "OS/2": 70}[string(table[:4])]; ok {
			descender := data[order.Uint32(table[8:])+field:]
			order.PutUint16(descender, 3*order.Uint16(descender))
		}
	}
	return fyne.NewStaticResource("deep-"+font.StaticName, data)
}
