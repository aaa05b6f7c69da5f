package nat

import (
	"net"
	"net/netip"
	"testing"
)

// servePCP starts a server that drops its first request, and grants the others at 1.2.3.4. tamper may change a reply.
func servePCP(t *testing.T, tamper func(reply []byte) []byte) netip.AddrPort {
	conn, err := net.ListenUDP("udp4", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	go func() {
		packet := make([]byte, pcpMaxPacket)
		conn.Read(packet)
		for {
			n, from, err := conn.ReadFromUDP(packet)
			if err != nil {
				return
			}
			reply := packet[:n]
			reply[1] |= pcpReplyBit
			if n == 60 {
				copy(reply[56:], []byte{1, 2, 3, 4})
				reply = tamper(reply)
			}
			conn.WriteToUDP(reply, from)
		}
	}()
	return conn.LocalAddr().(*net.UDPAddr).AddrPort()
}

func TestPCPMapsAPortOnlyIfTheReplyGrantsTheRequest(t *testing.T) {
	flip := func(at int) func([]byte) []byte {
		return func(reply []byte) []byte {
			reply[at] ^= 2
			return reply
		}
	}
	for name, tamper := range map[string]func([]byte) []byte{
		"granted":       func(reply []byte) []byte { return reply },
		"truncated":     func(reply []byte) []byte { return reply[:40] },
		"NAT-PMP":       flip(0),
		"refused":       flip(3),
		"another nonce": flip(24),
		"another port":  flip(41),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := findPCP(t.Context(), servePCP(t, tamper))
			if r == nil {
				t.Fatal("no router")
			}
			p := port{"udp", 4001}
			l := newLease(r, []port{p})
			err := l.renew(t.Context())
			if got := l.addrs()[p]; (got.String() == "1.2.3.4:4001") != (name == "granted") {
				t.Errorf("address %s, error %v", got, err)
			}
		})
	}
}
