package web

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
)

func TestOnlyOwnerCanChangeInternetSetting(t *testing.T) {
	h := newHost(t)
	no := object{"call": "internet", "yes": false}
	if _, err := h.phone("Kim").Call(no); codeOf(err) != chat.CodeForbidden {
		t.Errorf("a phone's answer: %v", err)
	}
	guest := chat.WithGuest(h.ctx, &chat.Guest{})
	if err := h.SetInternet(guest, false); chat.CodeOf(err) != chat.CodeForbidden {
		t.Errorf("a guest's answer: %v", err)
	}
	if state := must(h.View(guest)).Internet; state != "" {
		t.Errorf("a guest sees the state %q", state)
	}
	if state := must(h.View(h.ctx)).Internet; state != chat.InternetUnasked {
		t.Errorf("before the owner's answer, the state is %q", state)
	}
	h.mine().call(no)
	if state := must(h.Status(h.ctx)).Internet; state != chat.InternetOff {
		t.Errorf("after the owner's answer, the state is %q", state)
	}
}

func TestPageReportsNetworkReachOfInviteLink(t *testing.T) {
	h := newHost(t)
	if a := h.mine().call(object{"call": "invite", "room": h.room.ID}); a.Reach != phrase.WorksOnComputer {
		t.Errorf("an invite with loopback addresses: %q", a.Reach)
	}
	if _, err := h.LinkReach(h.ctx, "no link"); chat.CodeOf(err) != chat.CodeInvalid {
		t.Errorf("a malformed link: %v", err)
	}
}
