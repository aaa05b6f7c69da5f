package cardview

import (
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/meeting/card"
)

func TestResultOfPhoneUsersDecisionIsMarkedUnofficial(t *testing.T) {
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

func TestPostedResultOfSpeakerOrQuestionListIsOneLine(t *testing.T) {
	items := []chat.CardItem{{Text: "When?", By: chat.Person{Name: "Ana"}, Done: true}, {Text: "Why?", By: chat.Person{Name: "Bo"}}}
	for want, c := range map[string]chat.Card{
		"Nobody has spoken":          {CardSpec: chat.CardSpec{Type: chat.CardSpeakers}},
		"Have spoken: Ana":           {CardSpec: chat.CardSpec{Type: chat.CardSpeakers}, Items: items},
		"No questions were asked":    {CardSpec: chat.CardSpec{Type: chat.CardQuestions}},
		"Questions answered: 1 of 2": {CardSpec: chat.CardSpec{Type: chat.CardQuestions}, Items: items},
	} {
		c.Closed = true
		if v := resultOf(&chat.Message{Result: &c}, Reader{Lang: locale.English}); v == nil || v.Status != want || v.Items != nil {
			t.Errorf("got %+v, want %q", v, want)
		}
	}
}

func TestThePostedResultOfAMotionHasItsFigures(t *testing.T) {
	c := chat.Card{
		CardSpec: chat.CardSpec{Type: chat.CardPoll, Majority: chat.MajoritySimple}, Closed: true, State: chat.Final, Verdict: chat.Carried, Voted: 6,
		Items: []chat.CardItem{{ID: "1", Text: "For", Count: 3}, {ID: "2", Text: "Against", Count: 2}, {ID: "3", Text: "Abstain", Count: 1}},
	}
	if notes := resultOf(&chat.Message{Result: &c}, Reader{Lang: locale.English}).Notes; !slices.Equal(notes, []string{"For 3 · Against 2 · Abstain 1"}) {
		t.Errorf("the result has the notes %q", notes)
	}
}

func TestAClosedPollWithoutAWinnerIsCalledATie(t *testing.T) {
	c := chat.Card{
		CardSpec: chat.CardSpec{Type: chat.CardPoll}, Voted: 5, Closed: true,
		Items: []chat.CardItem{{Text: "Soup", Count: 2}, {Text: "Pie", Count: 1}, {Text: "Salad", Count: 2}},
	}
	if got := Of(&c, Reader{}).Verdict; got != "Tie: Soup and Salad" {
		t.Errorf("the verdict is %q", got)
	}
	c.Items[0].Count++
	if got := Of(&c, Reader{}).Verdict; got != "" {
		t.Errorf("with a winner, the verdict is %q", got)
	}
}

func TestAProvisionalPostedResultFollowsItsCard(t *testing.T) {
	provisional := chat.Card{
		CardSpec: chat.CardSpec{Type: chat.CardPoll, Majority: chat.MajoritySimple},
		ID:       "vote",
		Closed:   true,
		Verdict:  chat.Carried,
	}
	final := provisional
	final.State = chat.Final
	final.Verdict = chat.NotCarried
	messages := []chat.Message{
		{ID: "vote", Card: chat.CardPoll},
		{ID: "result", ReplyTo: "vote", Result: &provisional},
	}

	var cache Cache
	shown, _, err := cache.Read(t.Context(), &oneCard{Card: final}, "room", messages, member)
	if err != nil {
		t.Fatal(err)
	}

	vote, result := shown.ByID["vote"], shown.ByID["result"]
	if result.Verdict != vote.Verdict || !result.Final {
		t.Errorf("the card says %q, and its result says %q (final: %v)", vote.Verdict, result.Verdict, result.Final)
	}
}

func TestPostedResultShowsAProvisionalCountOnlyIfItsSenderHasPostedTheSame(t *testing.T) {
	c := chat.Card{
		CardSpec: chat.CardSpec{Type: chat.CardPoll, Title: "Shed?", Majority: chat.MajoritySimple},
		Closed:   true,
		Verdict:  chat.Carried,
	}
	for text, agrees := range map[string]bool{card.Result(&c): true, card.Report(&c, ""): false} {
		m := chat.Message{Text: text, Result: &c}
		if verdict := resultOf(&m, Reader{}).Verdict; (verdict != "") != agrees {
			t.Errorf("if the counts agree (%t), the verdict is %q", agrees, verdict)
		}
		if got := TextOf(&m, locale.English); strings.Contains(got, "does not have the final count") == agrees {
			t.Errorf("if the counts agree (%t), the text is %q", agrees, got)
		}
	}
}
