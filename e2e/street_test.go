//go:build e2e

package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"testing"

	"tertulia/internal/testing/testenv"
)

// street is a network of houses, each a network namespace of its own. Some have a cable
// between them; the others meet in the town, a network whose addresses are reserved, are
// never routed, and count as public.
type street struct {
	t      *testing.T
	houses int
	town   string // the namespace of the town's switch; "" until somebody moves there
}

// house is a place on a street where members run.
type house struct {
	*street
	namespace string
	listen    string // the multiaddr that its member listens on; "": the member chooses
}

// A router translates the addresses of the house behind it, and lets nobody in that the
// house did not speak to first.
type router string

const (
	// Most home routers keep the port of a sender, whomever it speaks to.
	homeRouter router = "masquerade"
	// Some, and many phone networks, take another port for each whom it speaks to, so that
	// nobody can tell the next one.
	strictRouter router = "masquerade random,fully-random"
)

func newStreet(t *testing.T) *street {
	t.Helper()
	if _, err := exec.LookPath("ip"); err != nil || os.Getuid() != 0 {
		testenv.Lacks(t, "a network of its own needs root and ip, which .ci/packages test installs")
	}
	return &street{t: t}
}

var namespaces atomic.Int32 // made so far, on all streets

// namespace makes a new one, with a loopback interface.
func (s *street) namespace() string {
	s.t.Helper()
	s.houses++
	name := fmt.Sprintf("tertulia-%d-%d", os.Getpid(), namespaces.Add(1))
	if out, err := exec.Command("ip", "netns", "add", name).CombinedOutput(); err != nil {
		testenv.Lacks(s.t, "this machine gives no network of its own: %s", out)
	}
	s.t.Cleanup(func() { exec.Command("ip", "netns", "del", name).Run() })
	s.ip("-n", name, "link", "set", "lo", "up")
	return name
}

func (s *street) ip(args ...string) {
	s.t.Helper()
	if out, err := exec.Command("ip", args...).CombinedOutput(); err != nil {
		s.t.Fatalf("ip %v: %v: %s", args, err, out)
	}
}

// cable connects two namespaces.
func (s *street) cable(a, plugA, b, plugB string) {
	s.t.Helper()
	s.ip("-n", a, "link", "add", plugA, "type", "veth", "peer", "name", plugB, "netns", b)
	s.ip("-n", a, "link", "set", plugA, "up")
	s.ip("-n", b, "link", "set", plugB, "up")
}

// neighbours are two houses with a cable between them.
func (s *street) neighbours() (a, b house) {
	s.t.Helper()
	a = house{s, s.namespace(), "/ip4/10.76.0.1/tcp/4001"}
	b = house{s, s.namespace(), "/ip4/10.76.0.2/tcp/4001"}
	s.cable(a.namespace, "cable", b.namespace, "cable")
	s.ip("-n", a.namespace, "address", "add", "10.76.0.1/24", "dev", "cable")
	s.ip("-n", b.namespace, "address", "add", "10.76.0.2/24", "dev", "cable")
	return a, b
}

// open is a house in the town that everybody reaches.
func (s *street) open() house {
	s.t.Helper()
	name := s.namespace()
	s.moveToTown(name)
	return house{s, name, ""}
}

// behind is a house in the town behind a router.
func (s *street) behind(r router) house {
	s.t.Helper()
	return s.route(s.namespace(), r)
}

// route connects a namespace with the town through a router of its own.
func (s *street) route(home string, r router) house {
	s.t.Helper()
	door := s.namespace()
	s.moveToTown(door)
	s.cable(door, "home", home, "cable")
	net := fmt.Sprintf("10.77.%d.", s.houses)
	s.ip("-n", door, "address", "add", net+"1/24", "dev", "home")
	s.ip("-n", home, "address", "add", net+"2/24", "dev", "cable")
	s.ip("-n", home, "route", "add", "default", "via", net+"1")
	rules := exec.Command("ip", "netns", "exec", door, "sh", "-c", "echo 1 >/proc/sys/net/ipv4/ip_forward && nft -f -")
	rules.Stdin = strings.NewReader(`table ip router {
	chain translate { type nat hook postrouting priority srcnat; oifname "town" ` + string(r) + `; }
	chain enter { type filter hook input priority filter; iifname "town" ct state new drop; }
	chain pass { type filter hook forward priority filter; iifname "town" ct state new drop; }
}`)
	if out, err := rules.CombinedOutput(); err != nil {
		testenv.Lacks(s.t, "this machine makes no router; .ci/packages test installs nft: %s", out)
	}
	return house{s, home, ""}
}

// moveToTown gives a namespace an address in the town.
func (s *street) moveToTown(name string) {
	s.t.Helper()
	if s.town == "" {
		s.town = s.newCentre()
	}
	s.join(s.town, name, "town", fmt.Sprintf("192.0.0.%d/25", 128+s.houses))
}

// newCentre is a namespace with a switch, to which others are joined.
func (s *street) newCentre() string {
	s.t.Helper()
	name := s.namespace()
	s.ip("-n", name, "link", "add", "switch", "up", "type", "bridge")
	return name
}

// join connects a namespace with the switch of a centre, and gives its end of the cable an address. It returns the
// switch's port.
func (s *street) join(centre, name, plug, address string) (port string) {
	s.t.Helper()
	port = fmt.Sprintf("port%d", s.houses)
	s.cable(name, plug, centre, port)
	s.ip("-n", centre, "link", "set", port, "master", "switch")
	s.ip("-n", name, "address", "add", address, "dev", plug)
	return port
}

// member is a new node in the house.
func (h house) member(name string) *member {
	m := newMember(h.t, name)
	m.addr = h.listen
	m.within = []string{"ip", "netns", "exec", h.namespace}
	return m
}
