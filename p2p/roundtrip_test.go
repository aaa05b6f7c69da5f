package p2p

import (
	"fmt"
	"net"
	"testing"
	"time"

	manet "github.com/multiformats/go-multiaddr/net"

	"tertulia/election"
	"tertulia/internal/testing/testenv"
	"tertulia/ordering"
)

// slowProxy returns the full address of a proxy that adds rtt to the round trips to a node that listens on TCP.
func slowProxy(t *testing.T, to *node, rtt time.Duration) string {
	listener, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { listener.Close() })
	target := to.host.Addrs()[0]
	go func() {
		for {
			in, err := listener.Accept()
			if err != nil {
				return
			}
			out, err := manet.Dial(target)
			if err != nil {
				in.Close()
				return
			}
			go copyDelayed(in, out, rtt/2)
			go copyDelayed(out, in, rtt/2)
		}
	}()
	return fmt.Sprintf("/ip4/127.0.0.1/tcp/%d/p2p/%s", listener.Addr().(*net.TCPAddr).Port, to.host.ID())
}

func copyDelayed(to, from net.Conn, delay time.Duration) {
	type chunk struct {
		data []byte
		due  time.Time
	}
	inFlight := make(chan chunk, 1024)
	defer close(inFlight)
	go func() {
		defer to.Close()
		for c := range inFlight {
			time.Sleep(time.Until(c.due))
			_, _ = to.Write(c.data) // the other direction notices a closed connection
		}
	}()
	for {
		data := make([]byte, 4096)
		n, err := from.Read(data)
		if err != nil {
			return
		}
		inFlight <- chunk{data[:n], time.Now().Add(delay)}
	}
}

// rttScribe is a scribe that also implements RTTHandler.
type rttScribe struct{ *scribe }

func (s rttScribe) PeerRTTChanged(d ordering.DeviceKey) { s.calls <- said{"rtt", d, nil} }

func TestTimeoutsGrowWithRoundTripTimeOnSlowLink(t *testing.T) {
	testenv.Slow(t)
	const rtt = 2 * attemptShort
	a := start(t, 1, func(c *Config) { c.Handler = rttScribe{c.Handler.(*scribe)} })
	b := start(t, 2, func(c *Config) { c.Listen = onTCP })
	a.Remember(b.Self(), []string{slowProxy(t, b, rtt)})
	if err := a.connect(t.Context(), b.Self(), protocolPeer); err != nil {
		t.Fatal(err)
	}
	if err := a.connManager.open(t.Context(), b.Self(), attemptShort); err != nil {
		t.Fatal(err)
	}
	a.await(t, "rtt", b.Self())
	if got := a.TimeoutRTT(b.Self()); got < rtt {
		t.Errorf("timeouts follow a round trip of %v", got)
	}
	s := a.session(b.Self())
	s.mu.Lock()
	defer s.mu.Unlock()
	if got := s.detector.Timeout(); got < 3*rtt {
		t.Errorf("the peer is suspected after %v", got)
	}
}

func TestBothTransportsMeasureTheRoundTrip(t *testing.T) {
	for _, listen := range [][]string{onTCP, onQUIC} {
		a, b := start(t, 1), start(t, 2, func(c *Config) { c.Listen = listen })
		a.Meet(b.Addrs())
		a.await(t, "up", b.Self())
		conn := a.session(b.Self()).Conn()
		eventually(t, listen[0]+" is measured", func() bool { return transportRTT(conn) < election.MaxRTT })
	}
}

func TestRTTFilterIgnoresAnOutageAndFollowsALastingChange(t *testing.T) {
	var f rttFilter
	now := time.Unix(1e9, 0)
	f.add(now, time.Millisecond)
	now = now.Add(4 * time.Second)
	for late := 4 * time.Second; late > 0; late -= election.Interval {
		if got := f.add(now, late); got != time.Millisecond {
			t.Fatalf("after an outage: %v", got)
		}
	}
	f.add(now.Add(rttPeriod), time.Second)
	if got := f.add(now.Add(2*rttPeriod), time.Second); got != time.Second {
		t.Errorf("after two slow periods: %v", got)
	}
	if got := f.add(now.Add(2*rttPeriod), time.Millisecond); got != time.Millisecond {
		t.Errorf("after one fast sample: %v", got)
	}
}
