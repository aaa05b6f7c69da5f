package memnet

import (
	"bytes"
	"net/netip"
	"slices"
	"time"
)

// Home is a host with loopback addresses of its own, behind a router that forwards every port. Other hosts reach it
// only at its public address, which no earlier home of the network has had. It has one UDP socket.
type Home struct {
	*Host
	udpPort uint16
	servers Servers
	receive func(packet []byte, from netip.AddrPort) bool
}

// Servers returns the reply of a UDP server on the internet to a packet, or nil.
type Servers func(packet []byte, from, to netip.AddrPort) []byte

// NewHome adds a home to the network. Its packets go to the servers, unless they are addressed to another home.
func (n *Network) NewHome(udpPort uint16, servers Servers) *Home {
	n.mu.Lock()
	defer n.mu.Unlock()
	number := len(n.homes) + 1
	public := netip.AddrFrom4([4]byte{198, 19, byte(number >> 8), byte(number)}) // reserved for tests by RFC 2544
	h := &Home{Host: &Host{network: n, public: public}, udpPort: udpPort, servers: servers}
	n.homes = append(n.homes, h)
	return h
}

// OnPacket sets the function that is called with each incoming UDP packet. Its result is ignored.
func (h *Home) OnPacket(receive func(packet []byte, from netip.AddrPort) bool) {
	h.network.mu.Lock()
	defer h.network.mu.Unlock()
	h.receive = receive
}

// Send sends a UDP packet. A host on the isolated side of a partition does not reach the servers.
func (h *Home) Send(packet []byte, to netip.AddrPort) error {
	n := h.network
	n.mu.Lock()
	defer n.mu.Unlock()
	h.sent += headerBytes + len(packet)
	if h.muted || n.random.Float64() < n.quality.Loss {
		return nil
	}
	i := slices.IndexFunc(n.homes, func(other *Home) bool { return other.udpAddr() == to })
	switch {
	case i >= 0 && !n.separates(h.Host, n.homes[i].Host):
		n.homes[i].deliver(bytes.Clone(packet), h.udpAddr(), n.quality.RoundTrip/2)
	case i < 0 && !n.isolated[h.Host]:
		h.deliver(h.servers(packet, h.udpAddr(), to), to, n.quality.RoundTrip)
	}
	return nil
}

// SendWithTTL drops the packet, which expires on its way. Such a packet only opens the sender's router.
func (*Home) SendWithTTL([]byte, netip.AddrPort, int) error { return nil }

func (h *Home) udpAddr() netip.AddrPort { return netip.AddrPortFrom(h.public, h.udpPort) }

// deliver passes a packet, unless it is nil, to the home after a delay. The caller must hold Network.mu.
func (h *Home) deliver(packet []byte, from netip.AddrPort, delay time.Duration) {
	if receive := h.receive; receive != nil && packet != nil {
		time.AfterFunc(delay, func() { receive(packet, from) })
	}
}
