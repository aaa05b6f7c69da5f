package transports

import (
	"net/netip"
	"time"

	"github.com/libp2p/go-libp2p"
	"github.com/libp2p/go-libp2p/core/network"
	rcmgr "github.com/libp2p/go-libp2p/p2p/host/resource-manager"
	"github.com/libp2p/go-libp2p/x/rate"
)

// libp2p's own limits allow 8 connections per address and one new one in 5 s, which shuts out an office
// behind one router.
const (
	connsPerAddress   = 256 // per IPv4 address or IPv6 /56
	connsPerLoopback  = 1024
	newConnsPerSecond = 20 // per IPv4 address or IPv6 /56
	newConnsAtOnce    = 256
)

// What libp2p is told that a node with many connections may use.
const (
	manyMemory = 16 << 30
	manyFiles  = 4096
)

// NewResources returns the limits of a node's host. They follow from the computer's memory, but with many, even a
// small one takes about a thousand connections.
func NewResources(many bool) (network.ResourceManager, error) {
	limits := rcmgr.DefaultLimits
	libp2p.SetDefaultServiceLimits(&limits)
	loopback4, loopback6 := netip.MustParsePrefix("127.0.0.0/8"), netip.MustParsePrefix("::1/128")
	some := rate.Limit{RPS: newConnsPerSecond, Burst: newConnsAtOnce}
	scaled := limits.AutoScale()
	if many {
		scaled = limits.Scale(manyMemory, manyFiles)
	}
	return rcmgr.NewResourceManager(rcmgr.NewFixedLimiter(scaled),
		rcmgr.WithMetricsDisabled(),
		rcmgr.WithNetworkPrefixLimit(
			[]rcmgr.NetworkPrefixLimit{{Network: loopback4, ConnCount: connsPerLoopback}},
			[]rcmgr.NetworkPrefixLimit{{Network: loopback6, ConnCount: connsPerLoopback}}),
		rcmgr.WithLimitPerSubnet(
			[]rcmgr.ConnLimitPerSubnet{{PrefixLength: 32, ConnCount: connsPerAddress}},
			[]rcmgr.ConnLimitPerSubnet{{PrefixLength: 56, ConnCount: connsPerAddress}}),
		rcmgr.WithConnRateLimiters(&rate.Limiter{
			NetworkPrefixLimits: []rate.PrefixLimit{{Prefix: loopback4}, {Prefix: loopback6}}, // no limit
			SubnetRateLimiter: rate.SubnetLimiter{
				IPv4SubnetLimits: []rate.SubnetLimit{{PrefixLength: 32, Limit: some}},
				IPv6SubnetLimits: []rate.SubnetLimit{{PrefixLength: 56, Limit: some}},
				GracePeriod:      time.Minute,
			},
		}))
}
