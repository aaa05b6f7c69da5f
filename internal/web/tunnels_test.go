package web

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"testing"

	"tertulia/chat"
	"tertulia/internal/web/webtest"
	"tertulia/node"
)

// usesMailbox starts a mailbox with a web address, adds it to the host's room, and waits for the tunnel.
func (h *host) usesMailbox() (origin string) {
	h.t.Helper()
	l := must(new(net.ListenConfig).Listen(h.ctx, "tcp", "127.0.0.1:0"))
	l.Close()
	box := startNode(h.t, node.Config{NodeID: "box", Mailbox: true, Web: node.WebConfig{Listen: l.Addr().String()}})
	must(h.AddMailbox(h.ctx, chat.MailboxOptions{Room: h.room.ID, Link: must(box.MailboxLinks(h.ctx))[0].Link}))
	h.until("the address works from anywhere", func(chat.Room) bool {
		h.address = must(h.PhoneAddresses(h.ctx))[0]
		return h.address.Anywhere != ""
	})
	return "http://" + l.Addr().String()
}

// through opens a page at a mailbox. Like a real page, it tries again while the mailbox has no tunnel yet.
func (h *host) through(url string, who webtest.Person) (*webtest.Page, error) {
	for {
		p, err := webtest.Open(h.ctx, url, who)
		if err == nil {
			return p, p.Until(func() bool { return p.Aim.Kind != "" })
		}
		if h.ctx.Err() != nil {
			return nil, err
		}
	}
}

// wiretap records all bytes that a client exchanges with its server.
type wiretap struct {
	mu   sync.Mutex
	seen bytes.Buffer
}

func (w *wiretap) Write(b []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.seen.Write(b)
}

type tappedConn struct {
	net.Conn
	tap *wiretap
}

func (c tappedConn) Read(b []byte) (int, error)  { return io.TeeReader(c.Conn, c.tap).Read(b) }
func (c tappedConn) Write(b []byte) (int, error) { return io.MultiWriter(c.tap, c.Conn).Write(b) }

func (w *wiretap) client() *http.Client {
	return &http.Client{Transport: &http.Transport{DialContext: func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := new(net.Dialer).DialContext(ctx, network, address)
		return tappedConn{conn, w}, err
	}}}
}

func TestAMailboxForwardsAPageAndSeesNoneOfItsContent(t *testing.T) {
	h := newHost(t)
	origin := h.usesMailbox()
	var tap wiretap
	p := phone{must(h.through(h.address.Anywhere, webtest.Person{Name: "Kimberly", Client: tap.client()})), t}
	p.send("a secret question")
	h.say("a secret answer")
	p.final("a secret question")
	p.final("a secret answer")
	if p.Door.Page != "" {
		t.Errorf("the page is sent to the member's version, %q", p.Door.Page)
	}
	if servers := p.Others.Servers; len(servers) != 1 || servers[0].Origin != origin || !servers[0].Mailbox {
		t.Errorf("the page knows the servers %+v", servers)
	}
	_, code, _ := strings.Cut(h.address.URL, "#")
	tap.mu.Lock()
	defer tap.mu.Unlock()
	if !strings.Contains(tap.seen.String(), "/tertulia/v1/say") {
		t.Fatal("nothing was captured")
	}
	for _, secret := range []string{"a secret", "Kimberly", "Garden", code[chat.PhoneCodeKey:]} {
		if strings.Contains(tap.seen.String(), secret) {
			t.Errorf("the mailbox sees %q", secret)
		}
	}
}

func TestAMailboxForwardsOnlyToItsOwnRooms(t *testing.T) {
	h := newHost(t)
	origin := h.usesMailbox()
	other := must(h.CreateRoom(h.ctx, "Kitchen", chat.Lamport))
	for _, o := range []chat.PhoneOptions{{Mine: true}, {Mine: true, Local: true}, {Room: other.ID}, {Room: h.room.ID, Projector: true}} {
		address := must(h.OpenPhones(h.ctx, o))
		_, code, _ := strings.Cut(address.URL, "#")
		_, err := h.through(origin+"/#"+code, webtest.Person{Name: "Kim"})
		if address.Anywhere != "" || codeOf(err) != chat.CodeExpired {
			t.Errorf("%+v has the address %q from anywhere, and opens with %v", o, address.Anywhere, err)
		}
	}
}

func TestATunnelEndsWithTheLastAddress(t *testing.T) {
	h := newHost(t)
	h.usesMailbox()
	p := must(h.through(h.address.Anywhere, webtest.Person{Name: "Kim"}))
	h.ok(h.RevokePhones(h.ctx, h.address.ID))
	if err := p.Until(func() bool { return false }); codeOf(err) != chat.CodeExpired {
		t.Errorf("the page ends with %v", err)
	}
	var err error
	for h.ctx.Err() == nil && !strings.Contains(fmt.Sprint(err), "502") {
		var again *webtest.Page
		if again, err = webtest.Open(h.ctx, h.address.Anywhere, webtest.Person{Name: "Kim"}); err == nil {
			again.Close()
		}
	}
	if h.ctx.Err() != nil {
		t.Errorf("the mailbox still forwards: %v", errors.Join(err, h.ctx.Err()))
	}
}
