package userfile

import (
	"os"
	"path/filepath"
	"testing"
)

func TestTypedExpandsLeadingTilde(t *testing.T) {
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home) // on Windows
	for path, want := range map[string]string{"~": home, "~/a b.png": filepath.Join(home, "a b.png"), "~ana/x": "~ana/x", "x/~": "x/~", "": ""} {
		if got := Typed(path); got != filepath.FromSlash(want) {
			t.Errorf("%q is %q, want %q", path, got, want)
		}
	}
}

func TestTypedPathsHaveShellQuotingRemoved(t *testing.T) {
	for text, want := range map[string]string{
		`"C:\a b\(1).pdf"`: `C:\a b\(1).pdf`, `'/a b/it'\''s'`: "/a b/it's", `/a\ b/\(1\)\\.pdf`: `/a b/(1)\.pdf`, `it's "x"`: `it's "x"`, `"`: `"`,
	} {
		if got := unquote(text, true); got != want {
			t.Errorf("%s is %s, want %s", text, got, want)
		}
	}
	if got := unquote(`\\host\(a)`, false); got != `\\host\(a)` {
		t.Errorf("on Windows it is %s", got)
	}
	t.Chdir(t.TempDir())
	if err := os.Mkdir("'a'", 0o700); err != nil || Typed("'a'") != "'a'" {
		t.Errorf("a name with quotes is %s, %v", Typed("'a'"), err)
	}
}
