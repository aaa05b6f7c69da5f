package cards

import (
	"testing"

	"fyne.io/fyne/v2/test"

	"tertulia/internal/view/cardview"
)

func TestTheRowsOfAClosedPollAreEquallyHighWithAndWithoutVoters(t *testing.T) {
	test.NewTempApp(t)
	height := func(voters string, menu ...cardview.Action) float32 {
		item := cardview.Item{Text: "Soup", Mark: cardview.MarkRadio, Bar: true, Count: "2", Detail: voters}
		return Draw(&cardview.View{Closed: true, Items: []cardview.Item{item}, More: menu}, Width(), LocalState{}).Y
	}
	if with, without := height("Ana, Bruno", cardview.Action{}), height("", cardview.Action{}); with != without {
		t.Errorf("the poll is %v high with voters, and %v without", with, without)
	}
	if height("Ana, Bruno") <= height("") {
		t.Error("the full list of voters has no line for their names")
	}
}
