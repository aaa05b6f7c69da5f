package savefile

import (
	"errors"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf8"

	"tertulia/internal/file/savefile/savefiletest"
)

func TestNameEscapesWindowsDeviceNames(t *testing.T) {
	devices := []string{"CON", "PRN", "AUX", "NUL", "CONIN$", "CONOUT$", "CLOCK$"}
	for _, digit := range "0123456789¹²³" {
		devices = append(devices, "COM"+string(digit), "LPT"+string(digit))
	}
	for _, d := range devices {
		for _, name := range []string{d, strings.ToLower(d) + ".txt", d + ".tar.gz", d + "  .txt"} {
			if got := Name(name); got != "_"+name {
				t.Errorf("%q becomes %q", name, got)
			}
		}
	}
}

func TestNameSanitizesPathsOptionsAndShortcuts(t *testing.T) {
	for name, want := range map[string]string{
		"COM10.txt": "COM10.txt", "console.log": "console.log", "a-b.url.txt": "a-b.url.txt", "Café 1.pdf": "Café 1.pdf",
		"../../x": "x", `..\x`: "x", "a.txt:stream": "a.txt_stream", "C:x": "C_x", "-rf": "_-rf", " --help": "_--help",
		"Desktop.ini": "_Desktop.ini", "a.pdf.LNK": "a.pdf.LNK.download", "a.scf. ": "a.scf.download", "a.{1-2}": "a.{1-2}.download",
		"NUL" + strings.Repeat(" ", 300) + "x": "_NUL", strings.Repeat("é", 300) + ".pdf": strings.Repeat("é", 98) + ".pdf",
	} {
		if got := Name(name); got != want {
			t.Errorf("%q becomes %q, want %q", name, got, want)
		}
	}
}

func TestNameIsIdempotentAndSafeForRandomInput(t *testing.T) {
	parts := []string{
		".", " ", "-", "/", `\`, ":", "nul", "COM7", ".lnk", ".{", "}", "\u202e", "\x00", "\xe2\x80", "\xae", "é", "語",
		strings.Repeat("é", 49), strings.Repeat(" ", 97), strings.Repeat("x", 95),
	}
	dice := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		var given string
		for range dice.IntN(9) {
			given += parts[dice.IntN(len(parts))]
		}
		got := Name(given)
		if Name(got) != got || len(got) > maxNameBytes || !utf8.ValidString(got) || !filepath.IsLocal(got) || strings.ContainsAny(got, "/\\:\x00\u202e") {
			t.Fatalf("%q becomes %q, and then %q", given, got, Name(got))
		}
	}
}

func TestDownloadMarkSurvivesRename(t *testing.T) {
	t.Chdir(t.TempDir())
	f, err := os.Create("a")
	if err != nil {
		t.Fatal(err)
	}
	err = Write(f, func(w io.Writer) error {
		savefiletest.WantMark(t, "./a")
		_, err := io.WriteString(w, "hello")
		return err
	})
	if err := errors.Join(err, os.Rename("a", "letter.txt")); err != nil {
		t.Fatal(err)
	}
	savefiletest.WantMark(t, "letter.txt")
	if got, err := os.ReadFile("letter.txt"); string(got) != "hello" {
		t.Errorf("the file has %q, %v", got, err)
	}
}

func TestFailedWriteRemovesPartialFile(t *testing.T) {
	f, err := os.Create(filepath.Join(t.TempDir(), "half"))
	if err != nil {
		t.Fatal(err)
	}
	if err := Write(f, func(io.Writer) error { return io.ErrUnexpectedEOF }); !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("Write = %v", err)
	}
	if _, err := os.Stat(f.Name()); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the file is still there: %v", err)
	}
}
