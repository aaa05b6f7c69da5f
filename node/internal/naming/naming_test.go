package naming

import (
	"strings"
	"testing"

	"tertulia/ordering"
)

func TestCheckMarksAreStrippedFromDisplayNames(t *testing.T) {
	t.Parallel()
	if got := Shown("Carla ✓", "?"); got != "Carla" {
		t.Errorf("shown as %q", got)
	}
	if got := Shown("✅", "?"); got != "?" {
		t.Errorf("a name of marks is shown as %q", got)
	}
}

func TestNamesOfFilesAreSafe(t *testing.T) {
	for name, want := range map[string]string{
		"a.png": "a.png", "../../x": "x", `C:\Users\x.doc`: "x.doc", "": "file", "...": "file", "con.txt": "_con.txt", "a\u202egnp.exe": "agnp.exe",
		"a\x00b\n.txt": "ab.txt", "what?.txt": "what_.txt", "..profile.": "profile", strings.Repeat("é", 300) + ".pdf": strings.Repeat("é", 98) + ".pdf",
	} {
		if got := OfFile(name); got != want {
			t.Errorf("%q becomes %q, want %q", name, got, want)
		}
	}
}

func TestRoomWithEmptyOrUnsafeNameIsShownByItsID(t *testing.T) {
	id := ordering.RoomID{0xab}
	for name, want := range map[string]string{"Círculo": "Círculo", "\u202eevil": "ab0000000000", "a\nb": "ab0000000000", "": "ab0000000000"} {
		if got := OfRoom(name, id); got != want {
			t.Errorf("%q is shown as %q", name, got)
		}
	}
}
