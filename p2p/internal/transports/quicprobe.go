package transports

import (
	"context"
	"crypto/rand"
	"net"
	"time"

	"github.com/libp2p/go-libp2p/p2p/transport/quicreuse"
	ma "github.com/multiformats/go-multiaddr"
)

const (
	probeBytes  = 43   // the shortest packet that quic-go answers with a stateless reset
	shortHeader = 0x40 // the first byte of a packet of an established connection
)

// ListensForQUIC reports whether some program answers at a QUIC address within wait. It sends one small packet of an
// unknown connection, to which every node replies with a stateless reset (RFC 9000, section 10.3). An unanswered
// handshake would send 18 kB.
func ListensForQUIC(ctx context.Context, a ma.Multiaddr, wait time.Duration) bool {
	to, _, err := quicreuse.FromQuicMultiaddr(a)
	if err != nil {
		return false
	}
	conn, err := net.DialUDP("udp", nil, to)
	if err != nil {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	context.AfterFunc(ctx, func() { _ = conn.Close() }) // this also ends the read
	packet := make([]byte, probeBytes)
	rand.Read(packet)
	packet[0] = shortHeader
	if _, err := conn.Write(packet); err != nil {
		return false
	}
	_, err = conn.Read(packet)
	return err == nil
}
