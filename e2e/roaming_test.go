//go:build e2e

package e2e

import (
	"fmt"
	"strings"
	"testing"
)

func twoLaptops(t *testing.T) (a, b *laptop) {
	t.Helper()
	v := newVillage(t)
	return v.laptop(0), v.laptop(1)
}

// reaches waits until b has a text that is written at a.
func reaches(a, b *laptop, text string) {
	a.t.Helper()
	reader := b.attach("Bob")
	fmt.Fprintln(a.attach("Ana").stdin, text)
	reader.expect("the text at "+b.name, 1, says(text))
}

// joinsByInvite has a running node join the lobby of another one, and hear from it.
func joinsByInvite(newcomer, inviter *laptop) {
	inviter.t.Helper()
	newcomer.joins(inviter.command("invite"), "joined")
	reaches(inviter, newcomer, "welcome")
}

func TestMembersThatStartBeforeTheNetworkMeetWhenItComes(t *testing.T) {
	a, b := twoLaptops(t)
	meet([]*member{a.member, b.member}, nil)
	for _, l := range []*laptop{a, b} {
		l.stop()
		l.disconnect()
		l.up()
	}
	a.connect()
	b.connect()
	reaches(a, b, "there you are")
}

func TestMembersMeetAgainAfterBothChangeTheirNetwork(t *testing.T) {
	for name, change := range map[string]struct{ leave, arrive func(*laptop) }{
		"other addresses": {(*laptop).disconnect, (*laptop).connect},
		"other adapters":  {(*laptop).removeAdapter, (*laptop).addAdapter},
	} {
		t.Run(name, func(t *testing.T) {
			a, b := twoLaptops(t)
			meet([]*member{a.member, b.member}, nil)
			change.leave(a)
			change.leave(b)
			eventually(t, "they have lost each other", func() bool { return a.connected()+b.connected() == 0 })
			change.arrive(a)
			change.arrive(b)
			reaches(a, b, "there you are")
		})
	}
}

func TestAnInviterBehindAFirewallDialsTheNewcomer(t *testing.T) {
	for _, smaller := range []bool{true, false} {
		t.Run(fmt.Sprint("the inviter has the smaller id: ", smaller), func(t *testing.T) {
			inviter, newcomer := twoLaptops(t)
			if (inviter.up().PeerID < newcomer.up().PeerID) != smaller {
				inviter, newcomer = newcomer, inviter
			}
			inviter.stop() // ends the connections that the firewall would let go on
			newcomer.stop()
			inviter.filter(`iifname "lo" accept; ct state established accept; meta l4proto ipv6-icmp accept; udp dport 5353 accept; drop`)
			inviter.up("--bootstrap")
			newcomer.up()
			joinsByInvite(newcomer, inviter)
		})
	}
}

func TestAnInviteHasTheAddressOfTheDefaultRouteAmongOthers(t *testing.T) {
	inviter, newcomer := twoLaptops(t)
	inviter.addInterface("docker0", "172.17.0.1/16")
	inviter.addInterface("docker1", "172.18.0.1/16")
	inviter.addInterface("vpn0", "10.8.0.2/24")
	inviter.village.drop("meta pkttype multicast drop\n") // only the invite tells the way
	inviter.up("--bootstrap")
	newcomer.up()
	joinsByInvite(newcomer, inviter)
}

func TestACableWithLinkLocalIPv6AloneConnectsTwoMembers(t *testing.T) {
	inviter, newcomer := twoLaptops(t)
	for _, l := range []*laptop{inviter, newcomer} {
		l.ip("-4", "address", "flush", "dev", l.adapter())
		eventually(t, l.name+" has a link-local address", func() bool {
			out, _ := l.inside("ip", "-6", "address", "show", "dev", l.adapter(), "-tentative").Output()
			return strings.Contains(string(out), "fe80:")
		})
	}
	inviter.up("--bootstrap")
	newcomer.up()
	joinsByInvite(newcomer, inviter)
}
