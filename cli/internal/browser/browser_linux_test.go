package browser

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const link = "http://127.0.0.1:9/#a;b$(c)"

func only(list string) func(string) (string, bool) {
	return func(name string) (string, bool) { return map[string]string{"BROWSER": list}[name], name == "BROWSER" }
}

func TestTheLinkIsOneArgumentOfTheCommand(t *testing.T) {
	spaced := filepath.Join(t.TempDir(), "my browser")
	if err := os.WriteFile(spaced, nil, 0o700); err != nil {
		t.Fatal(err)
	}
	for entry, want := range map[string][]string{
		spaced:              {spaced, link},
		"fox --new-window":  {"fox", "--new-window", link},
		"fox --app=%s --no": {"fox", "--app=" + link, "--no"},
	} {
		if got := commandOf(entry, link); !slices.Equal(got, want) {
			t.Errorf("%q becomes %q", entry, got)
		}
	}
}

func TestTheNextBrowserIsTriedWhenOneIsMissing(t *testing.T) {
	if err := Open(t.Context(), link, only("/no/browser: :true")); err != nil {
		t.Error(err)
	}
	if err := Open(t.Context(), link, only("/no/browser")); err == nil || !strings.Contains(err.Error(), "/no/browser") {
		t.Errorf("without a browser and a desktop: %v", err)
	}
}

func TestOnlyAWebPageIsOpened(t *testing.T) {
	if err := Open(t.Context(), "file:///etc/passwd", only("true")); err == nil {
		t.Error("a file was opened")
	}
}
