package web

import (
	"testing"

	"tertulia/chat"
)

func TestCheckingRevokedCodeReturnsExpiredWithoutCreatingNewOne(t *testing.T) {
	h := newHost(t)
	own := h.mine()
	for call, revoke := range map[string]func() error{
		"phones": func() error { return h.RevokePhones(h.ctx, h.address.ID) },
		"invite": func() error {
			all := must(h.Invites(h.ctx, h.room.ID))
			return h.RevokeInvite(h.ctx, h.room.ID, all[len(all)-1].ID)
		},
	} {
		first := own.call(object{"call": call, "room": h.room.ID})
		check := object{"call": call, "room": h.room.ID, "key": first.Key}
		if again := own.call(check); again.Text != first.Text || len(again.QR) == 0 {
			t.Errorf("%s: the valid code %q became %q", call, first.Text, again.Text)
		}
		h.ok(revoke())
		if a, err := own.Call(check); codeOf(err) != chat.CodeExpired {
			t.Errorf("%s: the revoked code is %q, %v", call, a.Text, err)
		}
	}
}
