package ui

import (
	"testing"

	"fyne.io/fyne/v2/lang"
)

func TestTheMenuOfAFieldSpeaksTheChosenLanguage(t *testing.T) {
	inPortuguese(t)
	if got := lang.L("Cut") + ", " + lang.L("Select all"); got != "Recortar, Selecionar tudo" {
		t.Errorf("the toolkit says %q", got)
	}
}

func TestEverySettingsOptionHasDisplayName(t *testing.T) {
	var all []any
	all = append(all, anys(allLooks)...)
	all = append(all, anys(allTextSizes)...)
	all = append(all, anys(allAccents)...)
	all = append(all, anys(allAlerts)...)
	for _, choice := range all {
		if choiceNames[choice] == "" {
			t.Errorf("%T %v has none", choice, choice)
		}
	}
}

func anys[T any](values []T) (out []any) {
	for _, v := range values {
		out = append(out, v)
	}
	return out
}
