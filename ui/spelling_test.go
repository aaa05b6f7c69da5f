//nolint:misspell // the misspelt words are the test data
package ui

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/testing/testenv"
	"tertulia/ui/internal/composer"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
	"tertulia/ui/internal/spelling"
)

const debianDictionaries = "/usr/share/hunspell"

// spellingStage returns an English window on a Brazilian system.
func spellingStage(t *testing.T, folder string, state State) (*stage, *composer.Field) {
	t.Helper()
	t.Setenv("LC_ALL", "pt_BR.UTF-8")
	t.Setenv("LANGUAGE", "")
	all := spelling.New([]string{debianDictionaries}, []string{"en-US", "pt-BR"}).Dictionaries()
	if !spelling.HasLibrary() || !all[0].Installed() || !all[1].Installed() {
		testenv.Lacks(t, "libhunspell-1.7-0, hunspell-en-us and hunspell-pt-br are needed")
	}
	n := fakenode.New()
	fakenode.Lobby(n, 5)
	s := newStageWith(t, n, Config{Source: Source{State: state}, Settings: stageSettings(), Dictionaries: []string{folder}})
	s.Until("the messages", func() bool { return len(s.win.shown.Messages) == 5 })
	return s, s.win.room.Editor.Field
}

func (s *stage) untilUnderlined(want ...string) {
	s.t.Helper()
	field := s.win.room.Editor.Field
	s.Until("underlines of "+strings.Join(want, ", "), func() bool {
		return slices.EqualFunc(field.Underlined(), want, func(r kit.Range, word string) bool { return field.Text[r.From:r.To] == word })
	})
}

// rightClickFirstWord opens the composer's menu, and waits for one of its items.
func (s *stage) rightClickFirstWord(item string) {
	s.t.Helper()
	field, at := s.win.room.Editor.Field, fyne.NewPos(20, 15)
	field.TappedSecondary(&fyne.PointEvent{Position: at, AbsolutePosition: s.win.app.Driver().AbsolutePositionForObject(field).Add(at)})
	s.Until("the item "+item, func() bool { return s.SheetOpen() && s.draws(item) })
}

func (s *stage) spellingRow() *kit.Row {
	s.t.Helper()
	s.win.showSettings()
	rows := sheetstest.OnTop[*kit.Row](s)
	return rows[slices.IndexFunc(rows, func(r *kit.Row) bool { return r.Words.Title == phrase.SpellCheck })]
}

func TestAMisspeltWordIsUnderlinedOnceItIsFinished(t *testing.T) {
	s, field := spellingStage(t, debianDictionaries, State{})
	test.Type(field, "Teh reunião is at https://exmple.org, `fnc` 3rd @bobb привет, amanhã doesn'")
	s.untilUnderlined("Teh")
	test.Type(field, "t hapen")
	s.untilUnderlined("Teh")
	test.Type(field, " ")
	s.untilUnderlined("Teh", "hapen")
	s.picture("spelling")
}

func TestASuggestionReplacesTheWordAndCanBeUndone(t *testing.T) {
	s, field := spellingStage(t, debianDictionaries, State{})
	test.Type(field, "recieve voce now")
	s.untilUnderlined("recieve", "voce")
	s.rightClickFirstWord("receive")
	s.picture("spelling-menu")
	s.chooseInMenu(0)
	s.untilUnderlined("voce")

	if field.CorrectionKey(&fyne.KeyEvent{Name: desktop.KeyMenu}) {
		t.Error("the menu key offers corrections at a correct word")
	}
	field.TypedKey(&fyne.KeyEvent{Name: fyne.KeyF7})
	s.Until("the corrections", s.SheetOpen)
	s.picture("spelling-keys")
	s.win.win.Canvas().Focused().TypedKey(&fyne.KeyEvent{Name: fyne.KeyReturn})
	if test.Type(field, "!"); field.Text != "receive você now!" || s.win.win.Canvas().Focused() != field {
		t.Errorf("the text is %q, and the focus is on a %T", field.Text, s.win.win.Canvas().Focused())
	}
	for range 3 {
		field.TypedShortcut(&fyne.ShortcutUndo{})
	}
	s.untilUnderlined("recieve", "voce")
}

func TestAnAddedWordIsKeptAndCanBeRemoved(t *testing.T) {
	s, field := spellingStage(t, debianDictionaries, State{})
	test.Type(field, "Qqqxxxzzz qqqxxxzzz wrng ")
	s.untilUnderlined("Qqqxxxzzz", "qqqxxxzzz", "wrng")
	s.rightClickFirstWord(phrase.AddWord)
	s.chooseInMenu(0)
	s.untilUnderlined("wrng")

	s, field = spellingStage(t, debianDictionaries, s.stateNow())
	test.Type(field, "so")
	s.untilUnderlined("wrng")
	s.rightClickFirstWord(phrase.RemoveWord)
	s.chooseInMenu(0)
	s.untilUnderlined("Qqqxxxzzz", "qqqxxxzzz", "wrng")

	field.Select(1, 1)
	field.TypedKey(&fyne.KeyEvent{Name: desktop.KeyMenu})
	s.Until("the menu key's menu", func() bool { return s.draws(phrase.AddWord) })
}

func TestTheSettingNamesTheDictionariesAndTurnsTheCheckOff(t *testing.T) {
	s, field := spellingStage(t, debianDictionaries, State{})
	test.Type(field, "wrng ")
	s.untilUnderlined("wrng")
	row := s.spellingRow()
	if want := "Dictionaries: Português (BR), English (US)."; row.Words.Below != want {
		t.Errorf("the note is %q, want %q", row.Words.Below, want)
	}
	if test.Tap(row.Button); !s.win.settings.NoSpellCheck || len(field.Underlined()) > 0 || s.win.room.Editor.Checker() != nil {
		t.Error("the check is still on")
	}
	test.Tap(row.Button)
	s.untilUnderlined("wrng")
}

func TestWithoutADictionaryTheSettingSaysWhatToInstall(t *testing.T) {
	s, _ := spellingStage(t, t.TempDir(), State{})
	if note := s.spellingRow().Words.Below; !strings.Contains(note, "Install hunspell-pt-br and hunspell-en-us") {
		t.Errorf("the note is %q", note)
	}
	s.win.win.Resize(fyne.NewSize(1100, 1100))
	s.picture("spelling-missing")
	if note := spellingNote(spelling.Installed([]string{debianDictionaries}), false); !strings.HasPrefix(note, phrase.NoDictionary+" Install hunspell with") {
		t.Errorf("without the library, the note is %q", note)
	}
}

func TestTheSpellingLanguagesAreChosenInTheSettings(t *testing.T) {
	s, field := spellingStage(t, debianDictionaries, State{})
	test.Type(field, "coração heart wrng ")
	s.untilUnderlined("wrng")
	s.win.showSettings()
	s.Press(phrase.SpellLanguages)
	s.Press("Português (BR)")
	if s.win.settings.SpellLanguages != "en_US" {
		t.Errorf("the setting is %q", s.win.settings.SpellLanguages)
	}
	s.untilUnderlined("coração", "wrng")
}
