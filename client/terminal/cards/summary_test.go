package cards

import (
	"strings"
	"testing"

	"tertulia/chat"
)

func TestPollOfABlockedPersonIsPrintedWithoutItsTexts(t *testing.T) {
	c := chat.Card{
		CardSpec: chat.CardSpec{Type: chat.CardPoll, Title: "rude"},
		Author:   chat.Person{Blocked: true},
		Items:    []chat.CardItem{{ID: "1", Text: "rude"}},
	}
	if got := strings.Join(Whole(&c, "#1"), "\n"); strings.Contains(got, "rude") {
		t.Errorf("it prints %q", got)
	}
}

func TestSummaryOfAClosedPollSaysThatTheReadersVoteCameTooLate(t *testing.T) {
	c := chat.Card{CardSpec: chat.CardSpec{Type: chat.CardPoll}, Closed: true, State: chat.Final, Late: true}
	if got := Head(&c, "#1"); !strings.Contains(got, "too late") {
		t.Errorf("it prints %q", got)
	}
}
