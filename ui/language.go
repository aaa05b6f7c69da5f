package ui

import (
	"fmt"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/lang"

	"tertulia/internal/locale"
	"tertulia/ui/internal/kit"
)

// setToolkitLanguage sets the language of Fyne's built-in texts, such as a text field's context menu.
func setToolkitLanguage(l locale.Language) error {
	// Fyne always uses the system locale, so register the chosen language's texts under that locale.
	system := fyne.Locale(lang.SystemLocale().LanguageString())
	if err := lang.AddTranslationsForLocale(l.Catalog(), system); err != nil {
		return fmt.Errorf("ui: load translations: %w", err)
	}
	return nil
}

// resolve returns the actual language for l, looking up the system locale for LanguageSystem.
func (l Language) resolve() locale.Language {
	if l == LanguageSystem {
		return locale.Match(lang.SystemLocale().String())
	}
	return locale.Language(l)
}

// apply sets the theme, text size and language of app from s.
func (s Settings) apply(app fyne.App) error {
	l := s.Language.resolve()
	kit.SetTextSize(string(s.TextSize))
	app.Settings().SetTheme(kit.NewTheme(string(s.Look), string(s.Accent), l))
	return setToolkitLanguage(l)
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
