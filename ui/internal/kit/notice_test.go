package kit

import (
	"errors"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale"
	"tertulia/ui/internal/drawtest"
)

func TestANoticeFloatsOverTheMessagesAndMovesNothing(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(NewTheme("light", "teal", locale.English))
	n := NewNotice()
	n.Over = NewBackground(ColorBubble, 0)
	content := container.New(&RootLayout{OnSize: func() {}}, Padded(50, 60, 200, 0, n.Over), n.Root)
	n.OnSize = func() { Relayout(content) }
	win := test.NewTempWindow(t, content)
	win.SetPadded(false)
	win.Resize(fyne.NewSize(800, 500))
	size := n.Over.Size()
	n.Info("Saved.", "")
	if at := n.Root.Position(); n.Over.Size() != size || at.X < 300 || at.Y < 350 || at.Y+n.Root.Size().Height > 440 || n.fill == ColorNotice {
		t.Errorf("it is at %v in %s, and the messages have %v", at, n.fill, n.Over.Size())
	}
	expire := n.expiry()
	if expire(); n.Root.Visible() {
		t.Error("good news stays")
	}
	n.Fail(errors.New("broken"))
	if expire(); !n.Root.Visible() || n.fill != ColorNotice {
		t.Error("trouble goes with the news before it, or looks like it")
	}
}

func TestMenuDrawsDestructiveItemsRedAndShortcutsLegibly(t *testing.T) {
	test.NewTempApp(t).Settings().SetTheme(NewTheme("light", "teal", locale.English))
	win := test.NewTempWindow(t, Bare())
	win.Resize(fyne.NewSize(400, 300))
	deleted := false
	bold := &fyne.MenuItem{Label: "Bold", Shortcut: &desktop.CustomShortcut{KeyName: fyne.KeyB, Modifier: fyne.KeyModifierControl}}
	menu := PopMenuBelow(win.Canvas(), fyne.Position{}, nil, bold, DangerItem("Delete", theme.DeleteIcon(), func() { deleted = true }))
	drawtest.SavePicture(t, "menu", win.Canvas().Capture())
	want := map[string]fyne.ThemeColorName{"Delete": theme.ColorNameError, "Ctrl+B": ColorClock}
	drawtest.Each(menu, func(o fyne.CanvasObject) {
		if text, ok := o.(*canvas.Text); ok && want[text.Text] != "" && text.Color == theme.Color(want[text.Text]) {
			delete(want, text.Text)
		}
	})
	for _, key := range []fyne.KeyName{fyne.KeyDown, fyne.KeyDown, fyne.KeyReturn} {
		menu.TypedKey(&fyne.KeyEvent{Name: key})
	}
	if len(want) > 0 || !deleted {
		t.Errorf("not drawn: %v; the keys reach the red item: %t", want, deleted)
	}
}
