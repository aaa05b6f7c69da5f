package transports

import (
	"testing"
	"time"

	ma "github.com/multiformats/go-multiaddr"
)

func TestTCPIsDialledFirstOnPrivateNetworks(t *testing.T) {
	q, tcp := ma.StringCast("/ip4/192.168.1.2/udp/1/quic-v1"), ma.StringCast("/ip4/192.168.1.2/tcp/1")
	for _, r := range RankDials([]ma.Multiaddr{q, tcp}) {
		if want := map[string]time.Duration{q.String(): quicHandicap, tcp.String(): 0}[r.Addr.String()]; r.Delay != want {
			t.Errorf("%s is dialled after %v, want %v", r.Addr, r.Delay, want)
		}
	}
}
