package discovery

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	dht "github.com/libp2p/go-libp2p-kad-dht"
	coredisc "github.com/libp2p/go-libp2p/core/discovery"
	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/p2p/discovery/routing"
	manet "github.com/multiformats/go-multiaddr/net"

	"tertulia/ordering"
)

// dhtPrefix keeps our DHT apart from the public one.
const dhtPrefix = "/tertulia"

// MemberTag marks members in the host's connection manager, which protects their connections from trimming.
const MemberTag = "member"

// maxFound is the number of devices that Find returns at most.
const maxFound = 32

// Rendezvous is a DHT in which the members of a room find one another. Only somebody who
// knows the room's id can ask for it.
type Rendezvous struct{ *dht.IpfsDHT }

// NewRendezvous returns a DHT on the host. It serves others if server is set or the host
// turns out to be reachable.
func NewRendezvous(h host.Host, server bool, bootstraps []peer.AddrInfo) (Rendezvous, error) {
	mode := dht.ModeAutoServer
	if server {
		mode = dht.ModeServer
	}
	// Queries do not dial nodes with only private addresses, because that would connect all nodes of a LAN to
	// each other. An address at a public relay counts as public, so that nodes that met there can continue if
	// the relay fails. Queries do not dial members either, because absent members are redialled within a budget.
	mayAsk := func(_ any, p peer.AddrInfo) bool {
		if h.Network().Connectedness(p.ID) == network.Connected {
			return true
		}
		return !h.ConnManager().IsProtected(p.ID, MemberTag) && slices.ContainsFunc(p.Addrs, manet.IsPublicAddr)
	}
	d, err := dht.New(h,
		dht.QueryFilter(mayAsk),
		dht.Mode(mode),
		dht.ProtocolPrefix(dhtPrefix),
		dht.BootstrapPeers(bootstraps...),
	)
	if err != nil {
		return Rendezvous{}, fmt.Errorf("discovery: make the dht: %w", err)
	}
	return Rendezvous{d}, nil
}

// Provide tells the DHT that this host is in a room.
func (r Rendezvous) Provide(ctx context.Context, room ordering.RoomID) error {
	if _, err := routing.NewRoutingDiscovery(r.IpfsDHT).Advertise(ctx, rendezvousKey(room)); err != nil {
		return fmt.Errorf("discovery: provide: %w", err)
	}
	return nil
}

// Find returns hosts that advertise a room. It returns when the search completes or ctx is done.
func (r Rendezvous) Find(ctx context.Context, room ordering.RoomID) ([]peer.AddrInfo, error) {
	found, err := routing.NewRoutingDiscovery(r.IpfsDHT).FindPeers(ctx, rendezvousKey(room), coredisc.Limit(maxFound))
	if err != nil {
		return nil, fmt.Errorf("discovery: find: %w", err)
	}
	var infos []peer.AddrInfo
	for i := range found {
		infos = append(infos, i)
	}
	return infos, nil
}

// rendezvousKey returns a room's DHT key. It is a hash, so that it does not reveal the room ID.
func rendezvousKey(room ordering.RoomID) string {
	h := sha256.Sum256(append([]byte("tertulia rendezvous"), room[:]...))
	return hex.EncodeToString(h[:])
}
