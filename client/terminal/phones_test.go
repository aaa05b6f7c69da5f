package terminal

import (
	"strings"
	"testing"

	"tertulia/chat"
)

func TestPhoneIdentityWarningIsNotOnTheHostsLine(t *testing.T) {
	m := chat.Member{Title: "Ana", People: []chat.Person{{Name: "Ana", Owner: true}, {Name: "Kim", Phone: true, Namesake: chat.NamesakeKnown}}}
	if host, phone, _ := strings.Cut(MemberWords(m), "\n"); strings.Contains(host, "Kim") || !strings.Contains(phone, "perhaps not the Kim") {
		t.Errorf("the host reads %q, and the phone %q", host, phone)
	}
}

func TestWhoCommandMarksAwayPhoneUsers(t *testing.T) {
	m := chat.Member{Title: "Ana", State: chat.PeerConnected, People: []chat.Person{{Name: "Kim", Phone: true, Away: true}, {Name: "Leo", Phone: true, Elsewhere: true}}}
	if got := whoWords([]chat.Member{m}); got != "here: Ana with Kim (phone, away) and Leo (phone)" {
		t.Errorf("prints %q", got)
	}
}

func TestWhoListsNobodyAsBothHereAndAway(t *testing.T) {
	members := []chat.Member{
		{Title: "Ana", PeerID: "a1"},
		{Title: "Ana (laptop)", PeerID: "a2", LinkedTo: "a1", State: chat.PeerConnected},
		{Title: "Bob", PeerID: "b1"},
		{Title: "Bob (laptop)", PeerID: "b2", LinkedTo: "b1"},
	}
	if got := whoWords(members); got != "here: Ana; away: Bob" {
		t.Errorf("/who prints %q", got)
	}
}
