package ui

import (
	"os"
	"testing"
)

func TestAHistoryIsExportedAndImportedAgain(t *testing.T) {
	n, s := inRooms(t)
	home := t.TempDir()
	t.Setenv("HOME", home)
	path := home + "/book.jsonl"
	s.win.dialogs.askExport(*s.room("a"))
	onTop[*entry](s)[0].SetText(path)
	s.press(textSave)
	s.until("it says where", func() bool { return s.reads(textExportMade) && s.reads("~/book.jsonl") })
	if text, err := os.ReadFile(path); err != nil || string(text) != "{\"index\":1}\n{\"tentative\":true}\n" {
		t.Fatalf("the file has %q, %v", text, err)
	}
	s.closeSheets()

	s.win.dialogs.askExport(*s.room("a"))
	onTop[*entry](s)[0].SetText(path)
	s.press(textSave)
	s.until("a refusal", func() bool { return s.reads(textFileThere) })
	s.closeSheets()

	s.win.showSettings()
	s.press(textImport)
	for _, name := range []string{"none.jsonl", "."} {
		onTop[*entry](s)[0].SetText(home + "/" + name)
		s.press(textImportDo)
		s.until("a refusal", func() bool { return s.reads(textFileNoHistory) })
	}
	onTop[*entry](s)[0].SetText("book.jsonl")
	s.press(textImportDo)
	s.until("the archive", func() bool { return s.win.shown.room == "archive" && !s.sheetOpen() })
	s.said(n, "import", "import {\"index\":1}\n{\"tentative\":true}\n")
}
