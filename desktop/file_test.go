package desktop

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/text/charset/charsettest"
	"tertulia/storage/datakey"
)

type liking struct {
	Colour string            `toml:"colour"`
	Size   int               `toml:"size"`
	Drafts map[string]string `toml:"drafts"`
}

// mend knows two colours.
func mend(l *liking) bool {
	if l.Colour == "red" || l.Colour == "blue" {
		return false
	}
	l.Colour = "red"
	return true
}

var fresh = liking{Colour: "red", Size: 3}

func TestSaveAndLoadRoundTrip(t *testing.T) {
	name := filepath.Join(t.TempDir(), "f.toml")
	if got, err := Load(name, nil, fresh, mend); err != nil || got.Colour != "red" || got.Size != 3 {
		t.Fatalf("without a file: %+v, %v", got, err)
	}
	want := liking{Colour: "blue", Size: 9, Drafts: map[string]string{"a": "two\nlines, \"quoted\"\x07 and é"}}
	if err := save(name, nil, want); err != nil {
		t.Fatal(err)
	}
	got, err := Load(name, nil, fresh, mend)
	if err != nil || got.Colour != want.Colour || got.Size != want.Size || got.Drafts["a"] != want.Drafts["a"] {
		t.Errorf("loaded %+v, %v, want %+v", got, err, want)
	}
	info, err := os.Stat(name)
	if err != nil || info.Mode().Perm()&0o077 != 0 {
		t.Errorf("others can read the file: %v, %v", info.Mode(), err)
	}
	if files, _ := os.ReadDir(filepath.Dir(name)); len(files) != 1 {
		t.Errorf("files left over: %v", files)
	}
}

func TestInvalidFileIsKeptAsBrokenAndReported(t *testing.T) {
	for name, c := range map[string]struct {
		text string
		want liking
	}{
		"no TOML":       {"colour = \x00\x01", fresh},
		"cut off":       {"colour = \"blu", fresh},
		"wrong type":    {"size = \"big\"", fresh},
		"unknown key":   {"colour = \"blue\"\nmood = \"good\"", liking{Colour: "blue", Size: 3}},
		"unknown value": {"colour = \"plaid\"\nsize = 7", liking{Colour: "red", Size: 7}},
		"too large":     {strings.Repeat("# padding\n", maxFileBytes/10+1), fresh},
	} {
		t.Run(name, func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "f.toml")
			if err := os.WriteFile(file, []byte(c.text), 0o600); err != nil {
				t.Fatal(err)
			}
			got, err := Load(file, nil, fresh, mend)
			if got.Colour != c.want.Colour || got.Size != c.want.Size {
				t.Errorf("loaded %+v, want %+v", got, c.want)
			}
			if chat.CodeOf(err) != chat.CodeInvalid {
				t.Errorf("said %v", err)
			}
			if kept, err := os.ReadFile(file + ".broken"); err != nil || string(kept) != c.text {
				t.Errorf("the file is not kept: %v", err)
			}
			if again, err := Load(file, nil, fresh, mend); err != nil || again.Size != fresh.Size {
				t.Errorf("the next start has %+v, %v", again, err)
			}
		})
	}
}

func TestOpenWithKeyEncryptsPlaintextFile(t *testing.T) {
	name := filepath.Join(t.TempDir(), "f.toml")
	key := datakey.Key{1}
	if err := save(name, nil, liking{Colour: "blue", Drafts: map[string]string{"a": "unsent words"}}); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		f := Open(name, &key, fresh, mend)
		f.Close()
		if f.Trouble != nil || f.Value.Drafts["a"] != "unsent words" {
			t.Errorf("opened %+v, %v", f.Value, f.Trouble)
		}
		if text, err := os.ReadFile(name); err != nil || bytes.Contains(text, []byte("unsent")) {
			t.Errorf("the file can be read: %q, %v", text, err)
		}
	}
}

func TestLoadOfDirectoryReturnsDefaultsAndDiskError(t *testing.T) {
	dir := t.TempDir()
	if got, err := Load(dir, nil, fresh, mend); got.Size != 3 || chat.CodeOf(err) != chat.CodeDisk {
		t.Errorf("Load of a folder = %+v, %v", got, err)
	}
}

func TestCloseWritesLastKeptValue(t *testing.T) {
	name := filepath.Join(t.TempDir(), "f.toml")
	f := Open(name, nil, fresh, mend)
	for i := range 1000 {
		f.Keep(liking{Colour: "blue", Size: i})
	}
	f.Close()
	if got, err := Load(name, nil, fresh, mend); err != nil || got.Size != 999 {
		t.Errorf("kept %+v, %v", got, err)
	}
}

func TestLoadAcceptsBOMAndUTF16ButRejectsWindows1252(t *testing.T) {
	name := filepath.Join(t.TempDir(), "f.toml")
	load := func(content string) (liking, error) {
		if err := os.WriteFile(name, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		return Load(name, nil, fresh, mend)
	}
	for _, content := range charsettest.Spellings("# café\ncolour = \"blue\"\n") {
		if got, err := load(content); err != nil || got.Colour != "blue" {
			t.Errorf("%q: %+v, %v", content, got, err)
		}
	}
	if _, err := load("# caf\xe9\n"); err == nil || !strings.Contains(err.Error(), "f.toml is not UTF-8") {
		t.Errorf("Windows-1252: %v", err)
	}
}
