package memnet

import (
	"context"
	"errors"
	"io"
	"net"
	"net/netip"
	"os"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

const address = "127.0.0.1:80"

func connect(t *testing.T, from, to *Host) (client, server net.Conn) {
	l, err := to.Listen(address)
	if err != nil {
		t.Fatal(err)
	}
	client, err = from.DialContext(t.Context(), "tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	server, _ = l.Accept()
	return client, server
}

func TestLossDelaysDataAndKeepsItsOrder(t *testing.T) {
	const text = "abcdefghijklmnopqrstuvwxyz"
	for _, loss := range []float64{0, 0.5} {
		synctest.Test(t, func(t *testing.T) {
			n := New(Quality{RoundTrip: 2 * time.Second, Loss: loss}, 1)
			client, server := connect(t, n.NewHost(), n.NewHost())
			sent := time.Now()
			for _, letter := range []byte(text) {
				client.Write([]byte{letter})
			}
			client.Close()
			got, err := io.ReadAll(server)
			onTime := time.Since(sent) == time.Second
			if string(got) != text || err != nil || onTime != (loss == 0) {
				t.Errorf("with a loss of %g, read %q after %s: %v", loss, got, time.Since(sent), err)
			}
		})
	}
}

func TestAPartitionHoldsBackDataAndDials(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := New(Quality{}, 1)
		a := n.NewHost()
		client, server := connect(t, a, n.NewHost())
		n.Partition(a)
		client.Write([]byte("late"))
		client.Close()
		server.SetDeadline(time.Now().Add(time.Hour))
		if got, err := io.ReadAll(server); !errors.Is(err, os.ErrDeadlineExceeded) {
			t.Errorf("read %q: %v", got, err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		if _, err := a.DialContext(ctx, "tcp", address); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("dial: %v", err)
		}

		time.AfterFunc(time.Hour, n.Heal)
		server.SetDeadline(time.Time{})
		if got, err := io.ReadAll(server); string(got) != "late" {
			t.Errorf("after the partition, read %q: %v", got, err)
		}
	})
}

func TestAPortHasOneListenerUntilThatIsClosed(t *testing.T) {
	h := New(Quality{}, 1).NewHost()
	l, _ := h.Listen(address)
	if _, err := h.Listen(address); !errors.Is(err, syscall.EADDRINUSE) {
		t.Errorf("second listener: %v", err)
	}
	l.Close()
	if _, err := h.DialContext(t.Context(), "tcp", address); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Errorf("dial: %v", err)
	}
}

func TestAHomeIsReachedOnlyAtTheAddressThatServersSee(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := New(Quality{RoundTrip: time.Second}, 1)
		mirror := func(_ []byte, from, _ netip.AddrPort) []byte { return []byte(from.String()) }
		home, other := n.NewHome(80, mirror), n.NewHome(80, mirror)
		packets := make(chan string)
		home.OnPacket(func(packet []byte, _ netip.AddrPort) bool {
			packets <- string(packet)
			return true
		})
		home.Send([]byte("who am I?"), netip.MustParseAddrPort("198.18.0.1:9"))
		public := <-packets
		other.Send([]byte("hello"), netip.MustParseAddrPort(public))
		if got := <-packets; got != "hello" || other.Sent() != headerBytes+len(got) {
			t.Errorf("%q arrived, and %d bytes were counted", got, other.Sent())
		}
		home.Listen(address)
		if _, err := other.DialContext(t.Context(), "tcp", address); !errors.Is(err, syscall.ECONNREFUSED) {
			t.Errorf("the dial of a loopback address: %v", err)
		}
		if _, err := other.DialContext(t.Context(), "tcp", public); err != nil {
			t.Errorf("the dial of the public address: %v", err)
		}
	})
}
