package ui

import (
	"cmp"
	"os"
	"runtime"
	"strings"

	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/composer"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/spelling"
)

// languageNames holds the own names of some languages. The others are shown by their codes.
var languageNames = map[string]string{"en": "English", "pt": "Português", "es": "Español", "fr": "Français", "de": "Deutsch", "it": "Italiano"}

// newChecker returns a spell checker for the languages of the system and of the window.
func newChecker(folders []string) *spelling.Checker {
	system := cmp.Or(os.Getenv("LC_ALL"), os.Getenv("LC_MESSAGES"), os.Getenv("LANG"))
	return spelling.New(folders, strings.Split(system+":"+os.Getenv("LANGUAGE")+":"+string(kit.Lang()), ":"))
}

// setUpSpelling turns the spell check of e on or off, as the settings say.
func (w *Window) setUpSpelling(e *composer.Editor) {
	var checker *spelling.Checker
	if w.config.Dictionaries != nil && !w.settings.NoSpellCheck && runtime.GOOS == "linux" {
		checker = newChecker(w.config.Dictionaries)
	}
	e.SetChecker(checker)
}

// spellingSetting returns the row that switches the spell check, with a note on the dictionaries.
func (w *Window) spellingSetting() *kit.Row {
	words := kit.RowWords{Icon: theme.ConfirmIcon(), Title: kit.Tr(phrase.SpellCheck), Below: kit.Tr(phrase.SpellingUnsupported)}
	if runtime.GOOS != "linux" {
		return kit.NewRow(words, nil)
	}
	var row *kit.Row
	show := func() {
		checker := cmp.Or(w.room.Editor.Checker(), newChecker(w.config.Dictionaries))
		words.Below, words.End = spellingNote(checker.Dictionaries(), spelling.HasLibrary()), kit.SwitchIcon(!w.settings.NoSpellCheck)
		row.Set(words)
	}
	row = kit.NewRow(words, func() {
		w.changeSettings(func(s *Settings) { s.NoSpellCheck = !s.NoSpellCheck })
		w.setUpSpelling(w.room.Editor)
		show()
	})
	show()
	return row
}

// spellingNote names the dictionaries in use, and the packages that are missing.
func spellingNote(all []spelling.Dictionary, hasLibrary bool) string {
	var used, missing []string
	if !hasLibrary {
		missing = []string{"hunspell"}
	}
	for _, d := range all {
		if !d.Installed() {
			missing = append(missing, d.Package())
		} else if hasLibrary {
			used = append(used, strings.TrimSuffix(cmp.Or(languageNames[d.Language], d.Language)+" ("+d.Region+")", " ()"))
		}
	}
	note := kit.Tr(phrase.NoDictionary)
	if len(used) > 0 {
		note = kit.Tr(phrase.DictionariesUsed, locale.Args{"Names": strings.Join(used, ", ")})
	}
	if len(missing) > 0 {
		note += " " + kit.Tr(phrase.DictionariesMissing, locale.Args{"Names": kit.Lang().Names(missing)})
	}
	return note
}
