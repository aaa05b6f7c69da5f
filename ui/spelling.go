package ui

import (
	"cmp"
	"os"
	"runtime"
	"slices"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/composer"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/spelling"
)

// newChecker returns a spell checker for the chosen languages, or else for those of the system and of the window.
func (w *Window) newChecker() *spelling.Checker {
	system := cmp.Or(os.Getenv("LC_ALL"), os.Getenv("LC_MESSAGES"), os.Getenv("LANG"))
	automatic := system + ":" + os.Getenv("LANGUAGE") + ":" + string(kit.Lang())
	return spelling.New(w.config.Dictionaries, strings.Split(cmp.Or(w.settings.SpellLanguages, automatic), ":"))
}

// languageNames holds the own names of some languages. The others are shown by their codes.
var languageNames = map[string]string{
	"ca": "Català",
	"cs": "Čeština",
	"da": "Dansk",
	"de": "Deutsch",
	"el": "Ελληνικά",
	"en": "English",
	"es": "Español",
	"eu": "Euskara",
	"fr": "Français",
	"gl": "Galego",
	"it": "Italiano",
	"nb": "Norsk bokmål",
	"nl": "Nederlands",
	"pl": "Polski",
	"pt": "Português",
	"ro": "Română",
	"ru": "Русский",
	"sv": "Svenska",
	"tr": "Türkçe",
	"uk": "Українська",
}

func titleOf(d spelling.Dictionary) string {
	return strings.TrimSuffix(cmp.Or(languageNames[d.Language], d.Language)+" ("+d.Region+")", " ()")
}

// setUpSpelling turns the spell check of e on or off, as the settings say.
func (w *Window) setUpSpelling(e *composer.Editor) {
	var checker *spelling.Checker
	if w.config.Dictionaries != nil && !w.settings.NoSpellCheck && runtime.GOOS == "linux" {
		checker = w.newChecker()
	}
	e.SetChecker(checker)
}

// spellingSetting returns the rows that switch the spell check and choose its languages.
func (w *Window) spellingSetting() fyne.CanvasObject {
	words := kit.RowWords{
		Icon:  theme.ConfirmIcon(),
		Title: kit.Tr(phrase.SpellCheck),
		Below: kit.Tr(phrase.SpellingUnsupported),
	}
	if runtime.GOOS != "linux" {
		return kit.NewRow(words, nil)
	}
	var row *kit.Row
	show := func() {
		checker := cmp.Or(w.room.Editor.Checker(), w.newChecker())
		words.Below = spellingNote(checker.Dictionaries(), spelling.HasLibrary())
		words.End = kit.SwitchIcon(!w.settings.NoSpellCheck)
		row.Set(words)
	}
	row = kit.NewRow(words, func() {
		w.changeSettings(func(s *Settings) { s.NoSpellCheck = !s.NoSpellCheck })
		w.setUpSpelling(w.room.Editor)
		show()
	})
	show()
	languages := kit.NewStepRow(languageIcon, kit.Tr(phrase.SpellLanguages), "", func() { w.askSpellLanguages(show) })
	return kit.Column(0, row, languages)
}

// askSpellLanguages opens a dialog with a switch for each installed dictionary, and calls changed after each change.
func (w *Window) askSpellLanguages(changed func()) {
	installed := spelling.Installed(w.config.Dictionaries)
	rows := make([]*kit.Row, len(installed))
	used := slices.DeleteFunc(slices.Clone(w.newChecker().Dictionaries()), func(d spelling.Dictionary) bool {
		return !d.Installed()
	})
	isUsed := func(d spelling.Dictionary) bool {
		return slices.ContainsFunc(used, func(other spelling.Dictionary) bool { return other.Name() == d.Name() })
	}
	toggle := func(d spelling.Dictionary) {
		wasUsed := isUsed(d)
		used = slices.DeleteFunc(used, func(other spelling.Dictionary) bool { return other.Language == d.Language }) // one region at a time
		if !wasUsed {
			used = append(used, d)
		}
		var names []string
		for i, d := range installed {
			rows[i].SetOn(isUsed(d))
			if isUsed(d) {
				names = append(names, d.Name())
			}
		}
		w.changeSettings(func(s *Settings) {
			s.SpellLanguages, s.NoSpellCheck = strings.Join(names, ":"), len(names) == 0
		})
		w.setUpSpelling(w.room.Editor)
		changed()
	}
	body := kit.Column(0, kit.Small(kit.Tr(phrase.SpellLanguagesAbout)))
	for i, d := range installed {
		rows[i] = kit.NewRow(kit.RowWords{Title: titleOf(d), End: kit.SwitchIcon(isUsed(d))}, func() { toggle(d) })
		body.Add(rows[i])
	}
	kit.NewSheet(w.win, kit.Tr(phrase.SpellLanguages), kit.Tr(phrase.Close), "", body, nil).Show()
}

// spellingNote names the dictionaries in use, and the packages that are missing.
func spellingNote(all []spelling.Dictionary, hasLibrary bool) string {
	var used, missing []string
	if !hasLibrary {
		missing = []string{"hunspell"}
	}
	for _, d := range all {
		if !d.Installed() && d.Package() != "" {
			missing = append(missing, d.Package())
		} else if d.Installed() && hasLibrary {
			used = append(used, titleOf(d))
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
