package present

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
)

func TestEverySystemLineCallsItsAuthorYou(t *testing.T) {
	for _, m := range []chat.Message{
		{Kind: chat.KindLeft}, {Kind: chat.KindRenamed}, {Kind: chat.KindPortrait}, {Kind: chat.KindRemoved}, {Kind: chat.KindTitle},
		{Kind: chat.KindPromoted}, {Kind: chat.KindDemoted}, {Kind: chat.KindRevoked}, {Kind: chat.KindTimer}, {Kind: chat.KindOrdering},
		{Kind: chat.KindSamePerson}, {Kind: chat.KindMailboxAdded}, {Kind: chat.KindUnsettled},
		{Kind: chat.KindSamePerson, Change: chat.Change{Old: "Noa"}}, {Kind: chat.KindOrdering, Change: chat.Change{New: string(chat.Leader)}},
		{Kind: chat.KindJoined, Change: chat.Change{OwnDevice: true}}, {Kind: chat.KindRemoved, Change: chat.Change{OwnDevice: true}},
		{Kind: chat.KindRule, Change: chat.Change{New: string(chat.RuleAsk)}}, {Kind: chat.KindRule, Change: chat.Change{Old: string(chat.RuleAsk)}},
		{Kind: chat.KindRule, Change: chat.Change{New: string(chat.RuleClass)}}, {Kind: chat.KindRule, Change: chat.Change{Old: string(chat.RuleClass)}},
	} {
		m.Mine, m.Change.Who, m.Change.By = true, "Noam", "Marta"
		for lang, you := range map[locale.Language]string{locale.English: "You ", locale.Portuguese: "Você "} {
			if got := RowOf(lang, &m).Text; !strings.HasPrefix(got, you) || strings.Contains(got, "Marta") {
				t.Errorf("the author of %s reads %q", m.Kind, got)
			}
			if got := Transcribed(lang, &m).Text; strings.HasPrefix(got, you) {
				t.Errorf("an export says %q", got)
			}
		}
	}
}

func TestOnlyTheReaderIsCalledYou(t *testing.T) {
	marta, cron := chat.Person{ID: "m", Name: "Marta"}, chat.Person{ID: "c", Name: "Cron"}
	reader := readerID([]chat.Member{{People: []chat.Person{{ID: "other", Name: "Marta"}}}, {Self: true, People: []chat.Person{marta, cron}}}, "Marta")
	for want, m := range map[string]chat.Message{
		"You left":                      {Kind: chat.KindLeft, Mine: true, SenderID: "m", Change: chat.Change{Who: "Marta"}},
		"Cron left":                     {Kind: chat.KindLeft, Mine: true, SenderID: "c", Change: chat.Change{Who: "Cron"}},
		"You gave up your admin rights": {Kind: chat.KindDemoted, Mine: true, SenderID: "m", Change: chat.Change{Who: "Marta", By: "Marta"}},
		"You deleted this message.":     {Kind: chat.KindText, SenderID: "n", DeletedBy: marta},
		"Cron deleted this message.":    {Kind: chat.KindText, SenderID: "n", DeletedBy: cron},
	} {
		if r := (MessageRange{lang: locale.English, reader: reader}).row(&m); r.Text+r.Note != want {
			t.Errorf("it reads %q, want %q", r.Text+r.Note, want)
		}
	}
	pins := pinsFor(locale.English, []chat.Message{{PinnedBy: marta}, {PinnedBy: cron}}, reader)
	if pins[0].PinnedBy.Called() != "you" || pins[1].PinnedBy != cron {
		t.Errorf("they are pinned by %v and %v", pins[0].PinnedBy, pins[1].PinnedBy)
	}
}

func TestAMessageThatOnlyAFormerMemberHasIsNotDeliveredToNobody(t *testing.T) {
	info := chat.Info{Signed: true, Message: chat.Message{Mine: true, Received: 2}, Missing: []string{"Eva"}}
	if facts, _ := InfoFacts(locale.English, &info, info.Arrived); facts[0].Value != "at least one other computer" || facts[1].Value != "Eva" {
		t.Errorf("the facts are %v", facts)
	}
}
