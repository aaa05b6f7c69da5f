package conversation

import (
	"runtime"
	"unicode"

	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// explainBoxes says which font to install, the first time that a letter could not be drawn.
func (c *View) explainBoxes() {
	if typeset.MissingLetter == 0 || c.boxesExplained {
		return
	}
	c.boxesExplained = true
	name := "fonts-noto-core"
	if unicode.In(typeset.MissingLetter, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul, unicode.Bopomofo, unicode.Common) {
		name = "fonts-noto-cjk"
	}
	hint := kit.Tr(phrase.FontInstall)
	if runtime.GOOS == "linux" {
		hint = kit.Tr(phrase.FontPackage, locale.Args{"Name": name})
	}
	c.Calls.Post(func() { c.Advice.Note(kit.Tr(phrase.FontMissing) + " " + hint) }) // later, because the bar resizes the list that is being laid out
}
