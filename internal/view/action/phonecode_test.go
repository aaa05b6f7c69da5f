package action

import (
	"slices"
	"testing"

	"tertulia/chat"
)

func TestRevokePhoneCodesKeepsOtherAddresses(t *testing.T) {
	r := newRig(t)
	r.node.Addresses = []chat.PhoneAddress{
		{ID: "old", RoomID: "a"},
		{ID: "new", RoomID: "a"},
		{ID: "projector", RoomID: "a", Projector: true},
		{ID: "other room", RoomID: "b"},
		{ID: "my phone", Mine: true},
		{ID: "my browser", Mine: true, Local: true},
	}
	if err := r.RevokePhoneCodes(t.Context(), "a", "new"); err != nil {
		t.Fatal(err)
	}
	r.follow(r.MyPhoneCode().Stop, nil, "submit")

	var left []string
	for _, a := range r.node.Addresses {
		left = append(left, a.ID)
	}
	if want := []string{"new", "projector", "other room", "my browser"}; !slices.Equal(left, want) {
		t.Errorf("the addresses are %q, want %q", left, want)
	}
}
