//go:build e2e

package e2e

import (
	"net"
	"net/netip"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// These tests check the private internet itself with bare sockets, so that a result of the other tests
// can be attributed to the program.

const probePort = 4001

// udpProbe is a UDP socket in a home.
type udpProbe struct {
	*net.UDPConn
	t *testing.T
}

func (h *home) probe() udpProbe {
	p := udpProbe{t: h.t}
	must(h.t, inNamespace(h.computer, func() (err error) {
		p.UDPConn, err = net.ListenUDP("udp", &net.UDPAddr{Port: probePort})
		return err
	}))
	h.t.Cleanup(func() { p.Close() })
	return p
}

// reaches sends a packet to an address, and reports whether the other probe receives it. ttl applies to IPv4.
func (p udpProbe) reaches(other udpProbe, ip string, ttl int) bool {
	raw, err := p.SyscallConn()
	must(p.t, err)
	raw.Control(func(fd uintptr) { err = unix.SetsockoptInt(int(fd), unix.IPPROTO_IP, unix.IP_TTL, ttl) })
	must(p.t, err)
	_, err = p.WriteToUDPAddrPort([]byte{0}, netip.AddrPortFrom(netip.MustParseAddr(ip), probePort))
	must(p.t, err)
	other.SetReadDeadline(time.Now().Add(3 * time.Second))
	_, err = other.Read(make([]byte, 1))
	return err == nil
}

// punchableIP returns the computer's IPv6 address if it has one, or else the public IPv4 address.
func (h *home) punchableIP() string {
	if !h.kind.ipv6 {
		return h.publicIP
	}
	fields := strings.Fields(h.world.output(h.computer, "ip", "-6", "-brief", "address", "show", "scope", "global"))
	return netip.MustParsePrefix(fields[len(fields)-1]).Addr().String()
}

func TestHolePunchingSucceedsOnlyForExpectedHomeRouterKinds(t *testing.T) {
	t.Parallel()
	const fullTTL = 64
	world := newInternet(t)
	for _, c := range []struct {
		name     string
		kind     homeKind
		firstTTL int
		punched  bool
	}{
		{"plain", plainHome, fullTTL, true},
		{"careless, if the first packet arrives", carelessHome, 4, false},
		{"careless, if it expires at the second hop", carelessHome, 3, true},
		{"double, if it passes one router", doubleHome, 2, false},
		{"double, if it passes both", doubleHome, 3, true},
		{"random", randomHome, fullTTL, false},
		{"ipv6", ipv6Home, fullTTL, true},
		{"web", webHome, fullTTL, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			w := world.during(t)
			ana, ben := w.home("ana", c.kind), w.home("ben", c.kind)
			first, second := ana.probe(), ben.probe()
			if first.reaches(second, ben.punchableIP(), c.firstTTL) {
				t.Error("an unsolicited packet got in")
			}
			if punched := second.reaches(first, ana.punchableIP(), fullTTL); punched != c.punched {
				t.Errorf("punched: %t, want %t", punched, c.punched)
			}
		})
	}
}
