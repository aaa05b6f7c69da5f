package composer

import (
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"
)

func TestEmoticonsBecomeEmojiButNotInCodeOrAddresses(t *testing.T) {
	w := newWriter(t, 400)
	for typed, want := range map[string]string{
		"hi :) <3 and :D": "hi 🙂 ❤️ and 😃", ";)\n:(": "😉\n🙁", "`a :) b` :P": "`a :) b` 😛", "```\n:) \n```": "```\n:) \n```",
		"https://example.org/:D ok": "https://example.org/:D ok", "(at 8:) x<3": "(at 8:) x<3",
	} {
		var sent string
		w.OnSend = func(text string) { sent = text }
		test.Type(w.Field, typed)
		if w.press(fyne.KeyReturn); sent != want {
			t.Errorf("%q was sent as %q, want %q", typed, sent, want)
		}
	}
}

func TestBackspaceTakesAnEmojiBackToItsEmoticon(t *testing.T) {
	w := newWriter(t, 400)
	var sent string
	w.OnSend = func(text string) { sent = text }
	test.Type(w.Field, "so :) ")
	if w.press(fyne.KeyBackspace, fyne.KeyReturn); sent != "so :)" {
		t.Errorf("sent %q", sent)
	}
	test.Type(w.Field, ":) a")
	if w.press(fyne.KeyBackspace, fyne.KeyBackspace); w.Text != "🙂" {
		t.Errorf("later, Backspace leaves %q", w.Text)
	}
}
