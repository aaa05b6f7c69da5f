package chat

import (
	"slices"
	"testing"
)

func TestAMentionNeedsNoSpaceInScriptsThatHaveNone(t *testing.T) {
	for _, c := range []struct {
		text, name string
		want       bool
	}{
		{"@佐藤さん、どうぞ", "佐藤", true}, {"＠佐藤さん", "佐藤", true}, {"麻烦@李华看看", "李华", true}, {"@지은아 뭐해", "지은", true},
		{"ถาม@สมชายครับ", "สมชาย", true}, {"@Evaさん", "Eva", true}, {"请Eva看", "Eva", true}, {"@李华OK?", "李华", true}, {"@ケリーさん", "ケリー", true},
		{"明天见", "明", false}, {"@王李华", "李华", false}, {"@Evaluate", "Eva", false}, {"@สมชายิ", "สมชาย", false},
	} {
		if got := Mentions(c.text, c.name); got != c.want {
			t.Errorf("Mentions(%q, %q) = %t", c.text, c.name, got)
		}
	}
}

func TestNameInsideAnotherPersonsLongerNameIsNotAMention(t *testing.T) {
	people := slices.Values([]string{"Eva", "EVA", "@Eva", "Eva Lima", "Maria Eva", "Eva-Lotta", "佐藤", "佐藤花子"})
	for _, c := range []struct {
		text, name string
		want       bool
	}{
		{"@eva lima, tea?", "Eva", false}, {"ask Maria Eva", "Eva", false}, {"@Eva-Lotta", "Eva", false}, {"@佐藤花子さん", "佐藤", false},
		{"@Eva Lima, tea?", "Eva Lima", true}, {"@Eva Lima and @Eva", "Eva", true}, {"@Eva Limas are ripe", "Eva", true}, {"@佐藤さん", "佐藤", true},
	} {
		if got := MentionsAmong(c.text, c.name, people); got != c.want {
			t.Errorf("MentionsAmong(%q, %q) = %t", c.text, c.name, got)
		}
	}
}

func TestAddressedFindsNamesAmidTextWithoutSpaces(t *testing.T) {
	const text = "麻烦@李华看看，＠佐藤花子さん和@Eva也来 mail@Eva"
	var got []string
	for from, to := range Addressed(text, []string{"李华", "佐藤", "佐藤花子", "Eva"}, 10) {
		got = append(got, text[from:to])
	}
	if want := []string{"@李华", "＠佐藤花子", "@Eva"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
