package capability

import (
	"reflect"
	"testing"

	"tertulia/chat"
)

func TestOfLeavesUnimplementedInterfacesNil(t *testing.T) {
	node := struct{ chat.Timers }{}
	if got := Of(node); got != (Set{Timers: node}) {
		t.Errorf("got %+v, want only Timers", got)
	}
}

func TestOfFillsEveryFieldForACompleteNode(t *testing.T) {
	type complete interface {
		chat.Cards
		chat.CarefulReading
		chat.Claims
		Extended
		chat.Internet
		chat.LastingExporter
		chat.LastingPhones
		chat.MailboxAdmin
		chat.Mailboxes
		chat.Phones
		chat.RoomProfiles
		chat.SignOuts
		chat.Timers
	}
	set := reflect.ValueOf(Of(struct{ complete }{}))
	for i := range set.NumField() {
		if set.Field(i).IsNil() {
			t.Errorf("%s is nil", set.Type().Field(i).Name)
		}
	}
}
