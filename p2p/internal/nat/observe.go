package nat

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/util"
	"github.com/libp2p/go-libp2p/p2p/protocol/identify"
	identifypb "github.com/libp2p/go-libp2p/p2p/protocol/identify/pb"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
	"github.com/multiformats/go-multistream"

	"tertulia/p2p/internal/netaddr"
)

const maxIdentifyReply = 8 << 10 // bytes

// ObserveAt learns this node's public QUIC address from a connected relay. Two nodes can punch only if both know
// their address for the same transport, and a relay reports only the address of the connection in use. ObserveAt
// does nothing if that connection is QUIC over IPv4 already, or if another call is running.
func (p *Puncher) ObserveAt(ctx context.Context, relay peer.ID) error {
	usesQUIC := slices.ContainsFunc(p.host.Network().ConnsToPeer(relay), func(c network.Conn) bool {
		return isPublicQUIC(c.RemoteMultiaddr())
	})
	if usesQUIC || !p.observing.CompareAndSwap(false, true) {
		return nil
	}
	defer p.observing.Store(false)
	ctx, cancel := context.WithTimeout(ctx, PunchWait)
	defer cancel()
	var failures error
	for _, a := range p.host.Peerstore().Addrs(relay) {
		if !isPublicQUIC(a) {
			continue
		}
		own, err := p.askObserved(ctx, relay, a)
		if err == nil {
			p.AddObserved(own)
			return nil
		}
		failures = errors.Join(failures, fmt.Errorf("nat: ask %s for the public address: %w", a, err))
	}
	return failures
}

func isPublicQUIC(a ma.Multiaddr) bool {
	return netaddr.IsQUIC(a) && netaddr.IP(a).Is4() && manet.IsPublicAddr(a)
}

// askObserved runs the identify protocol on a short-lived connection to one address of a peer, and returns the address
// that the peer observed. It bypasses the swarm, which never dials a peer that is connected already.
func (p *Puncher) askObserved(ctx context.Context, id peer.ID, at ma.Multiaddr) (ma.Multiaddr, error) {
	transport := p.host.Network().(*swarm.Swarm).TransportForDialing(at)
	if transport == nil {
		return nil, swarm.ErrNoTransport
	}
	conn, err := transport.Dial(ctx, at, id)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	stream, err := conn.OpenStream(ctx)
	if err != nil {
		return nil, err
	}
	if err := multistream.SelectProtoOrFail(identify.ID, stream); err != nil {
		return nil, err
	}
	replies := util.NewDelimitedReader(stream, maxIdentifyReply)
	defer replies.Close()
	var reply identifypb.Identify
	if err := replies.ReadMsg(&reply); err != nil {
		return nil, err
	}
	return ma.NewMultiaddrBytes(reply.GetObservedAddr())
}
