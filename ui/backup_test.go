package ui

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestABackupIsMadeInTheSettings(t *testing.T) {
	n := fakenode.New()
	fakenode.Populate(n)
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
			return chat.Errorf(chat.CodeConflict, "A file called %s already exists.", "b.age")
		}
		asked = []string{file, passphrase}
		return nil
	}})
	s.Until("a room", func() bool { return s.win.shown.Room != "" })
	s.win.showSettings()
	s.Press(kit.Tr(phrase.BackupMake))
	fields := sheetstest.OnTop[*kit.Entry](s)
	fields[1].SetText("first")
	fields[2].SetText("frist")
	s.Press(kit.Tr(phrase.Save))
	if !s.Reads(kit.Tr(phrase.PassphraseDiffers)) {
		t.Error("two that differ are taken")
	}
	fields[2].SetText("first")
	s.Press(kit.Tr(phrase.Save))
	s.Until("the answer", func() bool { return s.Reads("A file called b.age already exists.") })
	s.Press(kit.Tr(phrase.Save))
	s.Until("it says so", func() bool { return s.Reads(kit.Tr(phrase.BackupMade)) })
	if len(asked) != 2 || filepath.Dir(asked[0]) != home || !strings.HasSuffix(asked[0], ".age") || asked[0] == kit.FromHome(taken) || asked[1] != "first" {
		t.Errorf("asked for %q", asked)
	}
	if !s.Reads(kit.ToHome(asked[0])) || s.Button(phrase.OpenFolder) == nil {
		t.Error("nobody learns where it is")
	}
}

func TestAFreshWindowRestoresABackup(t *testing.T) {
	answers := []error{chat.Errorf(chat.CodeNotFound, "The backup %s cannot be read.", "/backup.age"), chat.Errorf(chat.CodeForbidden,
		"The passphrase is wrong for this backup."), nil}
	var asked []string
	s := newStageWith(t, fakenode.New(), Config{Restore: func(_ context.Context, file, passphrase string) error {
		asked = append(asked, file+" "+passphrase)
		err := answers[0]
		answers = answers[1:]
		return err
	}})
	s.Until("the first step", func() bool { return s.win.onboarding.Root.Visible() })
	s.win.onboarding.Return.OnTapped()
	s.Press(kit.Tr(phrase.Restore))
	fields := sheetstest.OnTop[*kit.Entry](s)
	for i, told := range []string{"The backup /backup.age cannot be read.",
		"The passphrase is wrong for this backup.", ""} {
		fields[0].SetText("/backup.age")
		fields[1].SetText("secret")
		s.Press(kit.Tr(phrase.RestoreDo))
		s.Until("the answer", func() bool { return len(asked) == i+1 && (told == "" && !s.SheetOpen() || told != "" && s.Reads(told)) })
	}
	if asked[2] != "/backup.age secret" {
		t.Errorf("asked for %q", asked)
	}
}
