package web

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/testing/testenv"
	"tertulia/internal/web/gateway"
	"tertulia/internal/web/webtest"
	"tertulia/node"
)

// usesMailbox starts a mailbox with a web address, adds it to the host's room, and waits for the tunnel.
func (h *host) usesMailbox() (origin, link string) {
	h.t.Helper()
	l := must(new(net.ListenConfig).Listen(h.ctx, "tcp", "127.0.0.1:0"))
	l.Close()
	box := startNode(h.t, node.Config{NodeID: "box", Mailbox: true, Web: node.WebConfig{Listen: l.Addr().String()}})
	link = must(box.MailboxLinks(h.ctx))[0].Link
	h.address = h.opensThrough(link, h.room.ID)
	return "http://" + l.Addr().String(), link
}

// opensThrough adds a mailbox to a room, and returns the room's address once it works from anywhere.
func (h *host) opensThrough(link, room string) (a chat.PhoneAddress) {
	h.t.Helper()
	must(h.AddMailbox(h.ctx, chat.MailboxOptions{Room: room, Link: link}))
	must(h.OpenPhones(h.ctx, chat.PhoneOptions{Room: room}))
	h.until("the address works from anywhere", func(chat.Room) bool {
		all := must(h.PhoneAddresses(h.ctx))
		a = all[slices.IndexFunc(all, func(a chat.PhoneAddress) bool { return a.RoomID == room })]
		return a.Anywhere != "" && !a.AnywhereDown
	})
	return a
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
	origin, _ := h.usesMailbox()
	var tap wiretap
	p := phone{must(h.through(h.address.Anywhere, webtest.Person{Name: "Kimberly", Room: h.room.ID, Client: tap.client()})), t}
	p.send("a secret question")
	h.say("a secret answer")
	p.final("a secret question")
	p.final("a secret answer")
	file := bytes.Repeat([]byte("confidential bytes "), 10_000)
	fetched := must(p.Transfer(as("file", p.upload("salaries.txt", file)), nil))
	if !bytes.Equal(fetched.Bytes, file) || fetched.File.Name != "salaries.txt" {
		t.Errorf("the file comes back as %q with %d bytes", fetched.File.Name, len(fetched.Bytes))
	}
	if p.Door.Page != "" {
		t.Errorf("the page is sent to the member's version, %q", p.Door.Page)
	}
	if servers := p.Others.Servers; len(servers) != 1 || servers[0].Origin != origin || !servers[0].Mailbox {
		t.Errorf("the page knows the servers %+v", servers)
	}
	_, code, _ := strings.Cut(h.address.URL, "#")
	tap.mu.Lock()
	defer tap.mu.Unlock()
	if !strings.Contains(tap.seen.String(), "/tertulia/v1/say") || tap.seen.Len() < 2*len(file) {
		t.Fatalf("only %d bytes were captured", tap.seen.Len())
	}
	for _, secret := range []string{"a secret", "Kimberly", "Garden", "salaries", "confidential", code[chat.PhoneCodeKey:]} {
		if strings.Contains(tap.seen.String(), secret) {
			t.Errorf("the mailbox sees %q", secret)
		}
	}
}

func TestAMailboxForwardsOnlyToItsOwnRooms(t *testing.T) {
	h := newHost(t)
	origin, _ := h.usesMailbox()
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

func TestMailboxTunnelClosesWhenLastJoinAddressIsRevoked(t *testing.T) {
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

// fill opens channels until the mailbox refuses one, and returns their number and the refusal.
func (h *host) fill(a chat.PhoneAddress, room string, from net.IP) (int, error) {
	origin, code, _ := strings.Cut(a.Anywhere, "/#")
	client := &http.Client{Transport: &http.Transport{DialContext: (&net.Dialer{LocalAddr: &net.TCPAddr{IP: from}}).DialContext}}
	for count := 0; ; count++ {
		if _, err := webtest.DialRoom(h.ctx, client, origin, code[:chat.PhoneCodeKey], room); err != nil {
			return count, err
		}
	}
}

func TestAFullRoomRefusesNewPagesAndDoesNotAffectAnotherRoomOfItsMember(t *testing.T) {
	if !testenv.Long() || runtime.GOOS != "linux" {
		t.Skip("it opens a thousand connections, from several loopback addresses")
	}
	// These channels send no hello, and the first must still be open when a slow machine has opened the last.
	h := newHost(t, func(n Node, cfg *Config) Node { cfg.helloWait = time.Hour; return n })
	_, link := h.usesMailbox()
	kitchen := h.opensThrough(link, must(h.CreateRoom(h.ctx, "Kitchen", chat.Lamport)).ID)
	early := phone{must(h.through(h.address.Anywhere, webtest.Person{Name: "Kim", Room: h.room.ID})), t}
	total := 1
	for i, limit := range []string{"address", "room"} {
		count, err := h.fill(h.address, h.room.ID, net.IPv4(127, 0, 0, byte(2+i)))
		if total += count; !strings.HasSuffix(err.Error(), "503 Service Unavailable: "+limit) {
			t.Fatalf("after %d channels: %v", total, err)
		}
	}
	if total != gateway.MaxRoomChannels {
		t.Errorf("the room has %d channels", total)
	}
	early.send("still here")
	other := phone{must(h.through(kitchen.Anywhere, webtest.Person{Name: "Lee", Room: kitchen.RoomID})), t}
	other.upload("recipe.txt", []byte("flour"))
}

func TestPageFloodingTunnelDoesNotStallOtherPages(t *testing.T) {
	h := newHost(t)
	h.usesMailbox()
	// A page that sends more calls than its rate limit allows leaves the rest of its request unread in the tunnel.
	var flood []any
	for range 8000 {
		flood = append(flood, object{"call": "search", "text": "nothing"})
	}
	var flooding sync.WaitGroup
	defer flooding.Wait()
	for i := range 8 {
		p := phone{must(h.through(h.address.Anywhere, webtest.Person{Name: fmt.Sprint("Flood ", i), Room: h.room.ID})), t}
		defer p.Close()
		flooding.Go(func() { _ = p.Say(flood...) }) // ends with the page
		h.ok(p.Next())
	}
	p := phone{must(h.through(h.address.Anywhere, webtest.Person{Name: "Kim", Room: h.room.ID})), t}
	p.upload("plan.txt", make([]byte, 400_000))
}

func TestPhoneOverPageLimitAtMailboxGetsBusyError(t *testing.T) {
	h := newHost(t)
	h.usesMailbox()
	kim := webtest.Person{Name: "Kim", Room: h.room.ID}
	for range maxPages {
		must(h.through(h.address.Anywhere, kim))
	}
	if _, err := h.through(h.address.Anywhere, kim); codeOf(err) != chat.CodeBusy || !strings.Contains(err.Error(), phrase.WebManyPages) {
		t.Errorf("one more page gets %v", err)
	}
}
