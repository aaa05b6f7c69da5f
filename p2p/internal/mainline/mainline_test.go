package mainline

import (
	"crypto/ed25519"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"net/netip"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"tertulia/internal/bencode"
	"tertulia/internal/testing/dhttest"
)

var home = netip.MustParseAddrPort("192.0.2.1:4001")

// testClient is a client whose replies a test can change.
type testClient struct {
	*Client
	mu     sync.Mutex
	tamper func(message, body bencode.Dict, from *netip.AddrPort)
	sent   []netip.AddrPort

	roundTrip func(to netip.AddrPort) time.Duration
}

func newTestClient(dht *dhttest.DHT, seeds ...string) *testClient {
	c := &testClient{roundTrip: func(netip.AddrPort) time.Duration { return 80 * time.Millisecond }}
	c.Client = New(Config{Seeds: seeds, Send: func(packet []byte, to netip.AddrPort) error {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.sent = append(c.sent, to)
		message := dht.Answer(packet, home, to)
		if message == nil {
			return nil
		}
		if c.tamper != nil {
			c.tamper(message, message["r"].(bencode.Dict), &to)
		}
		time.AfterFunc(c.roundTrip(to), func() { c.Receive(bencode.Encode(nil, message), to) })
		return nil
	}})
	return c
}

func write(t *testing.T, s *Slot, value string) {
	t.Helper()
	_, err := s.Read(t.Context())
	if err := errors.Join(err, s.Write(t.Context(), []byte(value))); err != nil {
		t.Fatal(err)
	}
}

func TestWrittenItemCanBeReadAndPolledByAnotherClient(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dht := dhttest.New(20_000)
		writer := newTestClient(dht, dhttest.Seed).Slot([32]byte{1})
		reader := newTestClient(dht, dhttest.Seed).Slot([32]byte{1})
		write(t, writer, "first")
		if item, err := reader.Read(t.Context()); string(item.Value) != "first" {
			t.Fatalf("read %q, %v", item.Value, err)
		}
		write(t, writer, "second")
		polled := ""
		for range 2 * maxHolders {
			item, _ := reader.Poll(t.Context())
			polled += string(item.Value)
		}
		if polled != "second" {
			t.Errorf("polled %q, want the new value once", polled)
		}
	})
}

func TestNodesOfAnotherClientReplaceADeadSeed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dht := dhttest.New(100)
		first, second := newTestClient(dht, dhttest.Seed), newTestClient(dht, "192.0.2.99:6881")
		write(t, first.Slot([32]byte{1}), "hello")
		slot := second.Slot([32]byte{1})
		if _, err := slot.Read(t.Context()); !errors.Is(err, ErrNoAnswer) {
			t.Fatalf("with a dead seed: %v", err)
		}
		second.AddNodes(first.Nodes(4))
		if item, err := slot.Read(t.Context()); string(item.Value) != "hello" {
			t.Errorf("read %q, %v", item.Value, err)
		}
	})
}

func TestForgedRepliesAreIgnored(t *testing.T) {
	for name, tamper := range map[string]func(message, body bencode.Dict, from *netip.AddrPort){
		"value":       func(_, body bencode.Dict, _ *netip.AddrPort) { body["v"] = "forged" },
		"sequence":    func(_, body bencode.Dict, _ *netip.AddrPort) { body["seq"] = int64(1 << 62) },
		"no sequence": func(_, body bencode.Dict, _ *netip.AddrPort) { delete(body, "seq") },
		"signature":   func(_, body bencode.Dict, _ *netip.AddrPort) { body["sig"] = "short" },
		"transaction": func(message, _ bencode.Dict, _ *netip.AddrPort) { message["t"] = "none" },
		"source":      func(_, _ bencode.Dict, from *netip.AddrPort) { *from = home },
	} {
		synctest.Test(t, func(t *testing.T) {
			dht := dhttest.New(100)
			write(t, newTestClient(dht, dhttest.Seed).Slot([32]byte{1}), "true")
			c := newTestClient(dht, dhttest.Seed)
			c.tamper = tamper
			if item, _ := c.Slot([32]byte{1}).Read(t.Context()); item.Value != nil {
				t.Errorf("%s: read %q", name, item.Value)
			}
		})
	}
}

func TestAReplayedOlderItemIsIgnored(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestClient(dhttest.New(100), dhttest.Seed)
		slot := c.Slot([32]byte{1})
		write(t, slot, "old")
		write(t, slot, "new")
		old := slot.holders[0].reply
		c.tamper = func(_, body bencode.Dict, _ *netip.AddrPort) {
			body["seq"], body["v"], body["sig"] = old.item.Seq, "old", old.signature
		}
		if item, _ := c.Slot([32]byte{1}).Read(t.Context()); string(item.Value) != "old" {
			t.Fatal("the replayed item is not valid")
		}
		read, _ := slot.Read(t.Context())
		polled, _ := slot.Poll(t.Context())
		if read.Value != nil || polled.Value != nil {
			t.Errorf("read %q and polled %q", read.Value, polled.Value)
		}
	})
}

func TestWriteFailsIfEveryNodeRefuses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestClient(dhttest.New(100), dhttest.Seed)
		slot := c.Slot([32]byte{1})
		slot.Read(t.Context())
		c.tamper = func(message, _ bencode.Dict, _ *netip.AddrPort) { message["y"] = "e" }
		if slot.Write(t.Context(), []byte("lost")) == nil {
			t.Error("the write succeeded")
		}
	})
}

