package locale

import (
	"tertulia/internal/locale/words"
	"tertulia/internal/text/markup"
)

// Explain returns the localized message for err and a hint on what to do, which may be "". Both are safe to
// display.
func (l Language) Explain(err error) (message, hint string) {
	if l != Portuguese {
		l = English
	}
	message, hint = words.Error(words.Language(l), err)
	return markup.VisibleLine(message), markup.VisibleLine(hint)
}
