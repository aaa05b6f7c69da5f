package discovery

import (
	"net"
	"slices"

	"github.com/miekg/dns"
	"golang.org/x/net/ipv4"
	"golang.org/x/net/ipv6"
)

// socket sends mDNS queries to the multicast group of one IP version, and receives replies.
type socket struct {
	*net.UDPConn
	multicaster
	group   *net.UDPAddr
	unicast bool // bound to an ephemeral port, for unicast replies
}

// multicaster is an ipv4.PacketConn or an ipv6.PacketConn.
type multicaster interface {
	JoinGroup(on *net.Interface, group net.Addr) error
	SetMulticastInterface(on *net.Interface) error
}

// openSockets opens a multicast and a unicast socket for each available IP version.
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

// nodesQuestion asks all nodes for multicast replies.
var nodesQuestion = dns.Question{Name: mdnsName, Qtype: dns.TypePTR, Qclass: dns.ClassINET}

// ask sends a query for all nodes if s.unicast equals unicast. An interface may not be ready at first, so
// errors are ignored and the multicast group is rejoined each time.
func (s socket) ask(unicast bool) {
	if !s.unicast {
		for _, on := range multicastInterfaces() {
			_ = s.JoinGroup(&on, s.group)
		}
	}
	q := nodesQuestion
	if unicast {
		q.Qclass |= unicastBit
	}
	if s.unicast == unicast {
		s.send(&dns.Msg{Question: []dns.Question{q}})
	}
}

// send sends a message on every multicast interface, ignoring errors.
func (s socket) send(m *dns.Msg) {
	packet, err := m.Pack()
	if err != nil {
		return
	}
	for _, on := range multicastInterfaces() {
		if s.SetMulticastInterface(&on) == nil {
			_, _ = s.WriteToUDP(packet, s.group)
		}
	}
}

func multicastInterfaces() []net.Interface {
	all, _ := net.Interfaces()
	return slices.DeleteFunc(all, func(on net.Interface) bool {
		return on.Flags&net.FlagUp == 0 || on.Flags&net.FlagMulticast == 0
	})
}
