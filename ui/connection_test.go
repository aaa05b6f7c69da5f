package ui

import (
	"testing"

	"fyne.io/fyne/v2"
)

// inPortuguese makes the window speak Portuguese, whatever the system's
// language, until the test ends.
func inPortuguese(t *testing.T) {
	t.Helper()
	say := func(l Language) {
		stageLanguage = l
		if err := stageSettings().apply(fyne.CurrentApp()); err != nil {
			t.Fatal(err)
		}
	}
	say(LanguagePortuguese)
	t.Cleanup(func() { say(LanguageEnglish) })
}
