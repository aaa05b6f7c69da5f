package p2p

import (
	"time"

	"github.com/libp2p/go-libp2p"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/p2p/muxer/yamux"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	"github.com/libp2p/go-libp2p/p2p/security/noise"
	libp2ptls "github.com/libp2p/go-libp2p/p2p/security/tls"
	quic "github.com/libp2p/go-libp2p/p2p/transport/quic"
	"github.com/libp2p/go-libp2p/p2p/transport/tcp"
)

// streamWindow is the number of bytes that a TCP stream may have sent and the peer
// has not read. If the sender does not pace them, heartbeats and signals wait behind them:
// 42 ms at 100 Mbit/s, where libp2p's own 16 MiB would take more than a second. A history
// is still fetched at 5 MB/s over a round trip of 100 ms.
const streamWindow = 512 << 10

// connections are the options for how hosts connect, those of nodes and of clients.
func connections() []libp2p.Option {
	return []libp2p.Option{
		libp2p.Transport(tcp.NewTCPTransport),
		libp2p.Transport(quic.NewTransport),
		libp2p.Security(libp2ptls.ID, libp2ptls.New),
		libp2p.Security(noise.ID, noise.New),
		libp2p.Muxer(yamux.ID, newYamux()),
		libp2p.SwarmOpts(swarm.WithDialRanker(rankDials)),
		libp2p.DisableMetrics(),
	}
}

// newYamux returns the multiplexer of TCP connections.
func newYamux() network.Multiplexer {
	t := *yamux.DefaultTransport
	t.MaxStreamWindowSize = streamWindow
	t.MeasureRTTInterval = 10 * time.Minute  // its pings would be two fifths of all packets of a calm link
	t.ConnectionWriteTimeout = 2 * writeWait // it may fire after half of that
	return &t
}
