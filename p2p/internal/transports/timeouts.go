package transports

import (
	"github.com/libp2p/go-libp2p"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	relayclient "github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/client"

	"tertulia/election"
)

// MaxRoundTrip is the longest round-trip time at which connections must still be established.
const MaxRoundTrip = election.MaxRTT

// Timeouts of a dial to one address. The round-trip time is unknown before a dial, so they allow for the longest.
// They do not delay the failure of a dead address: TCP and QUIC give up after 5 s without any answer.
//
// libp2p's timeouts for the accepting side are long enough. It allows 15 s for a handshake of up to three round
// trips, and 5 s for the one round trip of identify.
const (
	// webHandshakeTimeout covers TCP, a proxy, TLS and the WebSocket upgrade.
	webHandshakeTimeout = 6 * MaxRoundTrip
	// relayDialTimeout covers connecting to a relay and identifying it, which takes up to seven round trips.
	relayDialTimeout = 8 * MaxRoundTrip
	// dialTimeout also covers the circuit and the handshake inside it. It applies to private addresses too,
	// because they may belong to a VPN.
	dialTimeout = relayDialTimeout + 6*MaxRoundTrip
)

// DialTimeouts is the libp2p option that sets these timeouts. It must follow any libp2p.SwarmOpts, which discards the
// swarm's earlier options.
func DialTimeouts(cfg *libp2p.Config) error {
	cfg.SwarmOpts = append(cfg.SwarmOpts, swarm.WithDialTimeout(dialTimeout), swarm.WithDialTimeoutLocal(dialTimeout))
	return nil
}

func init() {
	relayclient.DialRelayTimeout = relayDialTimeout // libp2p has no option for it
}
