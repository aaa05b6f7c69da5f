package nat

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p"
	ma "github.com/multiformats/go-multiaddr"

	"tertulia/p2p/internal/transports"
)

func newPuncher(t *testing.T) *Puncher {
	t.Helper()
	listen := libp2p.ListenAddrStrings("/ip4/127.0.0.1/udp/0/quic-v1")
	h, err := libp2p.New(append(transports.Options(time.Minute, nil), listen)...)
	if err != nil {
		t.Fatal(err)
	}
	p, err := NewPuncher(h)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		h.Close()
		p.Close()
	})
	return p
}

func TestPunchWithoutPublicAddressFailsBeforeTimeout(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if err := newPuncher(t).Connect(ctx, newPuncher(t).host.ID()); err == nil || ctx.Err() != nil {
		t.Errorf("the attempt did not fail by itself: %v", err)
	}
}

func TestPublicQUICAddressIsGuessedFromObservedTCPAddress(t *testing.T) {
	observed := []ma.Multiaddr{
		ma.StringCast("/ip4/5.6.7.8/tcp/4001"),
		ma.StringCast("/ip4/1.2.3.4/tcp/4001"),
		ma.StringCast("/ip6/2a00::1/tcp/4001"),
	}
	got := guess(observed, portsOf([]ma.Multiaddr{listenQUIC}))
	if fmt.Sprint(got) != "[/ip4/1.2.3.4/udp/4001/quic-v1]" {
		t.Errorf("guessed %v", got)
	}
}

func TestWebSocketAddressIsNoCandidate(t *testing.T) {
	p := newPuncher(t)
	p.AddObserved(ma.StringCast("/ip4/1.2.3.4/tcp/50000/tls/ws"))
	if got := p.candidates(); len(got) > 0 {
		t.Errorf("candidates: %v", got)
	}
}

func TestRelayReportsTheAddressOfTheListeningSocket(t *testing.T) {
	p, relay := newPuncher(t), newPuncher(t).host
	got, err := p.askObserved(t.Context(), relay.ID(), relay.Addrs()[0])
	if err != nil || !slices.ContainsFunc(p.host.Addrs(), got.Equal) {
		t.Errorf("observed %v, error %v; listening on %v", got, err, p.host.Addrs())
	}
}
