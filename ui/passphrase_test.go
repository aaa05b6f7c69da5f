package ui

import (
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

// underLock is a window on data that *opens opens; "" is no passphrase.
func underLock(t *testing.T, opens *string) *stage {
	n := fakenode.New()
	fakenode.Populate(n)
	s := newStageWith(t, n, Config{
		HasPassphrase: func() bool { return *opens != "" },
		SetPassphrase: func(now, next string) error {
			if now != *opens {
				return chat.Errorf(chat.CodeForbidden, "The passphrase is wrong for the data in %s.", "/data")
			}
			*opens = next
			return nil
		},
	})
	s.Until("a room", func() bool { return s.win.shown.Room != "" })
	s.win.showSettings()
	return s
}

func TestAPassphraseIsSetAndChangedInTheSettings(t *testing.T) {
	opens := ""
	s := underLock(t, &opens)
	enter := func(texts ...string) {
		t.Helper()
		for i, field := range sheetstest.OnTop[*kit.Entry](s) {
			field.SetText(texts[i])
		}
		s.Press(kit.Tr(phrase.Save))
	}
	s.Press(kit.Tr(phrase.Passphrase))
	enter("first", "frist")
	if s.Button(kit.Tr(phrase.Save)) == nil || opens != "" {
		t.Errorf("the data opens with %q after two that differ", opens)
	}
	enter("first", "first")
	s.Until("the settings say so", func() bool { return s.Reads(kit.Tr(phrase.PassphraseSaved)) })
	s.Press(kit.Tr(phrase.Passphrase))
	enter("wrong", "second", "second")
	s.Until("the answer", func() bool { return s.Reads("The passphrase is wrong for the data in /data.") })
	if s.win.win.Canvas().Focused() != sheetstest.OnTop[*kit.Entry](s)[0] || opens != "first" {
		t.Errorf("the data opens with %q after a wrong one, or the cursor is not there", opens)
	}
	enter("first", "second", "second")
	s.Until("the settings say so", func() bool { return s.Reads(kit.Tr(phrase.PassphraseSaved)) })
	if opens != "second" {
		t.Errorf("the data opens with %q", opens)
	}
}

func TestEnterWithEmptyNewPassphraseDoesNotRemovePassphrase(t *testing.T) {
	opens := "first"
	s := underLock(t, &opens)
	s.Press(kit.Tr(phrase.Passphrase))
	fields := sheetstest.OnTop[*kit.Entry](s)
	fields[0].SetText("first")
	for i := range fields {
		if s.win.win.Canvas().Focused() != fields[i] {
			t.Fatalf("the cursor is not in field %d", i)
		}
		press(fields[i], fyne.KeyReturn)
	}
	if !s.Reads(kit.Tr(phrase.PassphraseNeeded)) || opens != "first" {
		t.Errorf("the data opens with %q after an empty one", opens)
	}
}

func TestAPassphraseIsRemovedByItsOwnButton(t *testing.T) {
	opens := "first"
	s := underLock(t, &opens)
	s.Press(kit.Tr(phrase.Passphrase))
	s.Press(kit.Tr(phrase.PassphraseRemove))
	if !s.Reads(kit.Tr(phrase.PassphraseRemoveSure)) {
		t.Error("nothing says what it means")
	}
	sheetstest.OnTop[*kit.Entry](s)[0].SetText("first")
	s.Press(kit.Tr(phrase.Remove))
	s.Until("the settings say so", func() bool { return s.Reads(kit.Tr(phrase.PassphraseRemoved)) })
	if opens != "" || s.Button(kit.Tr(phrase.Passphrase)) == nil {
		t.Errorf("the data opens with %q", opens)
	}
}
