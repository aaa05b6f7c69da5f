package locale

import (
	"tertulia/internal/locale/words"
	"tertulia/internal/text/markup"
)

// Explain says what went wrong, and what to do or "". Both are safe to show.
func (l Language) Explain(err error) (message, hint string) {
	if l != Portuguese {
		l = English
	}
	message, hint = words.Error(words.Language(l), err)
	return markup.VisibleLine(message), markup.VisibleLine(hint)
}
