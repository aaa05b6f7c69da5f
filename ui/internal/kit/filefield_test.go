package kit

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
)

func TestAFileHasTheIconOfItsExtension(t *testing.T) {
	for name, want := range map[string]fyne.ThemeIconName{
		"a.PDF": theme.IconNameDocument, "b.tar.gz": theme.IconNameFolder, "c.png": theme.IconNameMediaPhoto, "pdf": theme.IconNameFile,
	} {
		if got := FileIcon(name); got != want {
			t.Errorf("%s has the icon %s, want %s", name, got, want)
		}
	}
}
