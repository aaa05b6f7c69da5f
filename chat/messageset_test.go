package chat

import "testing"

func TestMessageSetContainsEarlierMessagesOfTheSameComputer(t *testing.T) {
	set := MessageSetOf("b/2", "a/10", "a/9", "no id", "c/0", "d e/1")
	if set != "a/10 b/2" {
		t.Fatalf("the set is %q", set)
	}
	for id, want := range map[string]bool{"a/9": true, "a/10": true, "a/11": false, "b/3": false, "aa/1": false, "a": false} {
		if set.Has(id) != want {
			t.Errorf("Has(%q) is %t", id, !want)
		}
	}
	if got := set.Union(MessageSetOf("b/3", "a/1", "c/1")); got != "a/10 b/3 c/1" {
		t.Errorf("the union is %q", got)
	}
}
