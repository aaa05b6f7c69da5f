package shell

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"tertulia/internal/testing/testenv"
)

func TestPutTextTruncatesUTF16AtCharacterBoundary(t *testing.T) {
	for text, want := range map[string]string{
		`$(6*7)"`: `$(6*7)"`, "<b>&`'": "<b>&`'", "a\x00b": "a b", "": "",
		"12345678": "123456…", "12345😀x": "12345…", "1234😀xy": "1234😀…", "12345😀": "12345😀",
	} {
		field := make([]uint16, 8)
		putText(field, text)
		if got := string(utf16.Decode(field[:slices.Index(field, 0)])); got != want {
			t.Errorf("%q becomes %q, want %q", text, got, want)
		}
	}
}

// The code for Windows and macOS relies on facts that no library promises. A new version must keep them.
func TestDependencySourcesMatchWindowsAndMacOSAssumptions(t *testing.T) {
	for _, c := range []struct {
		module, file string
		has          []string
		lacks        string
	}{
		{"fyne.io/systray", "systray_windows.go", []string{`className = "SystrayClass"`, "ID: 100,", "t.wmSystrayMessage = WM_USER + 1"}, "NIM_SETVERSION"},
		{"github.com/go-gl/glfw/v3.4/glfw", "glfw/src/cocoa_init.m", []string{"[[GLFWApplicationDelegate alloc] init]"}, "applicationShouldHandleReopen"},
		{"fyne.io/fyne/v2", "app/app_darwin.go", []string{
			`noSlash := strings.ReplaceAll(in, "\\", "\\\\") return strings.ReplaceAll(noSlash, "\"", "\\\"")`,
			"escapeNotificationString(content), escapeNotificationString(title)",
		}, `"sh"`},
	} {
		var module struct{ Dir string }
		out, err := exec.CommandContext(t.Context(), "go", "mod", "download", "-json", c.module).Output()
		if err != nil || json.Unmarshal(out, &module) != nil {
			// Tests have no network, and only a build of the window downloads all of these.
			testenv.Lacks(t, "%s is not downloaded: %v\n%s", c.module, err, out)
		}
		file, err := os.ReadFile(filepath.Join(module.Dir, c.file))
		if err != nil {
			t.Fatal(err)
		}
		source := strings.Join(strings.Fields(string(file)), " ")
		for _, words := range c.has {
			if !strings.Contains(source, words) {
				t.Errorf("%s of %s no longer has %s", c.file, c.module, words)
			}
		}
		if strings.Contains(source, c.lacks) {
			t.Errorf("%s of %s now has %s", c.file, c.module, c.lacks)
		}
	}
}
