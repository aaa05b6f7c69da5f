package kit

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
)

func TestEntryEditsByGraphemeCluster(t *testing.T) {
	test.NewTempApp(t)
	e := NewEntry("")
	test.NewTempWindow(t, e)
	test.Type(e, "a👨‍👩‍👧🇧🇷🇪🇸👍🏽")
	for _, key := range []fyne.KeyName{fyne.KeyLeft, fyne.KeyBackspace, fyne.KeyHome, fyne.KeyRight, fyne.KeyDelete, fyne.KeyRight} {
		e.TypedKey(&fyne.KeyEvent{Name: key})
	}
	if test.Type(e, "b"); e.Text != "a🇧🇷b👍🏽" {
		t.Errorf("%q is left", e.Text)
	}
}
