package kit

import "testing"

func TestMatchesIgnoresCaseDiacriticsAndWidth(t *testing.T) {
	const name = "Łódź Straße 图书馆 🎉 C++"
	for text, want := range map[string]bool{"": true, "lodz": true, "ASSE 书": true, "🎉 ｃ＋＋": true, "🎈": false, "c#": false} {
		if Matches(name, text) != want {
			t.Errorf("%q: want %t", text, want)
		}
	}
}
