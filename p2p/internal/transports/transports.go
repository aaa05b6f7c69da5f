// Package transports says how hosts connect: over which transports, in which order, and within which limits. It knows none of
// the protocols that run over the connections.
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

// streamWindow is the number of bytes that a TCP stream may have sent and the peer
// has not read. If the sender does not pace them, heartbeats and signals wait behind them:
// 42 ms at 100 Mbit/s, where libp2p's own 16 MiB would take more than a second. A history
// is still fetched at 5 MB/s over a round trip of 100 ms.
const streamWindow = 512 << 10

// Options are the options for how hosts connect, those of nodes and of clients.
// A write fails if the peer takes nothing for writeWait.
func Options(writeWait time.Duration) []libp2p.Option {
	return []libp2p.Option{
		libp2p.Transport(newTCP),
		libp2p.Transport(quic.NewTransport, quic.WithTLSIdentityOption(libp2ptls.WithCertTemplate(timeless()))),
		libp2p.Security(noise.ID, noise.New), // first, because it asks no clock
		libp2p.Security(libp2ptls.ID, libp2ptls.New),
		// Dials to members that are off would make libp2p take UDP and IPv6 for broken, and dial nobody by them.
		libp2p.UDPBlackHoleSuccessCounter(nil),
		libp2p.IPv6BlackHoleSuccessCounter(nil),
		libp2p.Muxer(yamux.ID, newYamux(writeWait)),
		libp2p.SwarmOpts(swarm.WithDialRanker(RankDials)),
		libp2p.DisableMetrics(),
	}
}

// timeless returns the form of a certificate that holds by every clock. libp2p's own holds from an hour ago, so
// two computers whose clocks differ by more refuse each other.
func timeless() *x509.Certificate {
	return &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{SerialNumber: "1"},
		NotBefore: time.Unix(0, 0), NotAfter: time.Date(4096, 1, 1, 0, 0, 0, 0, time.UTC),
	}
}

// newYamux returns the multiplexer of TCP connections.
func newYamux(writeWait time.Duration) network.Multiplexer {
	t := *yamux.DefaultTransport
	t.MaxStreamWindowSize = streamWindow
	t.MeasureRTTInterval = 10 * time.Minute  // its pings would be two fifths of all packets of a calm link
	t.ConnectionWriteTimeout = 2 * writeWait // it may fire after half of that
	return &t
}
