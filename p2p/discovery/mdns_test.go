package discovery

import (
	"fmt"
	"net/netip"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/miekg/dns"

	"tertulia/p2p/internal/linklocal"
)

var (
	sender = netip.MustParseAddr("192.0.2.1")
	self   = nodeID(255)
)

func nodeID(n int) peer.ID { return peer.ID([]byte{0, 1, byte(n)}) }

// answer is the packet of a node that has drawn a name.
func answer(t *testing.T, node int, name string, ttl uint32, more ...string) []byte {
	t.Helper()
	packet, err := (&dns.Msg{Extra: []dns.RR{&dns.TXT{
		Hdr: dns.RR_Header{Name: name, Rrtype: dns.TypeTXT, Class: dns.ClassINET, Ttl: ttl},
		Txt: append(more, "dnsaddr=/ip4/192.0.2.1/tcp/4/p2p/"+nodeID(node).String(), "dnsaddr=/ip6/::1/tcp/6/p2p/"+nodeID(node).String()),
	}}}).Pack()
	if err != nil {
		t.Fatal(err)
	}
	return packet
}

func TestAnsweringNodeIsReportedAtMostOncePerMinute(t *testing.T) {
	found, now := 0, time.Now()
	b := newBrowser(self, func(Neighbour) { found++ })
	ours := answer(t, 1, "a."+mdnsName, 1)
	for _, packet := range [][]byte{nil, ours[:20], answer(t, 2, "a._printer._udp.local.", 1), answer(t, 3, "gone."+mdnsName, 0), ours, ours} {
		b.handle(now, sender, packet)
	}
	if b.handle(now.Add(tellAgain), sender, ours); found != 2 {
		t.Errorf("%d reports, want 2", found)
	}
}

func TestNodeChangingNetworkIsReportedAgainButCountedOnce(t *testing.T) {
	arrived, now := 0, time.Now()
	b := newBrowser(self, func(n Neighbour) {
		if n.Arrived {
			arrived++
		}
	})
	b.question(now)
	for i := range 2 * crowd {
		b.handle(now, sender, answer(t, 1, fmt.Sprint(i/2, ".", mdnsName), 1))
	}
	if _, unicast := b.question(now); arrived != crowd || unicast {
		t.Errorf("it arrived %d times, want %d; a crowd: %t", arrived, crowd, unicast)
	}
}

func TestANodeIsReachedAtTheLinkLocalAddressThatItWasHeardFrom(t *testing.T) {
	var last Neighbour
	b := newBrowser(self, func(n Neighbour) { last = n })
	for _, from := range []string{"192.0.2.1", "fe80::7%eth0"} {
		b.handle(time.Now(), netip.MustParseAddr(from), answer(t, 1, "a."+mdnsName, 1))
	}
	if a := last.Addrs[len(last.Addrs)-1]; !linklocal.Is(a) || a.String() != "/ip6zone/eth0/ip6/::7/tcp/6" || !b.Announced(a) {
		t.Errorf("its addresses are %v", last.Addrs)
	}
}

func TestMDNSCallsStopAfterMaxUnanswered(t *testing.T) {
	var last Neighbour
	b, now := newBrowser(self, func(n Neighbour) { last = n }), time.Now()
	for called, want := range map[peer.ID]bool{self: true, nodeID(2): false} {
		last = Neighbour{}
		if b.handle(now, sender, answer(t, 1, "a."+mdnsName, 1, callPrefix+called.String())); last.Calls != want {
			t.Errorf("a call to %s is taken for one to this node: %t", called, last.Calls)
		}
		if !want && last.ID != "" {
			t.Error("a call to another node is reported")
		}
	}
	if at, port := b.Heard(nodeID(1)); at != now || port != 4 {
		t.Errorf("heard at %v, port %d", at, port)
	}
	calls := 0
	for i := range 60 {
		if _, due := b.noteCall(now.Add(time.Duration(i)*time.Second), nodeID(1)); due {
			calls++
		}
	}
	if at, _ := b.Heard(nodeID(1)); calls != maxUnanswered || !at.IsZero() {
		t.Errorf("%d calls without an answer; it counts as heard at %v", calls, at)
	}
}

func TestMDNSQueriesSlowDownOnceOtherNodesAreFound(t *testing.T) {
	for found, want := range map[bool]int{false: 30, true: 3} {
		b, now := newBrowser(self, func(Neighbour) {}), time.Now()
		b.question(now)
		questions := 0
		for range 30 {
			now = now.Add(askMost)
			if found {
				b.handle(now, sender, answer(t, 1, "a."+mdnsName, 1))
			}
			if due, _ := b.question(now); due {
				questions++
			}
		}
		if questions != want {
			t.Errorf("with another node %t: %d questions in half an hour, want %d", found, questions, want)
		}
	}
}

func TestQuestionOfAnotherNodeReplacesOnesOwn(t *testing.T) {
	question, err := (&dns.Msg{Question: []dns.Question{nodesQuestion}}).Pack()
	if err != nil {
		t.Fatal(err)
	}
	b, now := newBrowser(self, func(Neighbour) {}), time.Now()
	b.question(now)
	for range 5 {
		now = now.Add(askCrowded - askMost)
		b.handle(now, sender, question)
		b.handle(now, sender, answer(t, 1, "a."+mdnsName, 1))
		if due, _ := b.question(now.Add(askMost)); due {
			t.Fatal("the node repeats a question that it has just heard")
		}
	}
	if due, _ := b.question(now.Add(askCrowded)); !due {
		t.Error("the node does not ask although nobody else does")
	}
}
