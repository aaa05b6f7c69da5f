package cardview

import (
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
)

func TestCloseWarningNamesAnAbsentMemberWhoMayHaveChangedTheirVote(t *testing.T) {
	rosa := chat.Person{ID: "Rosa", Name: "Rosa"}
	members := []chat.Member{
		{Self: true, State: chat.PeerConnected},
		{State: chat.PeerConnected},
		{State: chat.PeerLeft, People: []chat.Person{rosa}},
	}
	poll := chat.Card{Voted: 1, Items: []chat.CardItem{{Count: 1, People: []chat.Person{rosa}}}}
	poll.Type = chat.CardPoll
	if got := AwayWarning(&poll, members, Reader{Lang: locale.English}); !strings.HasPrefix(got, "Away: Rosa.") {
		t.Errorf("the warning is %q", got)
	}
}

func TestCloseConfirmationNamesAwayPhoneVoters(t *testing.T) {
	phone := func(name string, here bool) chat.Person {
		return chat.Person{ID: name, Name: name, Phone: true, Here: here}
	}
	kim, lee, mei, noor, otto := phone("Kim", false), phone("Lee", true), phone("Mei", false), phone("Noor", false), phone("Otto", false)
	members := []chat.Member{
		{Self: true, State: chat.PeerConnected, People: []chat.Person{{ID: "Ana", Name: "Ana"}, kim, lee, mei, noor}},
		{State: chat.PeerConnected, People: []chat.Person{noor}},
		{State: chat.PeerLeft, People: []chat.Person{kim, otto}},
	}
	for name, c := range map[string]struct {
		card chat.Card
		want string
	}{
		"a poll":                    {chat.Card{}, "Away: Kim, Mei, Otto."},
		"a poll with a vote":        {chat.Card{Voted: 1, Items: []chat.CardItem{{Count: 1, People: []chat.Person{mei}}}}, "Away: Kim, Otto."},
		"a decision":                {chat.Card{Listed: 4, Voted: 1, Missing: []chat.Person{kim, lee, noor}}, "Away: Kim."},
		"a decision with all votes": {chat.Card{Listed: 4, Voted: 4}, ""},
	} {
		c.card.ID, c.card.Type, c.card.Chair = "poll", chat.CardPoll, true
		shelf, r := Cache{}, Reader{Lang: locale.English, Plays: true}
		if _, _, err := shelf.Read(t.Context(), &oneCard{Card: c.card}, "room", nil, r); err != nil {
			t.Fatal(err)
		}
		views := shelf.NameAwayVoters(members, nil, r)
		if shelf.NameAwayVoters(members, views, r)["poll"] != views["poll"] {
			t.Errorf("%s: an unchanged view has another pointer", name)
		}
		if got := views["poll"].Actions[0].Sure; !strings.HasPrefix(got, c.want) || strings.Contains(got, "Away") != (c.want != "") {
			t.Errorf("%s: the question is %q, want %q first", name, got, c.want)
		}
	}
}

func TestCloseQuestionWarnsAChairWhoIsAloneAlthoughAllHaveVoted(t *testing.T) {
	bob := chat.Person{ID: "Bob", Name: "Bob"}
	members := []chat.Member{{Self: true}, {State: chat.PeerLeft, People: []chat.Person{bob}}}
	poll := chat.Card{Voted: 1, Items: []chat.CardItem{{Count: 1, People: []chat.Person{bob}}}}
	if got := CloseQuestion(&poll, members, locale.English); !strings.HasPrefix(got, "Nobody else is online.") {
		t.Errorf("the question is %q", got)
	}
}

func TestAwayPeopleUsesPresenceReportedByOtherMembers(t *testing.T) {
	away := awayPeople([]chat.Member{
		{Self: true, State: chat.PeerConnected, People: []chat.Person{{ID: "moved", Phone: true, Elsewhere: true}}},
		{State: chat.PeerConnected, People: []chat.Person{{ID: "silent", Phone: true, Away: true}}},
	})
	if len(away) != 1 || away[0].ID != "silent" {
		t.Errorf("away are %+v", away)
	}
}

func TestAComputerUserIsAwayOnlyIfAllTheirDevicesAre(t *testing.T) {
	away := awayPeople([]chat.Member{
		{Self: true, People: []chat.Person{{ID: "chair"}}},
		{State: chat.PeerLeft, People: []chat.Person{{ID: "chair"}, {ID: "linked"}}},
		{State: chat.PeerConnected, People: []chat.Person{{ID: "linked"}}},
		{State: chat.PeerSuspected, People: []chat.Person{{ID: "silent"}, {ID: "bot", Bot: true}}},
	})
	if len(away) != 1 || away[0].ID != "silent" {
		t.Errorf("away are %+v", away)
	}
}

func TestAwayPeopleIncludesANewcomerFromWhomNoLineHasArrived(t *testing.T) {
	away := awayPeople([]chat.Member{
		{Self: true, PeerID: "a"},
		{State: chat.PeerLeft, Title: "Ana (laptop)", LinkedTo: "a"},
		{State: chat.PeerLeft, Title: "Dan"},
	})
	if len(away) != 1 || away[0].Name != "Dan" {
		t.Errorf("away are %+v", away)
	}
}

func TestCloseWarningLeavesOutAPersonWhoHasLeft(t *testing.T) {
	members := []chat.Member{
		{Self: true, State: chat.PeerConnected},
		{State: chat.PeerConnected},
		{State: chat.PeerLeft, Leaving: true, People: []chat.Person{{ID: "Rosa", Name: "Rosa"}}},
	}
	var poll chat.Card
	poll.Type = chat.CardPoll
	if got := AwayWarning(&poll, members, Reader{Lang: locale.English}); got != "" {
		t.Errorf("the warning is %q", got)
	}
}

func TestClosedPollStaysDockedUntilItsResultIsPosted(t *testing.T) {
	now := time.Now()
	poll := chat.Card{ID: "poll", Closed: true, ClosedAt: now.Add(-time.Hour), State: chat.Final}
	poll.Type = chat.CardPoll
	opening := chat.Message{ID: "poll", Card: chat.CardPoll}
	result := chat.Message{ID: "result", ReplyTo: "poll", Result: &poll}
	for name, c := range map[string]struct {
		messages []chat.Message
		now      time.Time
		docked   int
	}{
		"not posted":  {[]chat.Message{opening}, now, 1},
		"posted":      {[]chat.Message{opening, result}, now, 0},
		"a day later": {[]chat.Message{opening}, now.Add(day), 0},
	} {
		reader := Reader{Lang: locale.English, Now: c.now}
		shown, _, err := new(Cache).Read(t.Context(), &oneCard{Card: poll}, "room", c.messages, reader)
		if err != nil || len(shown.Docked) != c.docked {
			t.Errorf("%s: %d cards are docked, want %d; error: %v", name, len(shown.Docked), c.docked, err)
		}
	}
}
