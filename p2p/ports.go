package p2p

import (
	"context"

	"github.com/libp2p/go-libp2p/core/network"
	basichost "github.com/libp2p/go-libp2p/p2p/host/basic"

	"tertulia/p2p/internal/nat"
)

// mapPorts constructs the host's NAT port mapping manager.
func (b *base) mapPorts(network.Network) basichost.NATManager {
	b.ports = nat.NewPortMap(b.own.State, b.log)
	b.own.Mapping = b.ports.GetMapping
	return b.ports
}

// keepPortsMapped has the router forward this node's ports until Run ends.
func (n *Network) keepPortsMapped() {
	n.ports.Run(n.ctx, n.host.Network().ListenAddresses(), func() {
		n.log.Info("the forwarded ports changed", "addrs", n.own.Mapped())
		n.refreshAddrs()
		n.notifyCausesChanged()
	})
}

// AwaitPorts waits until Addrs includes the ports that the router forwards, if any. It waits only just after the start
// or a change of network: for under a second if no router answers, and for up to three if the router is slow.
func (b *base) AwaitPorts(ctx context.Context) {
	if b.ports != nil {
		b.ports.Await(ctx)
	}
}
