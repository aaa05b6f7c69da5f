package udpmux

import (
	"context"
	"net"
	"net/netip"
	"testing"

	"github.com/libp2p/go-libp2p/p2p/transport/quicreuse"
	"github.com/quic-go/quic-go"
	"golang.org/x/net/ipv4"
)

func listen(t *testing.T) (*Mux, *socket) {
	m := &Mux{Intercept: func(packet []byte, _ netip.AddrPort) bool { return string(packet) == "ours" }}
	conn, err := m.listen("udp4", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	return m, conn.(*socket)
}

func TestInterceptedPacketsAreHiddenFromReadFromAndReadBatch(t *testing.T) {
	m, s := listen(t)
	for _, packet := range []string{"ours", "first", "ours", "second"} {
		m.Send([]byte(packet), addrPort(s.LocalAddr()))
	}
	buffer := make([]byte, 16)
	if n, _, err := s.ReadFrom(buffer); string(buffer[:n]) != "first" {
		t.Fatalf("ReadFrom returns %q, %v", buffer[:n], err)
	}
	for _, want := range []string{"", "second"} {
		batch := []ipv4.Message{{Buffers: [][]byte{buffer}}}
		if _, err := s.ReadBatch(batch, 0); string(buffer[:batch[0].N]) != want {
			t.Errorf("ReadBatch returns %q, %v", buffer[:batch[0].N], err)
		}
	}
}

func TestALowTTLAppliesToOnePacket(t *testing.T) {
	m, s := listen(t)
	s.ip.SetControlMessage(ipv4.FlagTTL, true)
	normal, _ := s.ip.TTL()
	m.SendWithTTL([]byte("low"), addrPort(s.LocalAddr()), 2)
	m.Send([]byte("normal"), addrPort(s.LocalAddr()))
	for _, want := range []int{2, normal} {
		if _, control, _, err := s.ip.ReadFrom(make([]byte, 16)); err != nil || control.TTL != want {
			t.Errorf("received %v, %v; want TTL %d", control, err, want)
		}
	}
}

func TestPortThatAPeerHitsCarriesThePacketsOfTheQUICSocket(t *testing.T) {
	m, s := listen(t)
	_, peer := listen(t)
	peerAddr := addrPort(peer.LocalAddr())
	opened := make(chan error)
	go func() { opened <- m.OpenPorts(t.Context(), []byte("open"), peerAddr, 3, []int{3}) }()
	buffer := make([]byte, 16)
	var hit net.Addr
	for range 3 {
		_, hit, _ = peer.ReadFrom(buffer)
	}
	peer.WriteTo([]byte("probe"), hit)
	if err := <-opened; err != nil {
		t.Fatal(err)
	}

	m.Send([]byte("out"), peerAddr)
	if n, from, err := peer.ReadFrom(buffer); string(buffer[:n]) != "out" || addrPort(from) != addrPort(hit) {
		t.Errorf("the peer reads %q from %s, %v", buffer[:n], from, err)
	}
	peer.WriteTo([]byte("first"), hit)
	if n, from, err := s.ReadFrom(buffer); string(buffer[:n]) != "first" || addrPort(from) != peerAddr {
		t.Errorf("ReadFrom gives %q from %s, %v", buffer[:n], from, err)
	}
	peer.WriteTo([]byte("second"), hit)
	batch := []ipv4.Message{{Buffers: [][]byte{buffer}}}
	if _, err := s.ReadBatch(batch, 0); string(buffer[:batch[0].N]) != "second" || addrPort(batch[0].Addr) != peerAddr {
		t.Errorf("ReadBatch gives %+v, %v", batch[0], err)
	}
	s.Close()
	if left := s.loadDetours(); len(left) > 0 {
		t.Errorf("%d detours outlive the socket", len(left))
	}
}

func TestAllOpenedPortsBeginWithTheLowTTL(t *testing.T) {
	m, _ := listen(t)
	_, peer := listen(t)
	if err := peer.ip.SetControlMessage(ipv4.FlagTTL, true); err != nil {
		t.Fatal(err)
	}
	const ports = 4
	go m.OpenPorts(t.Context(), []byte("open"), addrPort(peer.LocalAddr()), ports, []int{3, 6})
	for range ports {
		if _, control, _, err := peer.ip.ReadFrom(make([]byte, 16)); err != nil || control.TTL != 3 {
			t.Errorf("received %v, %v", control, err)
		}
	}
}

func TestOpenedPortsThatNobodyHitsAreGivenUp(t *testing.T) {
	m, s := listen(t)
	_, peer := listen(t)
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		peer.ReadFrom(make([]byte, 16))
		cancel()
	}()
	if err := m.OpenPorts(ctx, []byte("open"), addrPort(peer.LocalAddr()), 2, nil); err == nil || len(s.loadDetours()) > 0 {
		t.Errorf("error %v, detours %v", err, s.loadDetours())
	}
}

func TestTheConfigurationOfLibp2psListenersIsFound(t *testing.T) {
	manager, err := quicreuse.NewConnManager(quic.StatelessResetKey{}, quic.TokenGeneratorKey{})
	if err != nil {
		t.Fatal(err)
	}
	defer manager.Close()
	if config := serverConfig(manager); config == nil || config == manager.ClientConfig() {
		t.Errorf("the configuration is %p", config)
	}
}
