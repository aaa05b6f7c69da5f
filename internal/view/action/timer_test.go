package action

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
)

func TestTheTimerIsSetByAnAdministratorOrInADirectConversation(t *testing.T) {
	r := newRig(t)
	r.Node = fakenode.WithTimers{Node: r.node}
	r.follow(r.RoomMenu("a"), Values{"timer": {"24h0m0s"}}, "timer", "submit")
	r.called("timer", "timer of a: 24h0m0s")
	if below := r.Timer(r.room()).Below; below != "After 1 day" {
		t.Errorf("the setting reads %q", below)
	}
	r.refuses(r.RoomMenu("a"), Values{"timer": {"soon"}}, "timer", "submit")
	r.room().Admin = false
	r.refuses(r.RoomMenu("a"), Values{"timer": {"0s"}}, "timer", "submit")
	r.room().Kind = chat.Direct
	r.follow(r.RoomMenu("a"), Values{"timer": {"0s"}}, "timer", "submit")
	r.called("timer", "timer of a: 24h0m0s", "timer of a: 0s")
}
