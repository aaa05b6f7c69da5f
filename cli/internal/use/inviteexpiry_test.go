package use

import (
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/invite"
)

func TestReusedInviteIsShownWithItsOwnExpiry(t *testing.T) {
	want := time.Now().Add(chat.InviteLife - 20*time.Hour).Truncate(time.Second)
	link := invite.Link{Name: "lobby", Expires: want, Peers: []invite.Peer{{}}}
	if got := expiryOf(link.String(), chat.InviteLife); !got.Equal(want) {
		t.Errorf("the invite is said to expire at %v instead of %v", got, want)
	}
}
