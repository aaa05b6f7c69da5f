package cardview

import (
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/meeting/card"
)

func TestTheResultOfAPhonesDecisionDoesNotPassForAnAdministrators(t *testing.T) {
	c := chat.Card{
		CardSpec: chat.CardSpec{Type: chat.CardPoll, Title: "Shed?", Majority: chat.MajoritySimple},
		Author:   chat.Person{ID: "c", Name: "Caio"}, Unofficial: true, Closed: true, State: chat.Final, Verdict: chat.Carried,
	}
	if kind := Of(&c, Reader{}).Kind; kind != "Decision · not by an administrator" {
		t.Errorf("its heading is %q", kind)
	}
	const note = "Posted automatically by the computer of Ana."
	m := chat.Message{Sender: "Ana", SenderID: "a", Result: &c}
	if notes := resultOf(&m, Reader{}).Notes; !slices.Contains(notes, note) {
		t.Errorf("the result has the notes %q", notes)
	}
	if text := TextOf(&m, locale.English); !strings.HasPrefix(text, "📊 Result (unofficial): Shed?") || !strings.HasSuffix(text, note) {
		t.Errorf("the result reads %q", text)
	}
}

func TestTheTextOfADecisionHasItsChoicesInTheReadersLanguage(t *testing.T) {
	textIn := func(lang locale.Language) string {
		return card.OpeningOf(&chat.CardSpec{Type: chat.CardPoll, Title: "Shed?", Majority: chat.MajoritySimple, Language: string(lang)}).Text()
	}
	for written, read := range map[locale.Language]locale.Language{locale.English: locale.Portuguese, locale.Portuguese: locale.English} {
		if got := TextOf(&chat.Message{Card: chat.CardPoll, Text: textIn(written)}, read); got != textIn(read) {
			t.Errorf("got %q, want %q", got, textIn(read))
		}
		if got := TextOf(&chat.Message{Text: textIn(written)}, read); got != textIn(written) {
			t.Errorf("an ordinary message became %q", got)
		}
	}
}
