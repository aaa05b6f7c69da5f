package transports

import (
	"math"
	"net/netip"
	"time"

	"github.com/libp2p/go-libp2p"
	"github.com/libp2p/go-libp2p/core/network"
	rcmgr "github.com/libp2p/go-libp2p/p2p/host/resource-manager"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/proto"
	relayv2 "github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/relay"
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

// Resource budget of a node that serves many connections. The memory is only an accounting bound: each TCP
// stream counts with its whole receive window, which is allocated only while it holds data.
const (
	manyMemory = 16 << 30
	manyFiles  = 4096
)

// relayPeerMemory is libp2p's default quota, in bytes, for one peer's pending requests to the relay service.
const relayPeerMemory = 1 << 20

// Relay describes the load that a host's relay service has to carry.
type Relay struct {
	Circuits        int // in total
	CircuitsPerPeer int
	BufferBytes     int // per circuit and direction
}

// allow replaces libp2p's limits for the relay service, which count a request to renew a reservation against the
// same quota of streams as the circuits. Here only memory limits the circuits. The service reserves their buffers
// at a priority that cannot use the last fifth of the quota, so a full relay can still renew reservations.
func (r Relay) allow(limits *rcmgr.ScalingLimitConfig) {
	streams := func(n int, memory int64) rcmgr.BaseLimit {
		return rcmgr.BaseLimit{Streams: n, StreamsInbound: n, StreamsOutbound: n, Memory: memory}
	}
	var fixed rcmgr.BaseLimitIncrease
	total := streams(math.MaxInt32, int64(r.Circuits)*int64(2*r.BufferBytes)*256/int64(network.ReservationPriorityHigh))
	limits.AddServiceLimit(relayv2.ServiceName, total, fixed)
	limits.AddProtocolLimit(proto.ProtoIDv2Hop, total, fixed)
	limits.AddProtocolLimit(proto.ProtoIDv2Stop, total, fixed)
	limits.AddServicePeerLimit(relayv2.ServiceName, streams(2*r.CircuitsPerPeer, relayPeerMemory), fixed)
}

// NewResources returns the limits of a node's host. They scale with the computer's memory, unless many is set: then
// even a small server accepts about a thousand connections.
func NewResources(many bool, relay Relay) (network.ResourceManager, error) {
	limits := rcmgr.DefaultLimits
	libp2p.SetDefaultServiceLimits(&limits)
	relay.allow(&limits)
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
