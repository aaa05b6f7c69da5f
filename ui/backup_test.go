package ui

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/fakenode"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

func TestABackupIsMadeInTheSettings(t *testing.T) {
	n := fakenode.New()
	furnish(n)
	var asked []string
	home, there := t.TempDir(), true
	t.Setenv("HOME", home)
	taken := kit.FreeName(phrase.AppName, time.Now(), ".age")
	if err := os.WriteFile(kit.FromHome(taken), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	s := newStageWith(t, n, Config{Backup: func(_ context.Context, file, passphrase string) error {
		if there {
			there = false
			return chat.Errorf(chat.CodeConflict, "there is one")
		}
		asked = []string{file, passphrase}
		return nil
	}})
	s.until("a room", func() bool { return s.win.shown.Room != "" })
	s.win.showSettings()
	s.press(kit.Tr(phrase.BackupMake))
	fields := onTop[*kit.Entry](s)
	fields[1].SetText("first")
	fields[2].SetText("frist")
	s.press(kit.Tr(phrase.Save))
	if !s.reads(kit.Tr(phrase.PassphraseDiffers)) {
		t.Error("two that differ are taken")
	}
	fields[2].SetText("first")
	s.press(kit.Tr(phrase.Save))
	s.until("the answer", func() bool { return s.reads(kit.Tr(phrase.FileThere)) })
	s.press(kit.Tr(phrase.Save))
	s.until("it says so", func() bool { return s.reads(kit.Tr(phrase.BackupMade)) })
	if len(asked) != 2 || filepath.Dir(asked[0]) != home || !strings.HasSuffix(asked[0], ".age") || asked[0] == kit.FromHome(taken) || asked[1] != "first" {
		t.Errorf("asked for %q", asked)
	}
	if !s.reads(kit.ToHome(asked[0])) || s.button(phrase.OpenFolder) == nil {
		t.Error("nobody learns where it is")
	}
}

func TestAFreshWindowRestoresABackup(t *testing.T) {
	answers := []error{chat.Errorf(chat.CodeNotFound, "The backup %s cannot be read.", "/backup.age"), chat.Errorf(chat.CodeForbidden, "wrong"), nil}
	var asked []string
	s := newStageWith(t, fakenode.New(), Config{Restore: func(_ context.Context, file, passphrase string) error {
		asked = append(asked, file+" "+passphrase)
		err := answers[0]
		answers = answers[1:]
		return err
	}})
	s.until("the first step", func() bool { return s.win.onboarding.Root.Visible() })
	s.win.onboarding.Restore.OnTapped()
	fields := onTop[*kit.Entry](s)
	for i, told := range []string{"The backup /backup.age cannot be read.", kit.Tr(phrase.PassphraseWrong), ""} {
		fields[0].SetText("/backup.age")
		fields[1].SetText("secret")
		s.press(kit.Tr(phrase.RestoreDo))
		s.until("the answer", func() bool { return len(asked) == i+1 && (told == "" && !s.sheetOpen() || told != "" && s.reads(told)) })
	}
	if asked[2] != "/backup.age secret" {
		t.Errorf("asked for %q", asked)
	}
}

func TestTextsAreErasedOnlyAfterAWarning(t *testing.T) {
	n, s := inRooms(t)
	s.win.dialogs.rooms.ShowRoom(*s.room("a"))
	s.until("the sheet", s.sheetOpen)
	keep := s.selects()[1]
	for _, sure := range []string{phrase.Cancel, phrase.Erase} {
		keep.SetSelectedIndex(1)
		if !s.reads(kit.Tr(phrase.KeepAbout)) || len(n.Said("settings")) > 0 {
			t.Error("nothing says what it means, or it is in force already")
		}
		s.press(sure)
		if kept := keep.Selected == phrase.KeepForever; kept != (sure == phrase.Cancel) {
			t.Errorf("after %s it says %s", sure, keep.Selected)
		}
	}
	s.until("it is saved", func() bool { return len(n.Said("settings")) == 1 })
	keep.SetSelectedIndex(0)
	s.until("it is saved without a question", func() bool { return len(n.Said("settings")) == 2 })
}
