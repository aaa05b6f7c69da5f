package discovery

import (
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/zeroconf/v2"
	"github.com/miekg/dns"
	ma "github.com/multiformats/go-multiaddr"

	"tertulia/internal/async/backoff"
)

// The records are the same as in libp2p's mDNS. But there every node queries each minute and all replies are
// multicast, so 60 nodes send 240 multicast packets a second. Here, a node that has found others queries
// rarely, and in a crowded network it requests unicast replies (RFC 6762, section 5.4). In small networks the replies
// are multicast, because a firewall may drop unicast ones.

const (
	mdnsService = "_tertulia._udp" // keeps our nodes apart from those of other programs
	mdnsName    = mdnsService + ".local."
	mdnsPort    = 5353
	addrPrefix  = "dnsaddr=" // prefix of a TXT string with a full multiaddr
	callPrefix  = "call="    // prefix of a TXT string naming the node that should dial back
	unicastBit  = 1 << 15    // bit in the question class that requests unicast replies
)

// Limits and intervals of mDNS.
const (
	crowd        = 8           // node count at which a network counts as crowded
	maxHeard     = 256         // nodes that are remembered
	maxPacket    = 9000        // bytes
	maxAnnounced = 10          // addresses that fit into one Ethernet frame
	askFirst     = time.Second // initial query interval; doubles
	askMost      = time.Minute
	askCrowded   = 8 * time.Minute
	tellAgain    = time.Minute // interval at which an unchanged node is reported again
)

// MDNS announces a host on the local network, and finds the nodes there.
type MDNS struct {
	*browser

	running sync.Mutex // guards what follows
	stop    func()     // nil when not running
	record  *dns.TXT   // this host's announcement
	sockets []socket
}

// NewMDNS returns a stopped MDNS. Once started, it calls found for each node that it discovers, member or
// not, and again at least every 10 minutes.
func NewMDNS(self peer.ID, found func(Neighbour)) *MDNS {
	return &MDNS{browser: newBrowser(self, found)}
}

// StartMDNS runs an MDNS with the addresses that the host has now. After an error nothing is announced, and
// stop can be called all the same.
func StartMDNS(h host.Host, found func(peer.AddrInfo)) (stop func(), err error) {
	m := NewMDNS(h.ID(), func(n Neighbour) { found(n.AddrInfo) })
	addrs, err := h.Network().InterfaceListenAddresses()
	if err == nil {
		err = m.Start(addrs)
	}
	return m.Stop, err
}

// Start announces up to [maxAnnounced] of addrs on the current interfaces and begins querying for nodes. It
// first stops any previous run and forgets the discovered nodes.
func (m *MDNS) Start(addrs []ma.Multiaddr) error {
	m.Stop()
	if len(addrs) == 0 || len(multicastInterfaces()) == 0 {
		return errors.New("discovery: start mdns: the host has no address, or no interface with multicast")
	}
	var texts []string
	for _, a := range addrs[:min(len(addrs), maxAnnounced)] {
		texts = append(texts, addrPrefix+a.String()+"/p2p/"+m.self.String())
	}
	name := strings.ToLower(rand.Text())                                                                             // a fresh name signals a new arrival to other nodes
	server, err := zeroconf.RegisterProxy(name, mdnsService, "local", 4001, name, []string{"127.0.0.1"}, texts, nil) // nodes read only the TXT records
	if err != nil {
		return fmt.Errorf("discovery: start mdns: %w", err)
	}
	sockets, done := openSockets(), make(chan struct{})
	var tasks sync.WaitGroup
	for _, s := range sockets {
		tasks.Go(func() { m.read(s) })
	}
	tasks.Go(func() { m.ask(sockets, done) })
	m.running.Lock()
	defer m.running.Unlock()
	m.sockets = sockets
	m.record = &dns.TXT{
		Hdr: dns.RR_Header{Name: name + "." + mdnsName, Rrtype: dns.TypeTXT, Class: dns.ClassINET, Ttl: 1},
		Txt: texts,
	}
	m.stop = func() {
		server.Shutdown()
		close(done)
		for _, s := range sockets {
			_ = s.Close() // nothing is buffered
		}
		tasks.Wait()
	}
	return nil
}

// Stop ends what Start began, if anything.
func (m *MDNS) Stop() {
	m.running.Lock()
	stop := m.stop
	m.stop, m.sockets = nil, nil
	m.running.Unlock()
	if stop != nil {
		stop()
	}
	m.forget()
}

// Call asks a discovered node to dial this one and to repeat its announcement. A firewall that blocks
// incoming connections usually allows mDNS.
func (m *MDNS) Call(id peer.ID) {
	name, due := m.noteCall(time.Now(), id)
	m.running.Lock()
	defer m.running.Unlock()
	if !due || m.stop == nil {
		return
	}
	call := &dns.Msg{
		Question: []dns.Question{{Name: name, Qtype: dns.TypeTXT, Qclass: dns.ClassINET}},
		Extra: []dns.RR{&dns.TXT{
			Hdr: m.record.Hdr,
			Txt: append([]string{callPrefix + id.String()}, m.record.Txt...),
		}},
	}
	for _, s := range m.sockets {
		if !s.unicast {
			s.send(call)
		}
	}
}

// ask queries for nodes periodically until done is closed.
func (m *MDNS) ask(sockets []socket, done <-chan struct{}) {
	for pause := askFirst; ; pause = backoff.Double(pause, askMost) {
		if due, unicast := m.question(time.Now()); due {
			for _, s := range sockets {
				s.ask(unicast)
			}
		}
		select {
		case <-done:
			return
		case <-time.After(pause):
		}
	}
}
