package ui

import (
	"os"
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/fakenode"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestAHistoryIsExportedAndImportedAgain(t *testing.T) {
	n, s := inRooms(t)
	home := t.TempDir()
	t.Setenv("HOME", home)
	path := home + "/book.jsonl"
	s.win.dialogs.archive.AskExport(*s.room("a"))
	sheetstest.OnTop[*kit.Entry](s)[0].SetText(path)
	s.Press(phrase.Save)
	s.Until("it says where", func() bool { return s.Reads(phrase.ExportMade) && s.Reads("~/book.jsonl") })
	if text, err := os.ReadFile(path); err != nil || string(text) != "{\"index\":1}\n{\"tentative\":true}\n" {
		t.Fatalf("the file has %q, %v", text, err)
	}
	s.closeSheets()

	s.win.dialogs.archive.AskExport(*s.room("a"))
	sheetstest.OnTop[*kit.Entry](s)[0].SetText(path)
	s.Press(phrase.Save)
	s.Until("a refusal", func() bool { return s.Reads("A file called ~/book.jsonl already exists. Choose another name.") })
	s.closeSheets()

	s.win.showSettings()
	s.Press(phrase.Import)
	if err := os.WriteFile(home+"/other.json", []byte(`[{"msg_id": "a"}]`), 0o600); err != nil {
		t.Fatal(err)
	}
	for name, told := range map[string]string{"none.jsonl": "There is no file or directory ~/none.jsonl.", "other.json": "Line 1 is no message."} {
		sheetstest.OnTop[*kit.Entry](s)[0].SetText(home + "/" + name)
		s.Press(phrase.ImportDo)
		s.Until("a refusal", func() bool { return s.Reads(told) })
	}
	sheetstest.OnTop[*kit.Entry](s)[0].SetText(`"book.jsonl"`)
	s.Press(phrase.ImportDo)
	s.Until("the archive", func() bool { return s.loadedRoom() == "archive" && s.Reads(phrase.ImportMade) })
	s.WaitForCalls(n, "import", "import {\"index\":1}\n{\"tentative\":true}\n")
}

func TestImportIsOfferedInOnboardingAndNewConversationDialog(t *testing.T) {
	n := fakenode.New()
	n.State.Username = "Ana"
	s := newStage(t, n)
	path := t.TempDir() + "/book.jsonl"
	if err := os.WriteFile(path, []byte(`{"index":1}`), 0o600); err != nil {
		t.Fatal(err)
	}
	s.Until("the room's step", s.win.onboarding.Starting.Visible)
	test.Tap(s.win.onboarding.Import)
	sheetstest.OnTop[*kit.Entry](s)[0].SetText(path)
	s.Press(phrase.ImportDo)
	s.Until("the archive", func() bool {
		return s.loadedRoom() == "archive" && s.win.main.Visible() && s.Reads(phrase.ImportMade)
	})
	s.closeSheets()

	s.win.rooms.OnNew()
	s.Press(phrase.Import)
	if !s.Reads(phrase.ImportAbout) || len(s.win.win.Canvas().Overlays().List()) != 1 {
		t.Errorf("the window says %q", s.Words())
	}
}
