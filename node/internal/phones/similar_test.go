package phones

import "testing"

func TestSimilarNamesIncludeAbbreviationsAndTypos(t *testing.T) {
	for _, c := range []struct {
		a, b string
		want bool
	}{
		{"Dora", "Dora Lima", true},
		{"dóra l.", "Dora Lima", true},
		{"Dora Lima", "Dora Maria Lima", true},
		{"Dora Lina", "Dora Lima", true},
		{"Philip", "Phillip", true},
		{"Dora Souza", "Dora Lima", false},
		{"Lima", "Dora Lima", false},
		{"Ana", "Ada", false},
		{"Pupil 1", "Pupil 12", false},
		{"Pupil 1", "Pupil 2", false},
		{"🙂", "Dora", false},
	} {
		a, b := wordsOf(c.a), wordsOf(c.b)
		if got := isShortFor(a, b) || isMistyped(a, b); got != c.want {
			t.Errorf("%q and %q: got %t", c.a, c.b, got)
		}
	}
}
