//go:build e2e

package e2e

import (
	"net"
	"net/netip"
	"testing"
	"time"

	"golang.org/x/net/ipv4"

	"tertulia/internal/bencode"
	"tertulia/internal/testing/dhttest"
)

// withPublicDHT serves a model of the public DHT, in which the given percentage of the listed contacts is silent.
func (w *internet) withPublicDHT(silentPercent int) *internet {
	w.t.Helper()
	host := w.namespace()
	port := w.subscribe(host)
	w.configure(host, "route add local "+dhttest.Addresses+" dev lo")
	w.configure(w.provider, "route add "+dhttest.Addresses+" via "+w.assignIP(host, port)+" dev "+port+" onlink table "+customerTable)
	var conn *net.UDPConn
	must(w.t, inNamespace(host, func() (err error) {
		conn, err = net.ListenUDP("udp4", &net.UDPAddr{Port: dhttest.Port})
		return err
	}))
	w.t.Cleanup(func() { conn.Close() })
	must(w.t, conn.SetReadBuffer(4<<20))
	socket := ipv4.NewPacketConn(conn)
	must(w.t, socket.SetControlMessage(ipv4.FlagDst, true))
	go serveDHT(socket, dhttest.NewUnder(dhttest.Public(silentPercent)))
	w.dht = []string{netip.MustParseAddrPort(dhttest.Seed).Addr().String()}
	return w
}

// serveDHT answers each query from the address to which it was sent, until the socket is closed.
func serveDHT(socket *ipv4.PacketConn, dht *dhttest.DHT) {
	packet := make([]byte, 1500)
	for {
		n, control, client, err := socket.ReadFrom(packet)
		if err != nil {
			return
		}
		ip, _ := netip.AddrFromSlice(control.Dst.To4())
		node := netip.AddrPortFrom(ip, dhttest.Port)
		if reply := dht.Answer(packet[:n], client.(*net.UDPAddr).AddrPort(), node); reply != nil {
			time.AfterFunc(dhttest.RoundTrip(node), func() {
				socket.WriteTo(bencode.Encode(nil, reply), &ipv4.ControlMessage{Src: control.Dst}, client)
			})
		}
	}
}

func TestHomesMeetThroughADHTOfMillionsOfMostlySilentNodes(t *testing.T) {
	t.Parallel()
	w := newInternet(t).withPublicDHT(58)
	ana, ben := w.home("ana", plainHome), w.home("ben", plainHome)
	ben.upWithDHT("--join", ana.upWithDHT("--bootstrap").Invite)
	ben.joined()
	ana.talksWith(ben, "hello")
	ana.explains(saysAllStored.MatchString, "status", "doctor")
}
