package roster

import (
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
)

func TestPhoneUsersAreListedIndividuallyAfterMembers(t *testing.T) {
	kim, leo := chat.Person{Name: "Kim", ID: "k", Phone: true}, chat.Person{Name: "Leo", ID: "l", Tag: "1a2b", Phone: true}
	got := Cards(locale.English, []chat.Member{
		{Title: "Bea", PeerID: "B", People: []chat.Person{{Name: "Bea", ID: "b", Owner: true}, kim}},
		{Name: "server", Title: "server", PeerID: "S", State: chat.PeerConnected, People: []chat.Person{kim, leo}},
		{Title: "Bea", PeerID: "B2", LinkedTo: "B"},
	})
	want := []Card{
		{ID: "S", Who: "S", Title: "server", Below: "online", Online: true},
		{ID: "B", Who: "b", Title: "Bea", Below: "not connected"},
		{ID: "k", Who: "k", Title: "Kim", Below: "on a phone, through the computer of server", Phone: true},
		{ID: "l", Who: "l", Title: "Leo (1a2b)", Below: "on a phone, through the computer of server", Phone: true},
	}
	if !slices.Equal(got, want) {
		t.Errorf("got  %+v\nwant %+v", got, want)
	}
}

func TestACardShowsThePresenceOfAPhoneAtAnotherMember(t *testing.T) {
	got := Cards(locale.English, []chat.Member{{State: chat.PeerConnected, People: []chat.Person{{ID: "k", Phone: true, Away: true}, {ID: "l", Phone: true, Elsewhere: true}}}})
	if !got[1].Online || got[2].Online || got[2].Below != "not connected · on a phone" {
		t.Errorf("the cards are %+v", got)
	}
}

func TestAPhoneIsShownWithTheMemberThatServesItNow(t *testing.T) {
	at := func(title string, serves bool) chat.Member {
		return chat.Member{Title: title, State: chat.PeerConnected, People: []chat.Person{{ID: "k", Phone: true, Elsewhere: serves}}}
	}
	if got := OnPhones([]chat.Member{at("Ana", false), at("Bea", true), at("Cid", false)}); len(got) != 1 || !got[0].Elsewhere || got[0].Host.Title != "Bea" {
		t.Errorf("%+v", got)
	}
}

func TestOnlinePhoneUsersEntryOmitsOfflineHost(t *testing.T) {
	for _, kim := range []chat.Person{{ID: "k", Name: "Kim", Phone: true, Here: true}, {ID: "k", Name: "Kim", Phone: true, Elsewhere: true}} {
		cards := Cards(locale.English, []chat.Member{{PeerID: "off", Title: "Rosa", People: []chat.Person{kim}}})
		if cards[0].Title != "Kim" || cards[0].Below != "on a phone" {
			t.Errorf("the card is %+v", cards[0])
		}
	}
}
