package discovery

import (
	"errors"
	"maps"
	"net"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/miekg/dns"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"tertulia/p2p/internal/linklocal"
)

// Limits on dial-back requests ("calls"). See [MDNS.Call].
const (
	callAgain     = 2 * time.Second // minimum interval between calls to one node
	maxUnanswered = 3               // unanswered calls after which a node counts as gone
)

// Neighbour is a node discovered on the local network.
type Neighbour struct {
	peer.AddrInfo
	Arrived bool // first sighting since either node started or changed networks
	Calls   bool // the node cannot dial us and requests a dial-back
}

// browser keeps track of the nodes of the local network.
type browser struct {
	self  peer.ID
	found func(Neighbour)

	mu    sync.Mutex
	heard map[peer.ID]*sighting
	asked time.Time
	began time.Time // time of the first question
}

// sighting holds what a node has announced under its current random mDNS name.
type sighting struct {
	name       string
	addrs      []ma.Multiaddr
	port       int       // TCP port at the announcement's source address; 0 if none
	at         time.Time // time of the last announcement
	reported   time.Time
	called     time.Time
	unanswered int // dial-back requests since the last announcement
}

func newBrowser(self peer.ID, found func(Neighbour)) *browser {
	return &browser{self: self, found: found, heard: map[peer.ID]*sighting{}}
}

func (b *browser) forget() {
	b.mu.Lock()
	defer b.mu.Unlock()
	clear(b.heard)
	b.asked = time.Time{}
}

// Heard returns the time of a node's last announcement and its TCP port. Both are zero if the node is unknown
// or presumed gone.
func (b *browser) Heard(id peer.ID) (at time.Time, port int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if s := b.heard[id]; s != nil && s.unanswered < maxUnanswered {
		return s.at, s.port
	}
	return at, 0
}

// Announced reports whether a node on this network has announced the address a.
func (b *browser) Announced(a ma.Multiaddr) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, s := range b.heard {
		if ma.Contains(s.addrs, a) {
			return true
		}
	}
	return false
}

// noteCall records a dial-back request and returns the node's mDNS name. due is false if the limits forbid a
// request now.
func (b *browser) noteCall(now time.Time, id peer.ID) (name string, due bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	s := b.heard[id]
	if s == nil || s.unanswered >= maxUnanswered || now.Sub(s.called) < callAgain {
		return "", false
	}
	s.called = now
	s.unanswered++
	return s.name, true
}

// question reports whether to send an mDNS query now, and whether to request unicast replies.
func (b *browser) question(now time.Time) (due, unicast bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	maps.DeleteFunc(b.heard, func(_ peer.ID, s *sighting) bool { return now.Sub(s.at) > askCrowded+askMost+tellAgain })
	unicast = b.asked.IsZero() || len(b.heard) >= crowd
	if b.asked.IsZero() {
		b.began = now
	}
	// A node that arrives later announces itself, so further questions only make up for lost packets.
	isSettled := len(b.heard) > 0 && now.Sub(b.began) >= askMost
	asksRarely := unicast || isSettled
	due = !asksRarely || now.Sub(b.asked) >= askCrowded
	if due {
		b.asked = now
	}
	return due, unicast
}

// noteQuestion postpones this node's next query after another node's query for multicast replies, because this node
// receives those replies too (RFC 6762, section 7.3).
func (b *browser) noteQuestion(now time.Time) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.asked.IsZero() {
		b.asked = now
	}
}

// read handles packets until the socket is closed.
func (b *browser) read(s socket) {
	packet := make([]byte, maxPacket)
	for {
		n, from, err := s.ReadFromUDPAddrPort(packet)
		if errors.Is(err, net.ErrClosed) {
			return
		}
		b.handle(time.Now(), from.Addr().Unmap(), packet[:n])
	}
}

// handle reports the nodes announced in a packet.
func (b *browser) handle(now time.Time, from netip.Addr, packet []byte) {
	var m dns.Msg
	if m.Unpack(packet) != nil {
		return
	}
	if !m.Response && slices.Contains(m.Question, nodesQuestion) {
		b.noteQuestion(now)
	}
	for _, record := range slices.Concat(m.Answer, m.Ns, m.Extra) {
		texts, ok := record.(*dns.TXT)
		if !ok || texts.Hdr.Ttl == 0 || !strings.HasSuffix(texts.Hdr.Name, "."+mdnsName) { // a node that stops sends TTL 0
			continue
		}
		if b.callsAnother(texts.Txt) {
			continue
		}
		for i, text := range texts.Txt {
			texts.Txt[i] = strings.TrimPrefix(text, addrPrefix)
		}
		infos, _, _ := Infos(texts.Txt)
		if len(infos) != 1 || infos[0].ID == b.self {
			continue
		}
		n := Neighbour{AddrInfo: infos[0], Calls: slices.Contains(texts.Txt, callPrefix+b.self.String())}
		if b.note(now, from, texts.Hdr.Name, &n) {
			b.found(n)
		}
	}
}

// callsAnother reports whether a record is a dial-back request for another node. Parsing its addresses would be
// wasted, and when a node of a crowded network stops, all others send such a request.
func (b *browser) callsAnother(texts []string) bool {
	if len(texts) == 0 {
		return false
	}
	called, isCall := strings.CutPrefix(texts[0], callPrefix)
	return isCall && called != b.self.String()
}

// note records an announcement, fills in the rest of n, and reports whether n should be passed to the found
// callback.
func (b *browser) note(now time.Time, from netip.Addr, name string, n *Neighbour) (news bool) {
	port := portAt(from, n.Addrs)
	if a, ok := linklocal.Addr(from, port); ok {
		n.Addrs = append(n.Addrs, a)
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	s := b.heard[n.ID]
	if s == nil && len(b.heard) >= maxHeard {
		return true
	}
	n.Arrived = s == nil || s.name != name
	if n.Arrived {
		s = &sighting{name: name}
		b.heard[n.ID] = s
	}
	news = n.Calls || now.Sub(s.reported) >= tellAgain
	for _, a := range n.Addrs {
		if len(s.addrs) < maxPeerAddrs && !ma.Contains(s.addrs, a) {
			s.addrs, news = append(s.addrs, a), true
		}
	}
	s.at, s.unanswered = now, 0
	if port != 0 {
		s.port = port
	}
	if news {
		s.reported = now
	}
	return news
}

// portAt returns the TCP port that addrs lists for the source address from, or 0. Nodes do not announce
// link-local addresses, so for a link-local source it returns the port of any IPv6 address.
func portAt(from netip.Addr, addrs []ma.Multiaddr) int {
	fromLinkLocal := from.Is6() && from.IsLinkLocalUnicast()
	for _, a := range addrs {
		at, _ := manet.ToNetAddr(a) // nil for QUIC
		if tcp, ok := at.(*net.TCPAddr); ok {
			ip := tcp.AddrPort().Addr().Unmap()
			if ip == from || fromLinkLocal && ip.Is6() {
				return tcp.Port
			}
		}
	}
	return 0
}
