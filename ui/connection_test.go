package ui

import (
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/present"
	"tertulia/ui/internal/kit"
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

func TestWhyOneCannotWriteIsToldInPortuguese(t *testing.T) {
	inPortuguese(t)
	r := chat.Room{State: chat.Failed}
	for reason, text := range present.ClosedTexts {
		r.Waiting.Reason = reason
		if got := present.ClosedText(kit.Lang(), &r); got == text || got == "" {
			t.Errorf("%q is told as %q", reason, got)
		}
	}
	r.Waiting = chat.Waiting{Reason: chat.WaitRemoved, Members: []string{"Ana"}}
	if got := present.ClosedText(kit.Lang(), &r); got != "Ana removeu você desta conversa. Para voltar, peça um novo convite a Ana." {
		t.Errorf("who removed one is told as %q", got)
	}
}
