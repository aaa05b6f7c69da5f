// Package linklocal lets libp2p dial IPv6 link-local addresses, the only addresses on a network without a
// router.
//
// libp2p filters out such addresses before dialling, so the address book stores them in an encoded form: the
// zone, and the address without its fe80 prefix. That form is meaningless on other computers and is never
// sent to them.
package linklocal

import (
	"context"
	"errors"
	"net"
	"net/netip"

	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/transport"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
)

var prefix = [2]byte{0xfe, 0x80}

// Addr returns the encoded multiaddr for a TCP port at a link-local address with a zone. For other addresses,
// ok is false.
func Addr(ip netip.Addr, port int) (a ma.Multiaddr, ok bool) {
	b := ip.As16()
	isLinkLocal := ip.Is6() && [2]byte(b[:2]) == prefix
	if !isLinkLocal || ip.Zone() == "" || port == 0 {
		return nil, false
	}
	b[0], b[1] = 0, 0
	a, err := manet.FromNetAddr(&net.TCPAddr{IP: b[:], Zone: ip.Zone(), Port: port})
	return a, err == nil && Is(a)
}

// Is reports whether an address has the form that Addr returns.
func Is(a ma.Multiaddr) bool {
	if len(a) != 3 {
		return false
	}
	isZonedTCP := a[0].Code() == ma.P_IP6ZONE && a[1].Code() == ma.P_IP6 && a[2].Code() == ma.P_TCP
	return isZonedTCP && [2]byte(a[1].RawValue()) == [2]byte{}
}

// Decode returns the link-local address that a stands for. [Is] must be true for a.
func Decode(a ma.Multiaddr) ma.Multiaddr {
	ip := [16]byte(a[1].RawValue())
	copy(ip[:], prefix[:])
	whole := ma.StringCast("/ip6/" + netip.AddrFrom16(ip).String())
	return ma.Multiaddr{a[0], whole[0], a[2]}
}

// Transport dials the addresses that Addr returns. It implements transport.Transport.
type Transport struct {
	TCP transport.Transport // the underlying transport, which also does the listening
}

// Dial connects with the link-local address that a stands for.
func (t Transport) Dial(ctx context.Context, a ma.Multiaddr, id peer.ID) (transport.CapableConn, error) {
	return t.TCP.Dial(ctx, Decode(a), id)
}

// CanDial reports whether a is an encoded link-local address.
func (Transport) CanDial(a ma.Multiaddr) bool { return Is(a) }

// Listen fails: the TCP transport listens.
func (Transport) Listen(ma.Multiaddr) (transport.Listener, error) {
	return nil, errors.New("linklocal: this transport only dials")
}

// Protocols returns ip6zone, which the TCP transport does not claim.
func (Transport) Protocols() []int { return []int{ma.P_IP6ZONE} }

// Proxy is false: the connections are direct.
func (Transport) Proxy() bool { return false }
