//go:build e2e

package e2e

import (
	"os/exec"
	"strings"
	"testing"
)

// warns waits until the member's status has a text, or with want = false no longer has it.
func (m *member) warns(text string, want bool) {
	m.t.Helper()
	eventually(m.t, m.name+" and the warning "+text, func() bool { return strings.Contains(m.command("status"), text) == want })
}

func TestAComputerWithoutANetworkSaysSo(t *testing.T) {
	a, b := twoLaptops(t)
	a.addInterface("docker0", "172.17.0.1/16")
	meet([]*member{a.member, b.member}, nil)
	a.removeAdapter()
	a.warns("This computer is not connected to a network.", true)
	if rooms := a.command("rooms", "--json"); !strings.Contains(rooms, `"online":1`) {
		t.Errorf("a computer without a network shows another member as online:\n%s", rooms)
	}
	b.warns("other members are offline", true)
	if status := b.command("status"); strings.Contains(status, "not connected to a network") || strings.Contains(status, "firewall") {
		t.Errorf("the member that stayed names a cause:\n%s", status)
	}
	a.addAdapter()
	a.warns("This computer is not connected to a network.", false)
}

func TestJoinBlockedByFirewallsReportsPortsAndSucceedsWhenOneOpens(t *testing.T) {
	inviter, newcomer := twoLaptops(t)
	for _, l := range []*laptop{inviter, newcomer} { // two dials at once may pass a firewall that tracks connections
		l.filter(`tcp flags & (syn | ack) == syn drop; udp dport { 4001, 4002 } drop`)
	}
	inviter.up("--bootstrap", "--port", "4001")
	newcomer.up("--port", "4002")
	invite := strings.TrimSpace(inviter.command("invite"))
	newcomer.command("rooms", "join", invite, "--wait", "0s")
	newcomer.warns("TCP port 4002 here, or port 4001 there", true)
	again := exec.Command(newcomer.program(), "rooms", "join", invite, "--wait", "0s", "--data", newcomer.dir)
	if said, _ := again.CombinedOutput(); !strings.Contains(string(said), "a firewall is blocking") {
		t.Errorf("rooms join says: %s", said)
	}
	chat := exec.Command(newcomer.program(), "chat", "--username", "Bob", "--wait", "1s", "--data", newcomer.dir)
	if said, _ := chat.CombinedOutput(); !strings.Contains(string(said), "a firewall is blocking") {
		t.Errorf("chat says: %s", said)
	}
	run(t, "", "ip", "netns", "exec", newcomer.namespace, "nft", "delete", "table", "inet", "laptop")
	newcomer.expect("the room is joined", 1, func(l line) bool { return l.Event == "room" && l.State == "joined" })
	newcomer.warns("firewall", false)
}
