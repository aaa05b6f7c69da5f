package discovery

import (
	"fmt"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/miekg/dns"
)

// answer is the packet of a node that has drawn a name.
func answer(t *testing.T, name string, ttl uint32) []byte {
	t.Helper()
	packet, err := (&dns.Msg{Extra: []dns.RR{&dns.TXT{
		Hdr: dns.RR_Header{Name: name, Rrtype: dns.TypeTXT, Class: dns.ClassINET, Ttl: ttl},
		Txt: []string{"dnsaddr=/ip4/192.0.2.1/tcp/1/p2p/QmNnooDu7bfjPFoTZYxMNLWUQJyrVwtbZg5gBMjTezGAJN"},
	}}}).Pack()
	if err != nil {
		t.Fatal(err)
	}
	return packet
}

func TestANodeThatAnswersIsReportedOnceAMinute(t *testing.T) {
	found, now := 0, time.Now()
	b := &browser{found: func(peer.AddrInfo) { found++ }, heard: map[string]time.Time{}}
	ours := answer(t, "a."+mdnsName, 1)
	for _, packet := range [][]byte{nil, ours[:20], answer(t, "a._printer._udp.local.", 1), answer(t, "gone."+mdnsName, 0), ours, ours} {
		b.handle(now, packet)
	}
	if b.handle(now.Add(tellAgain), ours); found != 2 {
		t.Errorf("%d reports, want 2", found)
	}
}

func TestInACrowdANodeAsksSeldomAndForItselfAlone(t *testing.T) {
	for nodes, want := range map[int][2]int{3: {60, 1}, 60: {8, 8}} {
		b := &browser{found: func(peer.AddrInfo) {}, heard: map[string]time.Time{}}
		now, asked, alone := time.Now(), 0, 0
		for range 60 {
			now = now.Add(askMost)
			due, unicast := b.question(now)
			if !due {
				continue
			}
			if asked++; unicast {
				alone++
			}
			for i := range nodes {
				b.handle(now, answer(t, fmt.Sprint(i, ".", mdnsName), 1))
			}
		}
		if got := [2]int{asked, alone}; got != want {
			t.Errorf("among %d nodes: questions in an hour, and those for itself alone = %v, want %v", nodes, got, want)
		}
	}
}
