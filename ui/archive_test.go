package ui

import (
	"os"
	"testing"

	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

func TestAHistoryIsExportedAndImportedAgain(t *testing.T) {
	n, s := inRooms(t)
	home := t.TempDir()
	t.Setenv("HOME", home)
	path := home + "/book.jsonl"
	s.win.dialogs.archive.AskExport(*s.room("a"))
	onTop[*kit.Entry](s)[0].SetText(path)
	s.press(phrase.Save)
	s.until("it says where", func() bool { return s.reads(phrase.ExportMade) && s.reads("~/book.jsonl") })
	if text, err := os.ReadFile(path); err != nil || string(text) != "{\"index\":1}\n{\"tentative\":true}\n" {
		t.Fatalf("the file has %q, %v", text, err)
	}
	s.closeSheets()

	s.win.dialogs.archive.AskExport(*s.room("a"))
	onTop[*kit.Entry](s)[0].SetText(path)
	s.press(phrase.Save)
	s.until("a refusal", func() bool { return s.reads(phrase.FileThere) })
	s.closeSheets()

	s.win.showSettings()
	s.press(phrase.Import)
	for name, told := range map[string]string{"none.jsonl": phrase.FileNoHistory, ".": "Line 1 is no message."} {
		onTop[*kit.Entry](s)[0].SetText(home + "/" + name)
		s.press(phrase.ImportDo)
		s.until("a refusal", func() bool { return s.reads(told) })
	}
	onTop[*kit.Entry](s)[0].SetText("book.jsonl")
	s.press(phrase.ImportDo)
	s.until("the archive", func() bool { return s.win.shown.Room == "archive" && !s.sheetOpen() })
	s.said(n, "import", "import {\"index\":1}\n{\"tentative\":true}\n")
}
