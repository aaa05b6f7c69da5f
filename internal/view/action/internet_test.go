package action

import (
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
)

func TestLinkDeviceAsksAboutInternetOnceThenFollowsSetting(t *testing.T) {
	r := newRig(t)
	r.node.State.Internet = chat.InternetUnasked
	r.offers(r.AccountMenu(), "yes no details", "devices", "link")
	code := r.follow(r.AccountMenu(), nil, "devices", "link", "no").Dialog
	if code.Code == nil || !strings.Contains(code.Text, phrase.RemedyBoth) {
		t.Errorf("after a no: %+v", code)
	}
	r.follow(r.AccountMenu(), nil, "internet", "internet on")
	r.offers(r.AccountMenu(), "internet off details", "internet")
	code = r.follow(r.AccountMenu(), nil, "devices", "link").Dialog
	if code.Code == nil || !strings.Contains(code.Text, phrase.WorksBySearch) {
		t.Errorf("with the search on: %+v", code)
	}
}
