package kit

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/assets"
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