func TestEndlessReferralsAreBoundedAndStayOutOfTheLocalNetwork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestClient(dhttest.New(1<<16), dhttest.Seed)
		c.AddNodes([]netip.AddrPort{netip.MustParseAddrPort("192.168.1.1:53")})
		c.tamper = func(_, body bencode.Dict, _ *netip.AddrPort) {
			nodes := ""
			for prefix := range strings.FieldsSeq("7f00 c0a8 a9fe e000 f800 f800 f800 f800 f800 f800 f800 f800") {
				packed := make([]byte, contactSize)
				rand.Read(packed)
				hex.Decode(packed[idSize:], []byte(prefix))
				nodes += string(packed)
			}
			body["nodes"] = nodes
			delete(body, "token")
		}
		c.Slot([32]byte{1}).Read(t.Context())
		if len(c.sent) != 1+maxQueries {
			t.Errorf("sent %d queries", len(c.sent))
		}
		for _, to := range c.sent {
			if !netip.MustParsePrefix(dhttest.Addresses).Contains(to.Addr()) {
				t.Errorf("sent a query to %s", to)
			}
		}
	})
}

func TestPacketRateToOneDHTNodeStaysBelowHalfOfBanThreshold(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newTestClient(dhttest.New(1), dhttest.Seed)
		slot := c.Slot([32]byte{1})
		for start := time.Now(); time.Since(start) < 10*time.Second; {
			slot.Poll(t.Context())
		}
		if len(c.sent) > 25 {
			t.Errorf("sent %d packets in 10 s", len(c.sent))
		}
	})
}

func TestItemIsReadFromANodeThatIsNoLongerAmongTheClosest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dht := dhttest.New(20_000)
		slot := newTestClient(dht, dhttest.Seed).Slot([32]byte{1})
		item := Item{Seq: 1, Value: []byte("found")}
		reader := newTestClient(dht, dhttest.Seed)
		var distant netip.AddrPort // the first node after the seed that answers
		reader.tamper = func(_, body bencode.Dict, from *netip.AddrPort) {
			if !distant.IsValid() && from.String() != dhttest.Seed {
				distant = *from
			}
			if *from == distant {
				body["k"], body["seq"], body["v"] = string(slot.public), item.Seq, string(item.Value)
				body["sig"] = string(ed25519.Sign(slot.key, item.signedBytes()))
			}
		}
		if got, err := reader.Slot([32]byte{1}).Read(t.Context()); string(got.Value) != "found" {
			t.Errorf("read %q, %v", got.Value, err)
		}
	})
}

func TestObservedNATMappingFollowsMajorityOfRecentReports(t *testing.T) {
	for _, c := range []struct {
		ports []uint16
		want  uint16 // 0 for random ports
	}{
		{[]uint16{1, 1, 1, 9}, 1},
		{[]uint16{1, 1, 1, 1, 1, 1, 2, 2, 2}, 2},
		{[]uint16{1, 1, 9, 2, 2}, 2},
		{[]uint16{1, 2, 3}, 0},
		{[]uint16{1, 2, 3, 2, 4}, 0},
		{[]uint16{1, 1, 1, 2, 3, 4, 5}, 0},
	} {
		var o observer
		for i, port := range c.ports {
			o.add(netip.AddrFrom4([4]byte{198, 18, 0, byte(i)}), netip.AddrPortFrom(home.Addr(), port))
		}
		if got := o.mapping(); got.Public.Port() != c.want || got.RandomPorts != (c.want == 0) {
			t.Errorf("%v: %+v", c.ports, got)
		}
	}
}

func TestOnlyANodeWithoutABEP42IDCanCrowdATarget(t *testing.T) {
	derived := contact{addr: netip.MustParseAddrPort("124.31.75.21:1")} // the first example of BEP 42
	derived.id = nodeID{0: 0x5f, 1: 0xbf, 2: 0xbf, 19: 1}
	target := derived.id
	if target.isCrowdedBy(derived) || !target.isCrowdedBy(contact{id: target, addr: home}) {
		t.Error("a chosen ID is not told from a derived one")
	}
}

func FuzzParseReply(f *testing.F) {
	f.Add([]byte("d2:ip6:abcdef1:rd2:id20:aaaaaaaaaaaaaaaaaaaa5:nodes26:bbbbbbbbbbbbbbbbbbbbabcdef3:seqi1e1:v1:xe1:t1:a1:y1:re"))
	f.Add([]byte("d1:eli203e5:wronge1:t1:a1:y1:ee"))
	f.Add([]byte("d1:r99999999999:e"))
	f.Add([]byte("d1:r-1:e"))
	f.Add([]byte("d1:r" + strings.Repeat("l", 1400)))
	f.Fuzz(func(t *testing.T, packet []byte) {
		r, err := parseReply(packet)
		if err != nil {
			return
		}
		if len(r.contacts) > maxContacts || len(r.token) > maxToken || len(r.item.Value) > MaxValue {
			t.Errorf("a reply exceeds the limits: %+v", r)
		}
		for _, c := range r.usableContacts(home) {
			if !IsPublic(c.addr.Addr()) {
				t.Errorf("%s would be queried", c.addr)
			}
		}
	})
}
