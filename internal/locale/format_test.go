package locale

import "testing"

func TestNamesAreJoinedAsASentenceDoes(t *testing.T) {
	for want, names := range map[string][]string{
		"":                           nil,
		"Bob":                        {"Bob"},
		"Bob and Carol":              {"Bob", "Carol"},
		"Bob, Carol and Dan":         {"Bob", "Carol", "Dan"},
		"Bob, Carol, Dan and Eve":    {"Bob", "Carol", "Dan", "Eve"},
		"Bob, Carol, Dan and 2 more": {"Bob", "Carol", "Dan", "E", "F"},
	} {
		if got := English.Names(names); got != want {
			t.Errorf("textOfNames(%q) = %q, want %q", names, got, want)
		}
	}
}
