package web

import (
	"testing"
	"time"

	"tertulia/chat"
)

func TestProjectorPicksUsableJoinURLOnItsOwnNetwork(t *testing.T) {
	const wired, hotspot = "http://192.168.1.7:23456/#old", "http://10.42.0.1:23456/#old"
	old := chat.PhoneAddress{RoomID: "a", URL: wired, Others: []string{hotspot}}
	full := chat.PhoneAddress{RoomID: "a", URL: "http://192.168.1.7:23456/#full", Full: true}
	for name, c := range map[string]struct {
		addresses  []chat.PhoneAddress
		host, want string
	}{
		"on the node's computer":   {[]chat.PhoneAddress{old}, "127.0.0.1:23456", wired},
		"in the second network":    {[]chat.PhoneAddress{old}, "10.42.0.1:23456", hotspot},
		"the newest code is full":  {[]chat.PhoneAddress{old, full}, "192.168.1.7:23456", wired},
		"the only code is full":    {[]chat.PhoneAddress{full}, "192.168.1.7:23456", ""},
		"the code of another room": {[]chat.PhoneAddress{{RoomID: "b", URL: wired}}, "192.168.1.7:23456", ""},
	} {
		if got := joinURL(c.addresses, "a", c.host); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestProjectorUpdatesJoinCodeOnRenewalOrExpiry(t *testing.T) {
	h := newHost(t)
	p, _ := h.projector()
	renewed := must(h.OpenPhones(h.ctx, chat.PhoneOptions{Room: h.room.ID, Expires: time.Hour}))
	p.until("it has the new code", func() bool { return p.Wall.Address == renewed.URL })
	must(h.OpenPhones(h.ctx, chat.PhoneOptions{Room: h.room.ID, Expires: 100 * time.Millisecond}))
	h.ok(h.RevokePhones(h.ctx, h.address.ID))
	h.ok(h.RevokePhones(h.ctx, renewed.ID))
	p.until("the last code has expired", func() bool { return p.Wall.Address == "" && p.Wall.QR == nil })
}
