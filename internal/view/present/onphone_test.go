package present

import (
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
)

func TestPeopleOnPhonesHaveACardEachAfterTheMembers(t *testing.T) {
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

func TestLinesSayThatSomebodyIsOnAPhone(t *testing.T) {
	joined := func(at string) string {
		return RowOf(locale.English, &chat.Message{Kind: chat.KindJoined, Change: chat.Change{Who: "Kim", At: at, Phone: true}}).Text
	}
	for want, got := range map[string]string{
		"Kim joined in a browser, through the computer of Ana":              joined("Ana"),
		"Kim joined in a browser":                                           joined(""),
		"“Kim” would like to join on a phone, through the computer of Ana.": NewcomerText(locale.English, &chat.Newcomer{Name: "Kim", InvitedBy: "Ana", Phone: true}),
		"“Kim” would like to join on a phone.":                              NewcomerText(locale.English, &chat.Newcomer{Name: "Kim", Phone: true}),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestWithPhonesHereNobodyIsAlone(t *testing.T) {
	r := chat.Room{State: chat.Joined, Members: 2, Online: 1, Phones: 30, PhonesHere: 12, Waiting: chat.Waiting{Reason: chat.WaitNobody}}
	if _, text, _ := RoomPreview(locale.English, &r); text != "32 members" {
		t.Errorf("the preview is %q", text)
	}
	if got := RoomState(locale.English, &r); got != "32 members, at least 13 online" {
		t.Errorf("the state is %q", got)
	}
	r.Last = &chat.Message{Mine: true, Received: 1}
	if got := waitingText(locale.English, &r); got != "" || nobodyOnline([]chat.Room{r}) {
		t.Errorf("the banner says %q; nobody is online: %t", got, nobodyOnline([]chat.Room{r}))
	}
}

func TestACardShowsThePresenceOfAPhoneAtAnotherMember(t *testing.T) {
	got := Cards(locale.English, []chat.Member{{State: chat.PeerConnected, People: []chat.Person{{ID: "k", Phone: true, Away: true}, {ID: "l", Phone: true, Elsewhere: true}}}})
	if !got[1].Online || got[2].Online || got[2].Below != "not connected · on a phone" {
		t.Errorf("the cards are %+v", got)
	}
}

func TestLeavingWarnsOfThePhonesThatThisComputerServes(t *testing.T) {
	for here, warned := range []bool{false, true} {
		room := chat.Room{State: chat.Joined, Phones: 1, PhonesHere: here}
		if got := LeaveText(locale.English, &room, []chat.Member{{Self: true, Admin: 1}, {}}); strings.Contains(got, "phones") != warned {
			t.Errorf("with %d phones here: %q", here, got)
		}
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

func TestTheOnlineCountIsALowerBoundWhileAComputerDoesNotReportItsPhones(t *testing.T) {
	r := chat.Room{State: chat.Joined, Members: 2, Online: 2, Phones: 3, PhonesHere: 1}
	for away, want := range map[bool]string{true: "5 members, 4 online", false: "5 members, at least 4 online"} {
		members := []chat.Member{
			{Self: true, People: []chat.Person{{ID: "kim", Phone: true, Here: true}}},
			{People: []chat.Person{{ID: "kim", Phone: true, Elsewhere: true}, {ID: "lee", Phone: true, Elsewhere: true}, {ID: "noa", Phone: true, Away: away}}},
		}
		if got := remotePhonesOf(members, nil, nil).RoomState(locale.English, &r); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestAPhoneThatIsOnlineIsNotSaidToWriteThroughAComputerThatIsOff(t *testing.T) {
	for _, kim := range []chat.Person{{ID: "k", Name: "Kim", Phone: true, Here: true}, {ID: "k", Name: "Kim", Phone: true, Elsewhere: true}} {
		cards := Cards(locale.English, []chat.Member{{PeerID: "off", Title: "Rosa", People: []chat.Person{kim}}})
		if cards[0].Title != "Kim" || cards[0].Below != "on a phone" {
			t.Errorf("the card is %+v", cards[0])
		}
	}
}
