package discovery

import (
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/zeroconf/v2"
	"github.com/miekg/dns"
	manet "github.com/multiformats/go-multiaddr/net"
	"golang.org/x/net/ipv4"
	"golang.org/x/net/ipv6"
)

// The records are those of libp2p's own mDNS. But there, each node asks every minute, and all answer to
// all: 60 nodes send 240 multicast packets a second. Here, a node in a crowded network asks seldom, and for
// answers to itself alone (RFC 6762, section 5.4). Elsewhere it asks as libp2p does, because a firewall may
// drop such answers.

const (
	mdnsService = "_tertulia._udp" // keeps our nodes apart from those of other programs
	mdnsName    = mdnsService + ".local."
	mdnsPort    = 5353
	addrPrefix  = "dnsaddr=" // of a text with a full multiaddr
	unicastBit  = 1 << 15    // in the class of a question
)

// Limits and waits of mDNS.
const (
	crowd      = 8               // nodes from which a network is crowded
	maxHeard   = 256             // nodes that are remembered
	maxPacket  = 9000            // bytes
	askFirst   = 2 * time.Second // until the second question; the pause doubles
	askMost    = time.Minute
	askCrowded = 8 * time.Minute
	tellAgain  = time.Minute // before a node is reported again
)

// StartMDNS announces the host on the local network. It calls found for each node there,
// strangers included, and again at least every 10 minutes. After an error nothing is announced, and
// stop can be called all the same.
func StartMDNS(h host.Host, found func(peer.AddrInfo)) (stop func(), err error) {
	server, err := announce(h)
	if err != nil {
		return func() {}, fmt.Errorf("discovery: start mdns: %w", err)
	}
	b := &browser{self: h.ID(), found: found, heard: map[string]time.Time{}}
	sockets, done := openSockets(), make(chan struct{})
	var tasks sync.WaitGroup
	for _, s := range sockets {
		tasks.Go(func() { b.read(s) })
	}
	tasks.Go(func() { b.ask(sockets, done) })
	return func() {
		server.Shutdown()
		close(done)
		for _, s := range sockets {
			_ = s.Close() // nothing is buffered
		}
		tasks.Wait()
	}, nil
}

// announce tells the host's addresses now, and whenever a node asks.
func announce(h host.Host) (*zeroconf.Server, error) {
	addrs, err := h.Network().InterfaceListenAddresses()
	if err != nil {
		return nil, err
	}
	var texts, ips []string
	for _, a := range addrs {
		if ip, err := manet.ToIP(a); err == nil {
			texts, ips = append(texts, addrPrefix+a.String()+"/p2p/"+h.ID().String()), append(ips, ip.String())
		}
	}
	if len(ips) == 0 {
		return nil, errors.New("the host has no address")
	}
	name := strings.ToLower(rand.Text())
	return zeroconf.RegisterProxy(name, mdnsService, "local", 4001, name, ips[:1], texts, nil) // nodes read only the texts
}

// socket sends questions to the group of one IP version, and receives answers.
type socket struct {
	*net.UDPConn
	multicaster
	group   *net.UDPAddr
	unicast bool // it has a port of its own, and asks for answers to that
}

// multicaster is an ipv4.PacketConn or an ipv6.PacketConn.
type multicaster interface {
	JoinGroup(on *net.Interface, group net.Addr) error
	SetMulticastInterface(on *net.Interface) error
}

// openSockets returns both kinds of sockets for each IP version that the machine has.
func openSockets() (sockets []socket) {
	for version, ip := range map[string]string{"udp4": "224.0.0.251", "udp6": "ff02::fb"} {
		group := &net.UDPAddr{IP: net.ParseIP(ip), Port: mdnsPort}
		for _, at := range []*net.UDPAddr{group, nil} {
			c, err := net.ListenUDP(version, at)
			if err != nil {
				continue
			}
			s := socket{c, ipv4.NewPacketConn(c), group, at == nil}
			if version == "udp6" {
				s.multicaster = ipv6.NewPacketConn(c)
			}
			sockets = append(sockets, s)
		}
	}
	return sockets
}

// ask sends a question on every interface, if the socket is of the wanted kind. Interfaces come and go, so
// errors mean nothing, and the group is joined each time.
func (s socket) ask(unicast bool) {
	q := dns.Question{Name: mdnsName, Qtype: dns.TypePTR, Qclass: dns.ClassINET}
	if unicast {
		q.Qclass |= unicastBit
	}
	packet, _ := (&dns.Msg{Question: []dns.Question{q}}).Pack() // the name is valid
	all, _ := net.Interfaces()
	for _, on := range all {
		if on.Flags&net.FlagUp == 0 || on.Flags&net.FlagMulticast == 0 {
			continue
		}
		if !s.unicast {
			_ = s.JoinGroup(&on, s.group)
		}
		if s.unicast == unicast && s.SetMulticastInterface(&on) == nil {
			_, _ = s.WriteToUDP(packet, s.group)
		}
	}
}

// browser finds the nodes of the local network.
type browser struct {
	self  peer.ID
	found func(peer.AddrInfo)

	mu    sync.Mutex
	heard map[string]time.Time // when each node was last reported, by the name that it drew at its start
	asked time.Time
}

// ask asks for nodes until done is closed.
func (b *browser) ask(sockets []socket, done <-chan struct{}) {
	for pause := askFirst; ; pause = min(2*pause, askMost) {
		if due, unicast := b.question(time.Now()); due {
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

// question reports whether to ask now, and whether for answers to this node alone.
func (b *browser) question(now time.Time) (due, unicast bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	maps.DeleteFunc(b.heard, func(_ string, at time.Time) bool { return now.Sub(at) > askCrowded+askMost+tellAgain })
	unicast = b.asked.IsZero() || len(b.heard) >= crowd
	if due = !unicast || now.Sub(b.asked) >= askCrowded; due {
		b.asked = now
	}
	return due, unicast
}

// read handles packets until the socket is closed.
func (b *browser) read(s socket) {
	packet := make([]byte, maxPacket)
	for {
		n, err := s.Read(packet)
		if errors.Is(err, net.ErrClosed) {
			return
		}
		b.handle(time.Now(), packet[:n])
	}
}

// handle reports the nodes that a packet names.
func (b *browser) handle(now time.Time, packet []byte) {
	var m dns.Msg
	if m.Unpack(packet) != nil {
		return
	}
	for _, record := range slices.Concat(m.Answer, m.Ns, m.Extra) {
		texts, ok := record.(*dns.TXT)
		if !ok || texts.Hdr.Ttl == 0 || !strings.HasSuffix(texts.Hdr.Name, "."+mdnsName) { // a node that stops sends TTL 0
			continue
		}
		for i, text := range texts.Txt {
			texts.Txt[i] = strings.TrimPrefix(text, addrPrefix)
		}
		if !b.isNews(now, texts.Hdr.Name) {
			continue
		}
		if infos, _, _ := Infos(texts.Txt); len(infos) == 1 && infos[0].ID != b.self {
			b.found(infos[0])
		}
	}
}

// isNews notes that a node was heard, and reports whether it is to be reported.
func (b *browser) isNews(now time.Time, name string) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	at, known := b.heard[name]
	if known && now.Sub(at) < tellAgain {
		return false
	}
	if known || len(b.heard) < maxHeard {
		b.heard[name] = now
	}
	return true
}
