package conversation

import (
	"cmp"
	"runtime"
	"unicode"

	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// explainBoxes says which font to install if a letter of the visible messages cannot be drawn. The note stays until
// the user closes it or opens another room.
func (c *View) explainBoxes(visible []string) {
	if c.boxesExplained || c.boxesIn != "" {
		return
	}
	var letter rune
	for _, id := range visible {
		if m := c.shown.Message(id); m != nil && letter == 0 {
			letter = cmp.Or(typeset.MissingLetter(m.Text), typeset.MissingLetter(m.Sender))
		}
	}
	if letter == 0 {
		return
	}
	room := c.shown.Room
	c.boxesIn = room
	name := "fonts-noto-core"
	if unicode.In(letter, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul, unicode.Bopomofo, unicode.Common) {
		name = "fonts-noto-cjk"
	}
	hint := kit.Tr(phrase.FontInstall)
	if runtime.GOOS == "linux" {
		hint = kit.Tr(phrase.FontPackage, locale.Args{"Name": name})
	}
	c.Calls.Post(func() { // later, because the bar resizes the list that is being laid out
		if c.boxesIn == room {
			c.Advice.Note(kit.Tr(phrase.FontMissing)+" "+hint, func() { c.boxesExplained = true })
		}
	})
}
