package node

import (
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/access"
	"tertulia/node/invite"
)

func TestNearbyRoomIsOfferedWithInviteBoundToRequester(t *testing.T) {
	testenv.NeedsOwnNetwork(t)
	near := func(name string) Config {
		cfg := loopback(t, name)
		cfg.NoMDNS = false
		return cfg
	}
	nodes := gather(t, near("n1"), near("n2"))
	a, b := nodes[0], nodes[1]
	open := must(a.CreateRoom(t.Context(), "open", chat.Lamport))(t)
	must(a.CreateRoom(t.Context(), "closed", chat.Lamport))(t)
	if err := a.SetRoomSettings(t.Context(), "open", chat.RoomSettings{Nearby: true}); err != nil {
		t.Fatal(err)
	}
	entries := func() uint64 { return a.rooms.Room(must(a.rooms.Find(t.Context(), "open"))(t).ID).View().Entries }
	before := entries()
	offer := func() chat.Nearby {
		t.Helper()
		for _, x := range must(b.Nearby(t.Context()))(t) {
			if x.RoomID == open.ID {
				return x
			}
			if x.Room == "closed" {
				t.Errorf("offered too: %+v", x)
			}
		}
		t.Fatal("it is not offered")
		return chat.Nearby{}
	}
	got := offer()
	l := must(invite.Parse(got.Invite, time.Now()))(t)
	if got.Room != "open" || got.By != "" || got.Node == "" || len(l.Peers) != 1 || l.Expires.IsZero() || time.Until(l.Expires) > access.OfferLifetime {
		t.Errorf("offered %+v, %+v", got, l)
	}
	b.nearby.at = time.Time{}
	if again := offer(); again.Invite != got.Invite {
		t.Error("who asks again is made another offer")
	}
	if after := entries(); after != before {
		t.Errorf("asking wrote %d entries", after-before)
	}

	// It is for who asked alone.
	c := start(t, near("n3"))
	must(c.JoinRoom(t.Context(), got.Invite))(t)
	c.until("it is refused", func() bool {
		r := c.state(open.ID)
		return r.State == chat.Failed || r.State == chat.Joining && r.Waiting.Reason != chat.WaitAdmission
	})
	must(b.JoinRoom(t.Context(), got.Invite))(t)
	b.untilState(open.ID, chat.Joined)
	b.nearby.at = time.Time{}
	for _, x := range must(b.Nearby(t.Context()))(t) {
		if x.RoomID == open.ID {
			t.Errorf("a member is offered %+v", x)
		}
	}
}
