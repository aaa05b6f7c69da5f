package p2p

import (
	"crypto/tls"
	"errors"
	"net"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/p2p/security/noise"
	manet "github.com/multiformats/go-multiaddr/net"
	quicgo "github.com/quic-go/quic-go"
)

func TestLANNeighbourIsDialledFromEphemeralPort(t *testing.T) {
	a, b := start(t, 1), start(t, 2, func(c *Config) { c.Listen = onTCP })
	a.Meet(b.Addrs())
	a.await(t, "up", b.Self())
	from, err := manet.ToNetAddr(a.session(b.Self()).Conn().LocalMultiaddr())
	if err != nil || from.(*net.TCPAddr).Port == a.own.Port() {
		t.Errorf("it is dialled from %v, and the node listens on %d: %v", from, a.own.Port(), err)
	}
}

func TestTCPAndQUICHandshakesTolerateClockSkew(t *testing.T) {
	a, b := pair(t, func(c *Config) { c.Listen = onTCP })
	if got := a.session(b.Self()).Conn().ConnState().Security; got != noise.ID {
		t.Errorf("TCP is secured by %s", got)
	}
	at, err := manet.ToNetAddr(start(t, 3, func(c *Config) { c.Listen = onQUIC }).host.Addrs()[0][:2])
	if err != nil {
		t.Fatal(err)
	}
	var from time.Time
	_, err = quicgo.DialAddr(t.Context(), at.String(), &tls.Config{NextProtos: []string{"libp2p"}, InsecureSkipVerify: true,
		VerifyConnection: func(s tls.ConnectionState) error {
			from = s.PeerCertificates[0].NotBefore
			return errors.New("seen")
		}}, nil)
	if from.IsZero() || time.Since(from) < 365*24*time.Hour {
		t.Errorf("the certificate of QUIC holds from %v: %v", from, err)
	}
}
