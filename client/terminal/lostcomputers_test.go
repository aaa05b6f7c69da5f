package terminal_test

import (
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
)

func TestEnteringARoomShowsItsOffersAndWarnsOfALostComputer(t *testing.T) {
	n := apitest.New()
	n.AddRoom("two", chat.Joined)
	two, err := n.Room(t.Context(), "two")
	if err != nil {
		t.Fatal(err)
	}
	two.Offers = []chat.Offer{{Successor: "ab", By: "Bob", LeftOut: []string{"Eva"}, Included: true}}
	n.Answers.View.Rooms = []chat.Room{two}
	n.Answers.View.Warnings = []chat.Warning{{Kind: chat.WarnLeftBehind, RoomID: two.ID, Members: []string{"Eva"}}}
	p := sit(t, apitest.Serve(t, n), 400, 20)
	p.until("lobby> ▮")
	p.press("/room two" + enter)
	p.until("Bob offers to continue the room in a new one, without Eva.")
	p.until("One of your groups has gone on without the computer of Eva.")
}
