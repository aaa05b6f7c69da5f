package ui

import (
	"fmt"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/lang"

	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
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

// translatedLanguages returns the languages that package locale has a file for.
func translatedLanguages() []Language {
	var all []Language
	for _, l := range locale.Languages() {
		all = append(all, Language(l))
	}
	return all
}

// name returns the label of l in menus. Each language is named in that language.
func (l Language) name() string {
	if l == LanguageSystem {
		return kit.Tr(phrase.AsSystem)
	}
	return locale.Language(l).Name()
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
	for _, l := range translatedLanguages() {
		item := fyne.NewMenuItem(l.name(), func() { choose(l) })
		item.Checked = l.resolve() == kit.Lang()
		items = append(items, item)
	}
	return items
}
