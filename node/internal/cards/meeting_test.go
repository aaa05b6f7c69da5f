package cards

import (
	"testing"

	"tertulia/chat"
)

func TestAnAgendaMarksAVerdictAsProvisionalUntilTheCloseIsFinal(t *testing.T) {
	agenda := chat.Card{Items: []chat.CardItem{{ID: "roof", Parent: "1"}}}
	vote := chat.Card{CardSpec: chat.CardSpec{Draft: "roof"}, Closed: true, Verdict: chat.Carried, Tally: &chat.Tally{}}

	vote.State = chat.Tentative
	setVotes(&agenda, []chat.Card{vote})
	if !agenda.Items[0].Provisional {
		t.Error("a tentative verdict is not marked")
	}
	vote.State = chat.Final
	setVotes(&agenda, []chat.Card{vote})
	if agenda.Items[0].Provisional {
		t.Error("a final verdict is marked")
	}
}
