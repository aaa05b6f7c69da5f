package node

import (
	"net"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/access"
	"tertulia/node/invite"
	"tertulia/p2p/wire"
)

func TestGrantIsValidAcrossRestartsUntilRevoked(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		r := start(t, loopback(t, "n1"))
		r.create(lobby)
		granted, token, err := r.Grant(t.Context(), chat.GrantOptions{Kind: chat.GrantHook, Username: "builds", Room: lobby})
		if err != nil || granted.Room != r.inner().ID.String() {
			t.Fatalf("%+v, %v", granted, err)
		}
		r.stop()
		r = r.again()
		used, ended, err := r.UseGrant(t.Context(), chat.GrantHook, token)
		if err != nil || used.ID != granted.ID || used.Username != "builds" {
			t.Fatalf("after a restart: %+v, %v", used, err)
		}
		if list := must(r.Grants(t.Context(), chat.GrantHook))(t); len(list) != 1 || list[0].Used.IsZero() {
			t.Errorf("a grant that was used is listed as %+v", list)
		}
		for kind, secret := range map[chat.GrantKind]string{chat.GrantClient: token, chat.GrantHook: token + "A"} {
			_, _, err := r.UseGrant(t.Context(), kind, secret)
			wantCode(t, err, chat.CodeForbidden)
		}
		if err := r.RevokeGrant(t.Context(), granted.ID); err != nil {
			t.Fatal(err)
		}
		if _, ok := within(ended.Done()); !ok {
			t.Error("what the grant had opened goes on")
		}
		r.stop()
		_, _, err = r.again().UseGrant(t.Context(), chat.GrantHook, token)
		wantCode(t, err, chat.CodeForbidden)
	})
}

func TestAttachLinkExpires(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		r := start(t, loopback(t, "n1"))
		granted, text, err := r.Grant(t.Context(), chat.GrantOptions{Kind: chat.GrantClient, Username: "Ana", Expires: 300 * time.Millisecond})
		if err != nil {
			t.Fatal(err)
		}
		link := must(invite.ParseAttach(text, time.Time{}))(t)
		if link.Username != "Ana" || link.Node.Device != r.device() || len(link.Node.Addrs) == 0 || !link.Expires.Equal(granted.Expires) {
			t.Errorf("the link says %+v", link)
		}
		_, ended, err := r.UseGrant(t.Context(), chat.GrantClient, link.Secret)
		if err == nil {
			<-ended.Done()
		}
		_, _, err = r.UseGrant(t.Context(), chat.GrantClient, link.Secret)
		wantCode(t, err, chat.CodeForbidden)
		if list := must(r.Grants(t.Context(), chat.GrantClient))(t); len(list) != 0 {
			t.Errorf("still listed: %+v", list)
		}
	})
}

func TestDisconnectedClientFreesItsGrantConnectionSlot(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		r := start(t, loopback(t, "n1"))
		_, text, err := r.Grant(t.Context(), chat.GrantOptions{Kind: chat.GrantClient, Username: "Ana"})
		if err != nil {
			t.Fatal(err)
		}
		request := wire.AttachRequest{Secret: must(invite.ParseAttach(text, time.Time{}))(t).Secret}
		for i := range 4 * access.MaxGrantConns {
			reply, serve := handler{r.Node}.AdmitClient(t.Context(), request)
			if reply.Refused != "" {
				t.Fatalf("client %d is refused: %s", i, reply.Refused)
			}
			if i%2 == 0 {
				continue // it is gone before the answer
			}
			near, _ := net.Pipe()
			serve(near)
			must(r.guests.Accept())(t).Close()
		}
	})
}

func TestGuestReadPositionSyncsBetweenNodes(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		key := must(a.people.GuestKey(t.Context(), "Ana", [32]byte{}))(t)
		ana := chat.WithGuest(t.Context(), &chat.Guest{Grant: chat.Grant{Username: "Ana"}, Key: key})
		a.untilFinal(must(a.Send(ana, chat.Draft{Room: lobby, Username: "Ana", Text: "hello"}))(t).ID)
		read := a.untilFinal(a.say("read this").ID)
		if err := a.ConfirmRead(ana, lobby, "Ana", read.ID); err != nil {
			t.Fatal(err)
		}
		b.untilFinal(read.ID)
		b.untilReads("Ana", read.Index)
		if b.state(lobby).Unread == 0 {
			t.Fatal("without her all is read")
		}
		_, text, err := b.Grant(t.Context(), chat.GrantOptions{Kind: chat.GrantClient, Username: "Ana"})
		if err != nil {
			t.Fatal(err)
		}
		request := wire.AttachRequest{Secret: must(invite.ParseAttach(text, time.Time{}))(t).Secret, Person: [32]byte(key.Seed())}
		if reply, _ := (handler{b.Node}).AdmitClient(t.Context(), request); reply.Refused != "" {
			t.Fatal(reply.Refused)
		}
		b.until("the next node knows what she has read", func() bool { return b.state(lobby).Unread == 0 })
		next := a.untilFinal(a.say("and this").ID)
		if err := a.ConfirmRead(ana, lobby, "Ana", next.ID); err != nil {
			t.Fatal(err)
		}
		b.untilFinal(next.ID)
		b.until("and what she reads later", func() bool { return b.state(lobby).Unread == 0 })
	})
}
