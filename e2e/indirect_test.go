//go:build e2e

package e2e

import (
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
)

func TestHomesThatMeetAtARelayConnectDirectly(t *testing.T) {
	t.Parallel()
	for _, transport := range []string{"tcp", "udp"} {
		t.Run(transport, func(t *testing.T) {
			t.Parallel()
			w := newInternet(t)
			relay, ana, ben := w.server("relay"), w.home("ana", plainHome), w.home("ben", plainHome)
			relay.up("--relay")
			addrs, prefix := relay.reach().Addrs, "/ip4/"+relay.publicIP+"/"+transport
			i := slices.IndexFunc(addrs, func(addr string) bool { return strings.HasPrefix(addr, prefix) })
			if i < 0 {
				t.Fatalf("the relay has only the addresses %v", addrs)
			}
			ben.up("--join", ana.up("--bootstrap", "--use-relay", addrs[i]).Invite)
			ben.joined()
			ana.waitUntil("the connection is direct", func() bool {
				connected, relayed := ana.way(ben.name)
				return connected && !relayed
			})
			relay.kill()
			ana.talksWith(ben, "without the relay")
		})
	}
}

func TestTwoHotspotsTalkThroughAMemberThatBothCanReach(t *testing.T) {
	t.Parallel()
	for _, between := range []homeKind{upnpHome, plainHome} {
		t.Run(between.name, func(t *testing.T) {
			t.Parallel()
			_, ben := friendsAtHome(t, between, randomHome)
			cleo := ben.world.home("cleo", randomHome)
			cleo.upWithDHT("--join", ben.invite())
			cleo.joined()
			ben.talksWith(cleo, "through Ana")
			photo := randomFile(t, 300<<10)
			cleo.saves(cleo.name, "lobby", ben.shares(ben.name, "lobby", photo, "a photo"), photo)

			ben.command("rooms", "direct", cleo.name, "--username", ben.name)
			cleo.untilRoom(ben.name, "the request is here", func(r chat.Room) bool { return r.Waiting.Reason == chat.WaitRequest })
			cleo.command("rooms", "accept", ben.name)
			cleo.types(cleo.name, ben.name, "only for you")
			ben.has(cleo.name, "only for you")
		})
	}
}

func TestAHomeWithOnlyWebPortsJoinsThroughAMailbox(t *testing.T) {
	t.Parallel()
	w := newInternet(t)
	w.meetAtMailbox(w.home("ana", plainHome), w.home("ben", webHome), (*home).up)
}

func TestAHomeBehindAnHTTPProxyJoinsThroughAMailbox(t *testing.T) {
	t.Parallel()
	w := newInternet(t)
	closed := homeKind{nat: homeRouter, outgoing: `oifname != "wan"`}
	ben := w.home("ben", closed)
	ben.setenv("HTTPS_PROXY", ben.startProxy())
	w.meetAtMailbox(w.home("ana", plainHome), ben, (*home).up)
}

// meetAtMailbox checks that two nodes, which up starts, can talk in a room whose mailbox has a web address.
func (w *internet) meetAtMailbox(inviter, guest *home, up func(*home, ...string) line) {
	w.t.Helper()
	link := w.server("box").upAsWebMailbox(inviter, guest)
	up(inviter, "--bootstrap")
	inviter.uses(link, false)
	up(guest, "--join", inviter.invite())
	guest.joined()
	inviter.talksWith(guest, "hello")
}

// startProxy runs an HTTP proxy on the router, and returns its URL.
func (h *home) startProxy() string {
	const address = routerIP + ":3128"
	server := &http.Server{Handler: http.HandlerFunc(h.serveConnect)}
	go server.Serve(listenIn(h.t, h.edge(), address))
	h.t.Cleanup(func() { server.Close() })
	return "http://" + address
}

// serveConnect opens a tunnel from the router. Like most proxies, it allows only port 443.
func (h *home) serveConnect(w http.ResponseWriter, r *http.Request) {
	ip, toHTTPS := strings.CutSuffix(r.Host, ":443")
	if r.Method != http.MethodConnect || !toHTTPS || net.ParseIP(ip) == nil {
		http.Error(w, "only CONNECT IP:443 is allowed", http.StatusForbidden)
		return
	}
	var target net.Conn
	err := inNamespace(h.edge(), func() (err error) {
		target, err = new(net.Dialer).DialContext(r.Context(), "tcp", r.Host)
		return err
	})
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	defer target.Close()
	client, buffered, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return
	}
	defer client.Close()
	io.WriteString(client, "HTTP/1.1 200 OK\r\n\r\n")
	go io.Copy(client, target)
	io.Copy(target, buffered)
}

func TestKeeperAtAnOrdinaryHomeHoldsDirectMessagesOfPeopleWhoAreNeverOnlineTogether(t *testing.T) {
	t.Parallel()
	ana, ben := friendsAtHome(t, plainHome, plainHome)
	cleo := ana.world.home("cleo", randomHome)
	cleo.upWithDHT("--join", ana.invite())
	cleo.joined()
	cleo.talksWith(ben, "hello")
	if told := ana.command("rooms", "keep-going", "lobby", "on", "--settle"); !strings.Contains(told, "Other homes can reach it") {
		t.Errorf("the keeper reads:\n%s", told)
	}
	stopOvernight(cleo)

	ben.command("rooms", "direct", cleo.name, "--username", ben.name)
	chatting := ben.attach(ben.name, "--room", cleo.name)
	io.WriteString(chatting.stdin, "a surprise for Ana\n")
	ben.untilRoom(cleo.name, "the keeper has the message", func(r chat.Room) bool { return r.Last != nil && r.Last.Mailed })
	stopOvernight(ben, ana)
	ana.upWithDHT()
	cleo.upWithDHT()
	cleo.untilRoom(ben.name, "the request is here", func(r chat.Room) bool { return r.Waiting.Reason == chat.WaitRequest })
	cleo.command("rooms", "accept", ben.name)
	cleo.has(ben.name, "a surprise for Ana")
}
