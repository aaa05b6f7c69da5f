package udpmux

import (
	"cmp"
	"errors"
	"net"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"

	"golang.org/x/net/ipv4"
)

// socket is a UDP socket that hides intercepted packets from its reader. It keeps the methods of net.UDPConn, without
// which quic-go would neither batch nor offload packets.
type socket struct {
	*net.UDPConn
	mux *Mux
	ip  *ipv4.PacketConn // its ReadBatch also works for IPv6

	// ttl is locked for writing while the socket has a lowered TTL. Only Linux can set the TTL of a single packet.
	ttl sync.RWMutex

	detours    atomic.Pointer[[]*detour] // newest first; each list is immutable
	detourMu   sync.Mutex                // serializes the changes of detours, and guards isClosed
	isClosed   bool
	forwarding sync.WaitGroup // one goroutine for each detour
}

func addrPort(addr net.Addr) netip.AddrPort {
	udp, _ := addr.(*net.UDPAddr) // nil yields the zero value
	mapped := udp.AddrPort()
	return netip.AddrPortFrom(mapped.Addr().Unmap(), mapped.Port())
}

// ReadBatch is how quic-go reads on Unix. Each message has a fixed buffer, so an intercepted packet stays in its
// place with a length of zero, which quic-go ignores.
func (s *socket) ReadBatch(messages []ipv4.Message, flags int) (int, error) {
	n, err := s.ip.ReadBatch(messages, flags)
	for i := range n {
		m := &messages[i]
		if peer := s.peerBehind(m.Addr); peer != nil {
			m.Addr = peer
			m.NN = 0 // the control messages describe the local hop, and QUIC would answer from its address
		}
		if s.mux.Intercept(m.Buffers[0][:m.N], addrPort(m.Addr)) {
			m.N = 0
		}
	}
	return n, err
}

// ReadFrom is how quic-go reads on Windows.
func (s *socket) ReadFrom(b []byte) (int, net.Addr, error) {
	for {
		n, from, err := s.UDPConn.ReadFrom(b)
		if peer := s.peerBehind(from); peer != nil {
			from = peer
		}
		if err != nil || !s.mux.Intercept(b[:n], addrPort(from)) {
			return n, from, err
		}
	}
}

// WriteTo sends a packet with the normal TTL.
func (s *socket) WriteTo(b []byte, to net.Addr) (int, error) {
	s.ttl.RLock()
	defer s.ttl.RUnlock()
	return s.connTo(to).WriteTo(b, to)
}

// WriteMsgUDP sends a packet with the normal TTL.
func (s *socket) WriteMsgUDP(b, oob []byte, to *net.UDPAddr) (n, oobn int, err error) {
	s.ttl.RLock()
	defer s.ttl.RUnlock()
	return s.connTo(to).WriteMsgUDP(b, oob, to)
}

func (s *socket) writeWithTTL(packet []byte, to netip.AddrPort, ttl int) error {
	s.ttl.Lock()
	defer s.ttl.Unlock()
	return writeWithTTL(s.UDPConn, s.ip, packet, to, ttl)
}

// writeWithTTL sends a packet from conn, whose options ip sets. A ttl of 0 selects the normal one.
func writeWithTTL(conn *net.UDPConn, ip *ipv4.PacketConn, packet []byte, to netip.AddrPort, ttl int) error {
	normal, err := ip.TTL()
	if err != nil {
		return err
	}
	if err := ip.SetTTL(cmp.Or(ttl, normal)); err != nil {
		return err
	}
	_, err = conn.WriteToUDPAddrPort(packet, to)
	return errors.Join(err, ip.SetTTL(normal))
}

// Close closes the socket and removes it from the Mux.
func (s *socket) Close() error {
	s.mux.mu.Lock()
	s.mux.sockets = slices.DeleteFunc(s.mux.sockets, func(other *socket) bool { return other == s })
	s.mux.mu.Unlock()
	s.closeDetours()
	return s.UDPConn.Close()
}
