package view

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/view/present"
)

func TestAGuestIsToldWhyNothingIsMarkedAsRead(t *testing.T) {
	for _, c := range []struct {
		waiting chat.Waiting
		last    chat.State
		want    string
	}{
		{chat.Waiting{Reason: chat.WaitNobody, Away: true, Members: []string{"Ana"}}, chat.Tentative, "Messages cannot be marked as read until Ana can be reached. Messages still arrive."},
		{chat.Waiting{Reason: chat.WaitReturn, Members: []string{"Ana", "Bo"}, Enough: 1}, chat.Tentative, "Messages cannot be marked as read until Ana or Bo can be reached. Messages still arrive."},
		{chat.Waiting{Reason: chat.WaitNobody, Away: true, Members: []string{"Ana", "Bo"}}, chat.Tentative,
			"Messages cannot be marked as read until other computers come online. Messages still arrive."},
		{chat.Waiting{Reason: chat.WaitNobody, Away: true}, chat.Final, ""},
		{chat.Waiting{Reason: chat.WaitNobody}, chat.Tentative, ""}, // this computer is the only voter
	} {
		r := chat.Room{ID: "a", State: chat.Joined, PhonesHere: 2, Waiting: c.waiting, Last: &chat.Message{State: c.last}}
		if got := (&Screen{Lang: locale.English}).headOf(&present.Snapshot{}, &r).Banner; got != c.want {
			t.Errorf("with %+v and a last message that is %v, the banner is %q", c.waiting, c.last, got)
		}
	}
}
