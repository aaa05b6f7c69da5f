package node

import (
	"testing"

	"tertulia/chat"
)

func TestHistoryIsNoNewsAndStaysDeliveredOverARestart(t *testing.T) {
	t.Parallel()
	a, b := party(t, "n1")[0], start(t, loopback(t, "n2"))
	old := a.say("before you came").ID
	b.join(a.invite(chat.InviteOptions{}))
	b.untilState(lobby, chat.Joined)
	welcome := a.say("welcome").ID
	b.untilShown(welcome)
	if r := b.state(lobby); r.Unread != 1 || r.FirstUnread != welcome {
		t.Errorf("the newcomer has %d unread, from %s on", r.Unread, r.FirstUnread)
	}
	a.until("n2 has it", func() bool { return a.shown(welcome).Received == 2 })
	b.stop()
	alone := a.say("anybody?").ID
	a.stop()
	a = a.again()
	for id, want := range map[string]int{old: 2, welcome: 2, alone: 1} {
		if m := a.untilShown(id); m.Received != want {
			t.Errorf("%d members have %q, want %d", m.Received, m.Text, want)
		}
	}
}
