package markup

import (
	"slices"
	"testing"
)

func TestAMentionMatchesHoweverItsAccentsAreEncoded(t *testing.T) {
	for _, forms := range [][]string{
		{"Jos\u00e9", "Jose\u0301", "JOSE\u0301"},
		{"Vi\u1ec7t", "Vi\u00ea\u0323t", "Vie\u0323\u0302t"},
		{"\uc9c0\uc740", "\u110c\u1175\u110b\u1173\u11ab"},
	} {
		for _, name := range forms {
			people := slices.Values([]string{forms[1] + " Lima"})
			for _, typed := range forms {
				text := "Ola\u0301 @" + typed
				if !Mentioned(text, name, people) || Mentioned(text+" Lima", name, people) || Mentioned(text, "Jose", people) {
					t.Errorf("%+q names the wrong people, for the reader %+q", text, name)
				}
				spans := Mentions{Me: name}.split(Span{Text: text + "!"}, []string{name})
				if len(spans) != 3 || spans[1].Text != "@"+typed || spans[1].Mention != MentionMe {
					t.Errorf("for %+q, %+q has the spans %+v", name, text, spans)
				}
			}
		}
	}
}
