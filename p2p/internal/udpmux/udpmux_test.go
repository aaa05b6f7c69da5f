package udpmux

import (
	"net"
	"net/netip"
	"testing"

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
