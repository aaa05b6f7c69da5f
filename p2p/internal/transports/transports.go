// Package transports configures libp2p's transports, dial order and resource limits. It is independent of the
// application protocols.
package transports

import (
	"crypto/x509"
	"crypto/x509/pkix"
	"math/big"
	"time"

	"github.com/libp2p/go-libp2p"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/p2p/muxer/yamux"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	"github.com/libp2p/go-libp2p/p2p/security/noise"
	libp2ptls "github.com/libp2p/go-libp2p/p2p/security/tls"
	quic "github.com/libp2p/go-libp2p/p2p/transport/quic"
)

// streamWindow is the maximum flow-control window of a stream over TCP, in bytes. Heartbeats and signals can
// queue behind a full window of unpaced data: 42 ms at 100 Mbit/s, compared with over a second for libp2p's
// default of 16 MiB. It still allows 5 MB/s at a round-trip time of 100 ms.
const streamWindow = 512 << 10

// Options returns the libp2p transport options shared by nodes and clients. A write fails if it is stalled
// for writeWait. sockets may be nil.
func Options(writeWait time.Duration, sockets Sockets) []libp2p.Option {
	return []libp2p.Option{
		tcpOption(sockets),
		libp2p.Transport(newWeb),
		libp2p.Transport(quic.NewTransport, quic.WithTLSIdentityOption(libp2ptls.WithCertTemplate(timeless()))),
		libp2p.Security(noise.ID, noise.New), // preferred, because it does not depend on the clock
		libp2p.Security(libp2ptls.ID, libp2ptls.New),
		// Disable black hole detection. Failed dials to offline members would make libp2p consider UDP and
		// IPv6 broken and stop using them.
		libp2p.UDPBlackHoleSuccessCounter(nil),
		libp2p.IPv6BlackHoleSuccessCounter(nil),
		libp2p.Muxer(yamux.ID, newYamux(writeWait)),
		libp2p.SwarmOpts(swarm.WithDialRanker(RankDials)),
		DialTimeouts,
		libp2p.DisableMetrics(),
	}
}

// timeless returns a certificate template that is valid at any plausible time. libp2p's default is valid from
// one hour ago, so computers whose clocks differ by more would reject each other.
func timeless() *x509.Certificate {
	return &x509.Certificate{
		SerialNumber: big.NewInt(1),
		Subject:      pkix.Name{SerialNumber: "1"},
		NotBefore:    time.Unix(0, 0),
		NotAfter:     time.Date(4096, 1, 1, 0, 0, 0, 0, time.UTC),
	}
}

// newYamux returns the multiplexer of TCP connections.
func newYamux(writeWait time.Duration) network.Multiplexer {
	t := *yamux.DefaultTransport
	t.MaxStreamWindowSize = streamWindow
	t.MaxMessageSize = noise.MaxPlaintextLength // a longer frame takes two Noise messages and two system calls
	t.MeasureRTTInterval = 10 * time.Minute     // default pings would be 40% of a quiet link's packets
	t.ConnectionWriteTimeout = 2 * writeWait    // the timeout may fire after half its value
	return &t
}
