package present

import (
	"context"
	"errors"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
)

type membersByRoom map[string][]chat.Member

func (m membersByRoom) Members(_ context.Context, room string) ([]chat.Member, error) {
	return m[room], nil
}

func (membersByRoom) View(context.Context) (chat.View, error) {
	return chat.View{Warnings: []chat.Warning{{Kind: chat.WarnLeftBehind, RoomID: "with Eva"}}}, nil
}

func TestReadContactsListsMessageablePeopleAndTagsNamesakes(t *testing.T) {
	at := func(people ...chat.Person) chat.Member { return chat.Member{People: people} }
	owner := func(name, id string) chat.Person { return chat.Person{Name: name, ID: id, Owner: true} }
	me, bob, asks := owner("Ana", "aaaa0000"), owner("Bob", "bbbb0000"), owner("Rui", "dddd0000")
	node := membersByRoom{
		"a": {at(me), {Self: true, People: []chat.Person{me}}, at(bob, chat.Person{Name: "Guest", ID: "1"}), at(bob), at(owner("Clara", "cccc1111")), at(asks), at(),
			at(chat.Person{Name: "Bot", ID: "2", Bot: true}), at(chat.Person{Name: "Kim", ID: "3", Phone: true}), at(chat.Person{Name: "Troll", ID: "4", Owner: true, Blocked: true})},
		"b":    {at(bob), at(owner("clara", "cccc2222")), {Leaving: true, People: []chat.Person{owner("Eva", "eeee0000")}}},
		"gone": {at(owner("Old", "5"))},
	}
	contacts, err := ReadContacts(t.Context(), node, []chat.Room{
		{ID: "a", Name: "Choir", State: chat.Joined}, {ID: "b", Name: "Garden", State: chat.Joined}, {ID: "gone", State: chat.Archived},
		{ID: "with Bob", State: chat.Joined, Kind: chat.Direct, With: bob}, {ID: "with Eva", State: chat.Joined, Kind: chat.Direct, With: owner("Eva", "eeee0000")},
		{ID: "request", State: chat.Joined, Kind: chat.Direct, With: asks, Last: &chat.Message{}, Waiting: chat.Waiting{Reason: chat.WaitRequest}},
	})
	var got []string
	for _, c := range contacts {
		got = append(got, c.Title()+"/"+c.Known(locale.English)+"/"+c.Direct)
	}
	want := []string{"Bob/In Choir, Garden/with Bob", "Clara (cccc 1111)/In Choir/", "clara (cccc 2222)/In Garden/", "Eva/Careful: may reach a lost computer · You have a direct conversation/with Eva"}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("the contacts are %q, %v", got, err)
	}
}

// unreachable is a node at which one person cannot be written to.
type unreachable struct{ *fakenode.Node }

func (n unreachable) OpenDirect(ctx context.Context, room, username, person string) (chat.Room, error) {
	if person == "gone" {
		return chat.Room{}, errors.New("gone")
	}
	return n.Node.OpenDirect(ctx, room, username, person)
}

func TestInviteAllContinuesAfterFailedInvite(t *testing.T) {
	n := fakenode.New()
	n.Link = "tertulia:garden"
	missed, err := InviteAll(t.Context(), unreachable{n}, "garden", []chat.Person{{ID: "gone"}, {ID: "bob"}})
	if err == nil || len(missed) != 1 || missed[0].ID != "gone" {
		t.Errorf("%v were missed: %v", missed, err)
	}
	if sent := n.Messages["with-bob"]; len(sent) != 1 || sent[0].Text != n.Link || !slices.Equal(n.CallsWithPrefix("invite"), []string{"invite garden 0s 1"}) {
		t.Errorf("the calls are %q", n.Calls)
	}
}
