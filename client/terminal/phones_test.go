package terminal

import (
	"strings"
	"testing"

	"tertulia/chat"
)

func TestADoubtAboutAPhoneStandsOnItsOwnLine(t *testing.T) {
	m := chat.Member{Title: "Ana", People: []chat.Person{{Name: "Ana", Owner: true}, {Name: "Kim", Phone: true, Namesake: chat.NamesakeKnown}}}
	if host, phone, _ := strings.Cut(MemberWords(m), "\n"); strings.Contains(host, "Kim") || !strings.Contains(phone, "perhaps not the Kim") {
		t.Errorf("the host reads %q, and the phone %q", host, phone)
	}
}
