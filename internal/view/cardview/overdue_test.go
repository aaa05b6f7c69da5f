package cardview

import (
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

func TestAnOverduePollOffersNoVoteAndNamesTheMailboxThatItAwaits(t *testing.T) {
	c := chat.Card{
		CardSpec: chat.CardSpec{Type: chat.CardPoll, Until: time.Unix(1, 0)}, Items: []chat.CardItem{{ID: "1", Chosen: true}, {ID: "2"}},
		Voted: 1, Chair: true, Overdue: true, AwaitedMailboxes: []string{"garage"},
	}
	v := Of(&c, Reader{Now: time.Unix(9, 0), Plays: true})
	if v.Items[1].Tap != nil || v.Status != "Time is up, not closed yet · 1 vote so far" || !strings.Contains(v.Warning, "garage") {
		t.Errorf("it reads %+v", v)
	}
	if len(v.Actions) != 1 || !strings.Contains(v.Actions[0].Sure, "will not count") {
		t.Errorf("the chair is offered %+v", v.Actions)
	}
}

func TestAnOverduePollNamesTheAbsentMembersThatItAwaits(t *testing.T) {
	c := chat.Card{CardSpec: chat.CardSpec{Type: chat.CardPoll, Until: time.Unix(1, 0)}, Overdue: true, AwaitedMembers: []string{"Timo"}}
	if v := Of(&c, Reader{Now: time.Unix(9, 0), Plays: true}); !strings.Contains(strings.Join(v.Notes, " "), "Timo") {
		t.Errorf("the notes are %q", v.Notes)
	}
}
