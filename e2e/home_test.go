//go:build e2e

package e2e

import (
	"flag"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"time"
)

var homeLog = flag.String("home-log", "", "print the logs of the nodes in homes, with this value of --log")

// searchPatience bounds a wait that includes failure detection or the backoff of a search.
const searchPatience = 2 * time.Minute

// home is a computer on an internet, with its routers and its node. A server is a home without routers.
type home struct {
	*member
	world    *internet
	kind     homeKind
	computer string   // its namespace
	routers  []string // their namespaces, from the inside out
	port     string   // the provider's interface that leads here
	publicIP string
	upnpd    *exec.Cmd
}

// home adds a home. Its node has the default settings for the network, and does not run yet.
func (w *internet) home(name string, kind homeKind) *home {
	w.t.Helper()
	h := w.computer(name)
	h.moveInto(kind)
	return h
}

// server adds a computer that has a public address and no firewall.
func (w *internet) server(name string) *home {
	w.t.Helper()
	h := w.computer(name)
	h.subscribe()
	return h
}

// computer adds a computer that is not connected yet.
func (w *internet) computer(name string) *home {
	w.t.Helper()
	h := &home{world: w, computer: w.namespace()}
	h.member = house{street: w.street, namespace: h.computer}.member(name)
	h.mdns = true
	h.within = append(h.within, "env")
	for _, variable := range []string{"http_proxy", "https_proxy", "no_proxy"} {
		h.within = append(h.within, "-u", variable, "-u", strings.ToUpper(variable))
	}
	return h
}

// setenv sets an environment variable for the next start of the node.
func (h *home) setenv(name, value string) { h.within = append(h.within, name+"="+value) }

// moveInto connects the computer to the internet through new routers.
func (h *home) moveInto(kind homeKind) {
	h.t.Helper()
	h.kind = kind
	h.addRouter("cable", fmt.Sprint("192.168.1.", 2+h.world.nextNumber()%250), routerIP)
	if kind.double {
		h.addRouter("wan", "100.64.0.2", "100.64.0.1")
	}
	h.subscribe()
	if kind.ipv6 {
		h.addIPv6()
	}
	h.startRouters()
}

// edge returns the outermost namespace, which has the public address.
func (h *home) edge() string {
	if len(h.routers) == 0 {
		return h.computer
	}
	return h.routers[len(h.routers)-1]
}

func (h *home) subscribe() {
	h.t.Helper()
	h.port = h.world.subscribe(h.edge())
	h.publicIP = h.world.assignIP(h.edge(), h.port)
}

// changeIP replaces the public IPv4 address, and restarts the routers.
func (h *home) changeIP() {
	h.t.Helper()
	h.world.withdrawIP(h.publicIP)
	h.world.configure(h.edge(), "address del "+h.publicIP+"/32 dev wan")
	h.publicIP = h.world.assignIP(h.edge(), h.port)
	h.restartRouters()
}

// up starts the node, and returns its ready line.
func (h *home) up(more ...string) line {
	h.t.Helper()
	if *homeLog == "" {
		return h.member.up(more...)
	}
	ready := h.member.up(append([]string{"--log", *homeLog}, more...)...)
	node, ip := h.process, h.publicIP
	h.t.Cleanup(func() {
		node.kill()
		h.t.Logf("the log of %s at %s:\n%s", h.name, ip, &node.stderr)
	})
	return ready
}

// upWithDHT starts the node with --internet. The seed varies, so that many homes do not overload one DHT node.
func (h *home) upWithDHT(more ...string) line {
	h.t.Helper()
	return h.upWithSeed(h.world.dht[h.world.nextNumber()%len(h.world.dht)], more...)
}

// upWithSeed starts the node with --internet, and with one seed in place of the built-in ones.
func (h *home) upWithSeed(ip string, more ...string) line {
	h.t.Helper()
	return h.up(append([]string{"--internet", "--internet-seed", ip + ":" + dhtPort}, more...)...)
}

// upAsWebMailbox starts a mailbox that serves HTTPS on port 443, and returns its link. The nodes of clients
// trust its certificate from their next start.
func (h *home) upAsWebMailbox(clients ...*home) string {
	h.t.Helper()
	cert, key, _ := certificate(h.t, h.publicIP)
	for _, client := range clients {
		client.setenv("SSL_CERT_FILE", cert)
	}
	url := "https://" + h.publicIP
	return h.up("--mailbox", "--web", ":443", "--web-url", url, "--web-cert", cert, "--web-key", key).Mailbox
}

// invite returns a new invite to the lobby.
func (h *home) invite() string {
	h.t.Helper()
	return strings.TrimSpace(h.command("invite", "lobby"))
}

// prints returns the stdout and stderr of a command, whatever its exit status. The command runs in the home.
func (h *home) prints(args ...string) string {
	cmd := h.inside(h.program(), append(args, "--data", h.dir)...)
	cmd.Env = cleanEnv()
	out, _ := cmd.CombinedOutput()
	return string(out)
}

// joined waits until a node that was started with an invite is in the room.
func (h *home) joined() {
	h.t.Helper()
	h.waitUntil("joined", func() bool { return h.count(isJoined) > 0 })
}

// awaitMapping waits until the node announces an address of its router.
func (h *home) awaitMapping() {
	h.t.Helper()
	isPublic := func(addr string) bool { return strings.HasPrefix(addr, "/ip4/"+h.publicIP+"/") }
	h.waitUntil("a port is mapped", func() bool { return slices.ContainsFunc(h.reach().Addrs, isPublic) })
}

// talksWith checks that a message in the lobby arrives in each direction.
func (h *home) talksWith(other *home, text string) {
	h.t.Helper()
	h.sendsTo(other, text)
	other.sendsTo(h, "also "+text)
}

func (h *home) sendsTo(other *home, text string) {
	h.t.Helper()
	from, to := h.attach(h.name, "--room", "lobby"), other.attach(other.name, "--room", "lobby")
	defer from.kill()
	defer to.kill()
	fmt.Fprintln(from.stdin, text)
	other.waitUntil(fmt.Sprintf("%q arrives", text), func() bool { return to.count(isText(text)) > 0 })
}

// waitUntil fails the test with the node's status unless check holds within searchPatience.
func (h *home) waitUntil(what string, check func() bool) {
	h.t.Helper()
	began := time.Now()
	if !holdsWithin(searchPatience, check) {
		h.t.Fatalf("%s: %s: not within %s\n%s", h.name, what, searchPatience, h.prints("status"))
	}
	h.t.Logf("%s: %s after %.1f s", h.name, what, time.Since(began).Seconds())
}

// holdsWithin reports whether check becomes true in time. It polls slowly, because many homes wait at once.
func holdsWithin(limit time.Duration, check func() bool) bool {
	deadline := time.Now().Add(limit)
	for !check() {
		if time.Now().After(deadline) {
			return false
		}
		time.Sleep(500 * time.Millisecond)
	}
	return true
}
