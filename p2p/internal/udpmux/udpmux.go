// Package udpmux lets other protocols use the UDP sockets of libp2p's QUIC transport. A router maps each socket to
// its own public port, so only packets from the QUIC socket can discover that port and open it for a peer.
package udpmux

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"reflect"
	"sync"

	"github.com/libp2p/go-libp2p"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/p2p/transport/quicreuse"
	"github.com/quic-go/quic-go"
	"go.uber.org/fx"
	"golang.org/x/net/ipv4"
)

var errNoSocket = errors.New("udpmux: no QUIC socket has this IP version")

// Mux has the QUIC sockets of one host.
type Mux struct {
	// Intercept is called with each incoming packet, and reports whether to hide the packet from QUIC. It must
	// neither block nor keep the packet.
	Intercept func(packet []byte, from netip.AddrPort) bool

	mu      sync.Mutex
	sockets []*socket // the open sockets, oldest first
}

// Option returns the option that makes a host open its QUIC sockets through m.
func (m *Mux) Option() libp2p.Option { return libp2p.QUICReuse(m.newConnManager) }

// minPacket is the smallest packet size that QUIC allows. Connections start with it, because quic-go's default of 1,280 bytes plus headers
// does not pass some VPNs. Path MTU discovery raises it.
const minPacket = 1200

// newConnManager replaces libp2p's constructor, so it must also apply the resource limits and arrange for closing.
func (m *Mux) newConnManager(
	resetKey quic.StatelessResetKey,
	tokenKey quic.TokenGeneratorKey,
	resources network.ResourceManager,
	lifecycle fx.Lifecycle,
) (*quicreuse.ConnManager, error) {
	admit := func(ctx context.Context, client *quic.ClientInfo) (context.Context, error) {
		remote, _ := quicreuse.ToQuicMultiaddr(client.RemoteAddr, quic.Version1) // the limits also accept nil
		scope, err := resources.OpenConnection(network.DirInbound, false, remote)
		if err != nil {
			return ctx, err
		}
		context.AfterFunc(ctx, scope.Done)
		return network.WithConnManagementScope(ctx, scope), nil
	}
	manager, err := quicreuse.NewConnManager(resetKey, tokenKey,
		quicreuse.OverrideListenUDP(m.listen),
		quicreuse.ConnContext(admit),
		quicreuse.VerifySourceAddress(resources.VerifySourceAddress),
	)
	if err != nil {
		return nil, err
	}
	manager.ClientConfig().InitialPacketSize = minPacket
	if listening := serverConfig(manager); listening != nil {
		listening.InitialPacketSize = minPacket
	}
	lifecycle.Append(fx.StopHook(manager.Close))
	return manager, nil
}

// serverConfig returns the configuration of a manager's listeners, for which libp2p has no option. It returns nil if libp2p no
// longer has that field, which a test notices.
func serverConfig(manager *quicreuse.ConnManager) *quic.Config {
	field := reflect.ValueOf(manager).Elem().FieldByName("serverConfig")
	if !field.IsValid() || field.Type() != reflect.TypeFor[*quic.Config]() {
		return nil
	}
	return (*quic.Config)(field.UnsafePointer())
}

func (m *Mux) listen(family string, addr *net.UDPAddr) (net.PacketConn, error) {
	conn, err := net.ListenUDP(family, addr)
	if err != nil {
		return nil, err
	}
	s := &socket{UDPConn: conn, mux: m, ip: ipv4.NewPacketConn(conn)}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.sockets = append(m.sockets, s)
	return s, nil
}

// socketFor returns the oldest socket that can send to ip, or nil. The listening sockets are the oldest.
func (m *Mux) socketFor(ip netip.Addr) *socket {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, s := range m.sockets {
		local := addrPort(s.LocalAddr()).Addr()
		hasRoute := !local.IsLoopback() || ip.IsLoopback()
		if hasRoute && local.Is4() == ip.Is4() {
			return s
		}
	}
	return nil
}

// Send sends a packet from the QUIC socket.
func (m *Mux) Send(packet []byte, to netip.AddrPort) error {
	s := m.socketFor(to.Addr())
	if s == nil {
		return errNoSocket
	}
	_, err := s.WriteTo(packet, net.UDPAddrFromAddrPort(to))
	return err
}

// SendWithTTL is like Send for an IPv4 packet that passes at most ttl-1 routers.
func (m *Mux) SendWithTTL(packet []byte, to netip.AddrPort, ttl int) error {
	s := m.socketFor(to.Addr())
	if s == nil {
		return errNoSocket
	}
	return s.writeWithTTL(packet, to, ttl)
}
