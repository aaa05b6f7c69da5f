package savefile

import (
	"os"
	"path/filepath"
	"testing"
)

func TestIsProgramChecksLastExtensionAndMagicBytes(t *testing.T) {
	for _, c := range []struct {
		name, content string
		program       bool
	}{
		{"plan.pdf", "%PDF-1.7", false},
		{"notes.txt", "<p> is a tag", false},
		{"README", "# Title", false},
		{"empty", "", false},
		{"example.com.pdf", "%PDF-1.7", false},
		{"table.xlsx", "PK\x03\x04", false},
		{"maps.zip", "PK\x03\x04", false},
		{"setup.EXE", "", true},
		{"plan.pdf.exe", "", true},
		{"plan.pdf            .scr", "", true},
		{"run.bat. . ", "", true},
		{"run.bat\u00a0.\u200b", "", true},
		{"plan\u202efdp.cmd", "", true},
		{"plan.c\u200fmd", "", true},
		{"plan.lnk", "", true},
		{"start.command", "", true},
		{"game.AppImage", "", true},
		{"tool.jar", "PK\x03\x04", true},
		{"table.xlsm", "PK\x03\x04", true},
		{"logo.svg", "<svg/>", true},
		{"plan.pdf", "MZ\x90\x00", true},
		{"photo.jpg", "\x7fELF\x02", true},
		{"mac", "\xcf\xfa\xed\xfe", true},
		{"notes.txt", "\ufeff#!/bin/sh\n", true},
		{"notes", "# a comment\n[Desktop Entry]\nExec=true\n", true},
		{"page", " <!DOCTYPE html>", true},
	} {
		file := filepath.Join(t.TempDir(), Name(c.name))
		if err := os.WriteFile(file, []byte(c.content), 0o600); err != nil {
			t.Fatal(err)
		}
		if IsProgram(file) != c.program {
			t.Errorf("%q with %q is a program: %v", c.name, c.content, !c.program)
		}
	}
	if !IsProgram(filepath.Join(t.TempDir(), "gone.txt")) {
		t.Error("a file that cannot be read counts as harmless")
	}
}
