package catalog

import "testing"

func TestCompleteMapsColonShortcodeToEmoji(t *testing.T) {
	for word, want := range map[string]string{
		":smile": "😄", ":Smile": "😄", ":+1": "👍", ":tada:": "🎉", ":coracao_verde": "💚", ":abacax": "🍍",
		":D": "", ":-D": "", ":))": "", ":30": "", "smile": "", ":__": "",
	} {
		got := ""
		if all := Complete(word); len(all) > 0 {
			got = all[0].Text
		}
		if got != want {
			t.Errorf("%s is %q, want %q", word, got, want)
		}
	}
}
