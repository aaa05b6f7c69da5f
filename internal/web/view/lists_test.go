package view

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/view/present"
)

func TestAGuestSeesWhichComputerServesAPhoneButHasNoneOfItsRights(t *testing.T) {
	kim := chat.Person{ID: "kim", Name: "Kim", Phone: true, Here: true}
	host := chat.Member{PeerID: "ana", Title: "Ana", Self: true, Admin: 1, People: []chat.Person{kim}}
	guest := Screen{Lang: locale.English}

	list := guest.Members(&present.Snapshot{}, []chat.Member{host}, "bia", "")
	if len(list) != 2 {
		t.Fatalf("the list is %+v", list)
	}
	if got := list[0]; got.Note != "admin" || !got.Online {
		t.Errorf("the host is listed as %+v", got)
	}
	if got := list[1]; got.Below != "on a phone, through the computer of Ana" || got.MayRemove {
		t.Errorf("the phone user is listed as %+v", got)
	}
}
