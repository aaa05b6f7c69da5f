package udpmux

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"os"
	"slices"
	"sync"
	"time"

	"golang.org/x/net/ipv4"
)

// A router that randomises ports gives each socket its own public port, which nobody can predict. A peer can only hit one by
// chance, and the chance grows with the number of sockets. The socket that is hit then carries all packets between the QUIC socket and
// that peer, as a detour. QUIC keeps its single socket, and sees the peer's real address.

const (
	// reopenInterval is how often the sockets of OpenPorts send again, in case a packet was lost or expired before it reached the router.
	reopenInterval = 4 * time.Second
	// detourIdle ends a detour on which nothing arrives. QUIC sends keep-alives far more often.
	detourIdle = time.Minute
	maxPacket  = 1500 // bytes
)

// detour is an extra socket through which a QUIC socket exchanges packets with one peer.
type detour struct {
	conn *net.UDPConn
	peer netip.AddrPort
	// self is the source address of the packets that conn forwards to the QUIC socket.
	self netip.AddrPort
}

// OpenPorts repeatedly sends a packet to a peer from so many new sockets. The first repetitions have the given TTLs, and later ones the normal TTL.
// It waits until one of the sockets gets a packet from the peer, or ctx is done. After a nil result, the QUIC socket exchanges its
// packets with that peer through that socket.
func (m *Mux) OpenPorts(ctx context.Context, packet []byte, peer netip.AddrPort, ports int, ttls []int) error {
	s := m.socketFor(peer.Addr())
	if s == nil || !peer.Addr().Is4() {
		return errNoSocket
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	hits := make(chan *net.UDPConn, ports)
	var waits sync.WaitGroup
	for range ports {
		conn, err := net.ListenUDP("udp4", &net.UDPAddr{IP: s.LocalAddr().(*net.UDPAddr).IP})
		if err != nil {
			break // the system has no more sockets, and fewer still have a chance
		}
		waits.Go(func() {
			if awaitPeer(ctx, conn, packet, peer, ttls) != nil {
				conn.Close()
				return
			}
			hits <- conn
			cancel()
		})
	}
	waits.Wait()
	close(hits)
	winner, isHit := <-hits
	if !isHit {
		return errors.Join(errNotHit, ctx.Err())
	}
	for other := range hits {
		other.Close()
	}
	s.addDetour(winner, peer)
	return nil
}

var errNotHit = errors.New("udpmux: no packet of the peer has reached an opened port")

// awaitPeer keeps a path from conn to a peer open, until a packet of the peer arrives. It closes conn if ctx is done before that.
func awaitPeer(ctx context.Context, conn *net.UDPConn, packet []byte, peer netip.AddrPort, ttls []int) error {
	keepOpen := context.AfterFunc(ctx, func() { conn.Close() })
	defer keepOpen()
	received := make([]byte, maxPacket)
	for {
		ttl := 0 // the normal one
		if len(ttls) > 0 {
			ttl, ttls = ttls[0], ttls[1:]
		}
		if err := writeWithTTL(conn, ipv4.NewPacketConn(conn), packet, peer, ttl); err != nil {
			return err
		}
		if err := conn.SetReadDeadline(time.Now().Add(reopenInterval)); err != nil {
			return err
		}
		if _, err := readFrom(conn, received, peer); err != nil {
			continue // the next write fails if conn is closed
		}
		if !keepOpen() {
			return ctx.Err()
		}
		return nil
	}
}

// readFrom reads the next packet of a peer. It fails only if conn is closed or its deadline has passed. Windows also reports ICMP
// messages as errors, such as those about the packets whose TTL has expired.
func readFrom(conn *net.UDPConn, packet []byte, peer netip.AddrPort) (int, error) {
	for {
		n, from, err := conn.ReadFromUDPAddrPort(packet)
		if errors.Is(err, net.ErrClosed) || errors.Is(err, os.ErrDeadlineExceeded) {
			return 0, err
		}
		if err == nil && from == peer {
			return n, nil
		}
	}
}

// addDetour makes conn carry the packets between s and a peer, in place of an earlier detour. It takes ownership of conn.
func (s *socket) addDetour(conn *net.UDPConn, peer netip.AddrPort) {
	quic := addrPort(s.LocalAddr())
	if quic.Addr().IsUnspecified() {
		quic = netip.AddrPortFrom(netip.AddrFrom4([4]byte{127, 0, 0, 1}), quic.Port())
	}
	d := &detour{conn: conn, peer: peer, self: netip.AddrPortFrom(quic.Addr(), addrPort(conn.LocalAddr()).Port())}
	s.detourMu.Lock()
	defer s.detourMu.Unlock()
	if s.isClosed {
		conn.Close()
		return
	}
	if old := s.findDetour(func(old *detour) bool { return old.peer == peer }); old != nil {
		old.conn.Close()
	}
	s.storeDetours(append([]*detour{d}, s.loadDetours()...))
	s.forwarding.Go(func() {
		d.forwardTo(quic)
		conn.Close()
		s.detourMu.Lock()
		defer s.detourMu.Unlock()
		s.storeDetours(slices.DeleteFunc(slices.Clone(s.loadDetours()), func(other *detour) bool { return other == d }))
	})
}

// forwardTo passes the peer's packets on to the QUIC socket, until the detour is closed or idle.
func (d *detour) forwardTo(quic netip.AddrPort) {
	packet := make([]byte, maxPacket)
	for d.conn.SetReadDeadline(time.Now().Add(detourIdle)) == nil {
		n, err := readFrom(d.conn, packet, d.peer)
		if err != nil {
			return
		}
		_, _ = d.conn.WriteToUDPAddrPort(packet[:n], quic) // an error is like a loss on the way
	}
}

func (s *socket) loadDetours() []*detour {
	if list := s.detours.Load(); list != nil {
		return *list
	}
	return nil
}

func (s *socket) storeDetours(list []*detour) { s.detours.Store(&list) }

// findDetour returns the newest matching detour, or nil.
func (s *socket) findDetour(matches func(*detour) bool) *detour {
	for _, d := range s.loadDetours() {
		if matches(d) {
			return d
		}
	}
	return nil
}

// connTo returns the socket from which packets to an address must leave.
func (s *socket) connTo(to net.Addr) *net.UDPConn {
	if d := s.findDetour(func(d *detour) bool { return d.peer == addrPort(to) }); d != nil {
		return d.conn
	}
	return s.UDPConn
}

// peerBehind returns the real source of a packet that a detour has forwarded from the given address, or nil for any other packet.
func (s *socket) peerBehind(from net.Addr) *net.UDPAddr {
	if d := s.findDetour(func(d *detour) bool { return d.self == addrPort(from) }); d != nil {
		return net.UDPAddrFromAddrPort(d.peer)
	}
	return nil
}

// closeDetours ends all detours, and refuses new ones.
func (s *socket) closeDetours() {
	s.detourMu.Lock()
	s.isClosed = true
	for _, d := range s.loadDetours() {
		d.conn.Close()
	}
	s.detourMu.Unlock()
	s.forwarding.Wait()
}
