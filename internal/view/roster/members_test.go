package roster

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
)

func TestMemberCardListsOtherPeopleAndMarksBots(t *testing.T) {
	ana, bea, cron := chat.Person{Name: "Ana", ID: "1", Owner: true}, chat.Person{Name: "Bea", ID: "2"}, chat.Person{Name: "Cron", ID: "3", Bot: true}
	other := chat.Person{Name: "Eva", ID: "4", Owner: true}
	for want, people := range map[string][]chat.Person{
		"not connected": {ana}, "not connected · Cron (bot)": {ana, cron}, "not connected · Bea and Cron (bot)": {ana, bea, cron}, "not connected · also wrote as Eva · Bea": {ana, bea, other},
	} {
		if got := MemberCard(locale.English, &chat.Member{Title: "Ana", People: people}).Below; got != want {
			t.Errorf("below %v it says %q, want %q", people, got, want)
		}
	}
}
