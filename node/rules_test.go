package node

import (
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/node/invite"
)

func TestInAClassOnlyAdministratorsInvite(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		old := b.onlyBy()
		a.until("it knows the invite", func() bool { return len(must(a.Invites(t.Context(), lobby))(t)) == 2 })
		if err := a.SetRule(t.Context(), lobby, chat.RuleClass, true); err != nil {
			t.Fatal(err)
		}
		b.until("it knows the rule", func() bool { return !mayInviteAt(b) })
		if !mayInviteAt(a) {
			t.Error("an administrator may not invite")
		}
		_, err := b.Invite(t.Context(), chat.InviteOptions{Room: lobby})
		wantCode(t, err, chat.CodeForbidden)
		if open := must(b.Invites(t.Context(), lobby))(t); len(open) != 1 || open[0].By != "n1" {
			t.Errorf("open invites: %+v", open)
		}

		c := start(t, loopback(t, "n3"))
		room := must(c.JoinRoom(t.Context(), old))(t).ID
		if r := c.untilState(room, chat.Failed); r.Waiting.Reason != chat.WaitRevoked {
			t.Errorf("an invite that has ended: %+v", r.Waiting)
		}
		link := a.linkTo(chat.InviteOptions{})
		link.Peers = slices.DeleteFunc(link.Peers, func(p invite.Peer) bool { return p.Device != b.device() })
		must(c.JoinRoom(t.Context(), link.String()))(t) // b passes it on
		c.untilState(room, chat.Joined)
	})
}

func mayInviteAt(r *rig) bool {
	room := r.state(lobby)
	return room.MayInvite()
}
