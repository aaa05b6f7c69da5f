package lookalike

import "testing"

func TestLookalikeNamesNormalizeToSameOutline(t *testing.T) {
	for _, same := range [][]string{
		{"Bob", "bob", "B o b", "Воb", "Βοb", "B\u200bob", "B\u043eb", "Bób", "ᴮob", "Bob.", "B0b", "Bob\u3164"},
		{"Carla", "Car1a", "CarIa", "Cаrlа"},
		{"Émile", "Emile"},
		{"Warner", "VVarner", "Wamer"},
	} {
		for _, name := range same[1:] {
			if Outline(name) != Outline(same[0]) {
				t.Errorf("%q and %q are outlined %q and %q", same[0], name, Outline(same[0]), Outline(name))
			}
		}
	}
	if Outline("Bob") == Outline("Rob") || Outline("李") == Outline("王") {
		t.Error("different names have one outline")
	}
}
