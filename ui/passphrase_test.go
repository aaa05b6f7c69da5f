package ui

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/fakenode"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

// underLock is a window on data that *opens opens; "" is no passphrase.
func underLock(t *testing.T, opens *string) *stage {
	n := fakenode.New()
	furnish(n)
	s := newStageWith(t, n, Config{
		HasPassphrase: func() bool { return *opens != "" },
		SetPassphrase: func(now, next string) error {
			if now != *opens {
				return chat.Errorf(chat.CodeForbidden, "wrong")
			}
			*opens = next
			return nil
		},
	})
	s.until("a room", func() bool { return s.win.shown.Room != "" })
	s.win.showSettings()
	return s
}

func TestAPassphraseIsSetAndChangedInTheSettings(t *testing.T) {
	opens := ""
	s := underLock(t, &opens)
	enter := func(texts ...string) {
		t.Helper()
		for i, field := range onTop[*kit.Entry](s) {
			field.SetText(texts[i])
		}
		s.press(kit.Tr(phrase.Save))
	}
	s.press(kit.Tr(phrase.PassphraseSet))
	enter("first", "frist")
	if s.button(kit.Tr(phrase.Save)) == nil || opens != "" {
		t.Errorf("the data opens with %q after two that differ", opens)
	}
	enter("first", "first")
	s.until("the settings say so", func() bool { return s.reads(kit.Tr(phrase.PassphraseSaved)) })
	s.press(kit.Tr(phrase.Switch))
	enter("wrong", "second", "second")
	s.until("the answer", func() bool { return s.reads(kit.Tr(phrase.PassphraseWrong)) })
	if s.win.win.Canvas().Focused() != onTop[*kit.Entry](s)[0] || opens != "first" {
		t.Errorf("the data opens with %q after a wrong one, or the cursor is not there", opens)
	}
	enter("first", "second", "second")
	s.until("the settings say so", func() bool { return s.reads(kit.Tr(phrase.PassphraseSaved)) })
	if opens != "second" {
		t.Errorf("the data opens with %q", opens)
	}
}

func TestEnterRemovesNoPassphrase(t *testing.T) {
	opens := "first"
	s := underLock(t, &opens)
	s.press(kit.Tr(phrase.Switch))
	fields := onTop[*kit.Entry](s)
	fields[0].SetText("first")
	for i := range fields {
		if s.win.win.Canvas().Focused() != fields[i] {
			t.Fatalf("the cursor is not in field %d", i)
		}
		press(fields[i], fyne.KeyReturn)
	}
	if !s.reads(kit.Tr(phrase.PassphraseNeeded)) || opens != "first" {
		t.Errorf("the data opens with %q after an empty one", opens)
	}
}

func TestAPassphraseIsRemovedByItsOwnButton(t *testing.T) {
	opens := "first"
	s := underLock(t, &opens)
	s.press(kit.Tr(phrase.Switch))
	s.press(kit.Tr(phrase.PassphraseRemove))
	if !s.reads(kit.Tr(phrase.PassphraseRemoveSure)) {
		t.Error("nothing says what it means")
	}
	onTop[*kit.Entry](s)[0].SetText("first")
	s.press(kit.Tr(phrase.Remove))
	s.until("the settings say so", func() bool { return s.reads(kit.Tr(phrase.PassphraseRemoved)) })
	if opens != "" || s.button(kit.Tr(phrase.PassphraseSet)) == nil {
		t.Errorf("the data opens with %q", opens)
	}
}

func (s *stage) reads(text string) bool { return strings.Contains(s.words(), text) }
