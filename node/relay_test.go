package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/invite"
)

func TestRelayNodeCannotCreateOrJoinRooms(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		member := start(t, loopback(t, "n1"))
		room, err := member.CreateRoom(t.Context(), "lobby", chat.Lamport)
		if err != nil {
			t.Fatal(err)
		}
		invite, err := member.Invite(t.Context(), chat.InviteOptions{Room: room.ID})
		if err != nil {
			t.Fatal(err)
		}
		cfg := loopback(t, "relay")
		cfg.Relay = true
		relay := start(t, cfg)
		_, err = relay.CreateRoom(t.Context(), "lobby", chat.Lamport)
		wantCode(t, err, chat.CodeForbidden)
		_, err = relay.JoinRoom(t.Context(), invite)
		wantCode(t, err, chat.CodeForbidden)

		member.stop()
		member.cfg.Relay = true
		_, err = Open(member.cfg)
		wantCode(t, err, chat.CodeInvalid)
	})
}

func TestConfiguredRelaysAreRememberedUntilCleared(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		n := start(t, loopback(t, "n1"))
		relay := "/ip4/192.0.2.1/tcp/4001/p2p/" + n.PeerID()
		for _, c := range []struct{ named, used []string }{
			{nil, nil}, {[]string{relay}, []string{relay}}, {nil, []string{relay}}, {[]string{""}, nil}, {nil, nil},
		} {
			n.cfg.UseRelay = c.named
			if used, err := n.chooseRelays(t.Context()); err != nil || !slices.Equal(used, c.used) {
				t.Errorf("with %q: %q, %v; want %q", c.named, used, err, c.used)
			}
		}
		n.cfg.UseRelay = []string{"192.0.2.1:4001"}
		_, err := n.chooseRelays(t.Context())
		wantCode(t, err, chat.CodeInvalid)
	})
}

func TestRelayThatDoesNotAnswerIsReported(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		gone := start(t, loopback(t, "relay"))
		gone.stop()
		cfg := loopback(t, "n1")
		cfg.UseRelay = []string{"/ip4/192.0.2.1/tcp/4001/p2p/" + gone.PeerID()}
		n := start(t, cfg)
		n.until("it warns", func() bool {
			isAboutRelay := func(w chat.Warning) bool { return w.Kind == chat.WarnRelayAway }
			return slices.ContainsFunc(must(n.Status(t.Context()))(t).Warnings, isAboutRelay)
		})
	})
}

func TestInviteNamesAConfiguredRelayThatIsDown(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		gone := start(t, loopback(t, "relay"))
		gone.stop()
		relay := "/ip4/192.0.1.20/tcp/4001/p2p/" + gone.PeerID()
		cfg := loopback(t, "n1")
		cfg.UseRelay = []string{relay}
		n := start(t, cfg)
		room := must(n.CreateRoom(t.Context(), "lobby", chat.Lamport))(t)
		text := must(n.Invite(t.Context(), chat.InviteOptions{Room: room.ID}))(t)
		link := must(invite.Parse(text, time.Now()))(t)
		if addrs := link.Peers[0].Addrs; !slices.Contains(addrs, relay+"/p2p-circuit") {
			t.Errorf("the invite has %q", addrs)
		}
		if reach := must(n.LinkReach(t.Context(), text))(t); reach.Scope == chat.ScopeAnywhere {
			t.Error("the invite is said to work from anywhere")
		}
	})
}
