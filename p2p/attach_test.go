package p2p

import (
	"context"
	"io"
	"log/slog"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"
	relayclient "github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/client"

	"tertulia/internal/testing/testenv"
	"tertulia/p2p/wire"
)

func TestAttachRequiresCorrectSecret(t *testing.T) {
	a := start(t, 1)
	addrs := listeningAddrs(a)
	d, err := NewDialer(addrs, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	if c, reply, err := d.Dial(t.Context(), a.Self(), addrs, wire.AttachRequest{Secret: "wrong"}); c != nil || err != nil || reply.Refused != wire.RefusedLink {
		t.Errorf("with a wrong secret: %v, %+v, %v", c, reply, err)
	}
	c, _, err := d.Dial(t.Context(), a.Self(), addrs, wire.AttachRequest{Secret: "open"})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	got := make([]byte, 5)
	if _, err := c.Write([]byte("hello")); err != nil {
		t.Fatal(err)
	}
	if _, err := io.ReadFull(c, got); err != nil || string(got) != "hello" {
		t.Errorf("the node answers %q, %v", got, err)
	}
}

func TestIdleAttachStreamFromStrangerIsNotServed(t *testing.T) {
	testenv.Slow(t)
	a := start(t, 1)
	h, _ := stranger(t, 2, a)
	s := idle(t, h, a, protocolAttach)
	if err := s.SetReadDeadline(time.Now().Add(patience)); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Read(make([]byte, 1)); err == nil {
		t.Error("the node waits for ever")
	}
}

func TestClientAttachesThroughRelay(t *testing.T) {
	relay, home := start(t, 1, func(c *Config) { c.Bootstrap = true }), start(t, 2)
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	if _, err := relayclient.Reserve(ctx, home.host, peer.AddrInfo{ID: relay.host.ID(), Addrs: relay.host.Addrs()}); err != nil {
		t.Fatal(err)
	}
	way := []string{relay.Addrs()[0] + "/p2p-circuit"}
	d, err := NewDialer(way, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	c, _, err := d.Dial(ctx, home.Self(), way, wire.AttachRequest{Secret: "open"})
	if err != nil {
		t.Fatal(err)
	}
	c.Close()
}
