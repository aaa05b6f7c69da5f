package kit

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
)

func TestButtonActivatesOnSpaceRuneNotOnSpaceKeyEvent(t *testing.T) {
	test.NewTempApp(t)
	taps := 0
	for _, b := range []fyne.Focusable{NewButton("Join", nil, func() { taps++ }), NewCardButton(CardWords{}, func() { taps++ })} {
		taps = 0
		b.TypedKey(&fyne.KeyEvent{Name: fyne.KeySpace})
		early := taps
		b.TypedRune(' ')
		if early != 0 || taps != 1 {
			t.Errorf("%T acts %d times on the key, and %d times in all", b, early, taps)
		}
	}
}
