package invites_test

import (
	"testing"

	"tertulia/chat"
	"tertulia/node/internal/invites"
	. "tertulia/node/internal/parttest"
	"tertulia/ordering"
)

func TestOpenInviteReusesMatchingInviteUnlessExcluded(t *testing.T) {
	book := invites.Of(New(t).CreateRoom(ordering.Genesis{Name: "lobby"}))
	open := func(uses int, not ...ordering.InviteKey) ordering.InviteKey {
		i, _, err := book.OpenInvite(t.Context(), chat.InviteOptions{Expires: chat.InviteLife, Uses: uses}, not)
		Check(t, err)
		return i.Key
	}
	first := open(0)
	if open(0) != first || open(1) == first || open(0, first) == first {
		t.Error("an invite is handed out again, or not, against the rule")
	}
}
