package ui

import (
	"fmt"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/lang"

	"tertulia/internal/locale"
	"tertulia/ui/internal/kit"
)

// speak has the toolkit's own texts, such as the menu of a field, follow a language.
func speak(l locale.Language) error {
	// The toolkit speaks the system's language and no other, so that is the name
	// under which it has to find the texts of the one chosen.
	if err := lang.AddTranslationsForLocale(l.Catalog(), fyne.Locale(lang.SystemLocale().LanguageString())); err != nil {
		return fmt.Errorf("ui: load translations: %w", err)
	}
	return nil
}

// resolve returns the language of the texts for a person's choice.
func (l Language) resolve() locale.Language {
	if l == LanguageSystem {
		return locale.Match(lang.SystemLocale().String())
	}
	return locale.Language(l)
}

// apply gives app the look, the size of text and the language of s.
func (s Settings) apply(app fyne.App) error {
	l := s.Language.resolve()
	kit.SetTextSize(string(s.TextSize))
	app.Settings().SetTheme(kit.NewTheme(string(s.Look), string(s.Accent), l))
	return speak(l)
}

// languageMenu returns the menu that chooses the language on the first screen.
func languageMenu(choose func(Language)) (items []*fyne.MenuItem) {
	for _, l := range []Language{LanguageEnglish, LanguagePortuguese} {
		item := fyne.NewMenuItem(nameOf(l), func() { choose(l) })
		item.Checked = l.resolve() == kit.Lang()
		items = append(items, item)
	}
	return items
}
