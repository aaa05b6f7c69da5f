package rowview

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
)

func TestOwnSystemLinesSayYouInsteadOfAuthorsName(t *testing.T) {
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

func TestDeliveryToFormerMemberCountsAsDelivered(t *testing.T) {
	info := chat.Info{Signed: true, Message: chat.Message{Mine: true, Received: 2}, Missing: []string{"Eva"}}
	if facts, _ := InfoFacts(locale.English, &info, info.Arrived); facts[0].Value != "at least one other computer" || facts[1].Value != "Eva" {
		t.Errorf("the facts are %v", facts)
	}
}

func TestAJoinSaysWhoCreatedTheRoomAndCallsTheReaderYou(t *testing.T) {
	for want, m := range map[string]chat.Message{
		"You created the conversation": {Index: 1, Lamport: 2, Mine: true},
		"Ana created the conversation": {Index: 1, Lamport: 2},
		"You joined":                   {Index: 2, Mine: true},
		"Ana joined":                   {Index: 1, Lamport: 4}, // the creator has no name,
	} {
		m.Kind, m.Change.Who = chat.KindJoined, "Ana"
		if got := RowOf(locale.English, &m).Text; got != want {
			t.Errorf("it reads %q, want %q", got, want)
		}
		if told := Transcribed(locale.English, &m).Text; !strings.HasPrefix(told, "Ana ") {
			t.Errorf("an export says %q", told)
		}
	}
}
