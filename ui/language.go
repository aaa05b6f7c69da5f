package ui

import (
	"fmt"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/lang"
)

// speak has the toolkit's own texts, such as the menu of a field, follow a language.
func speak(l tongue) error {
	// The toolkit speaks the system's language and no other, so that is the name
	// under which it has to find the texts of the one chosen.
	if err := lang.AddTranslationsForLocale(l.catalog(), fyne.Locale(lang.SystemLocale().LanguageString())); err != nil {
		return fmt.Errorf("ui: load translations: %w", err)
	}
	return nil
}

// resolve returns the language of the texts for a person's choice.
func (l Language) resolve() tongue {
	if l == LanguageSystem {
		return matchTongue(lang.SystemLocale().String())
	}
	return tongue(l)
}

// apply gives app the look, the size of text and the language of s.
func (s Settings) apply(app fyne.App) error {
	l := s.Language.resolve()
	setTextSize(string(s.TextSize))
	app.Settings().SetTheme(newTheme(string(s.Look), string(s.Accent), l))
	return speak(l)
}
