//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

// directWithin is the time from a member's start until it talks with another one directly,
// both behind routers: 5 s, and as much again for a busy machine.
const directWithin = 10 * time.Second

// reach is what a member's status says of its connections.
type reach struct {
	Addrs []string
	Peers []struct {
		NodeID  string `json:"node_id"`
		State   string
		Relayed bool
	}
}

func (m *member) reach() (r reach) {
	m.t.Helper()
	if err := json.Unmarshal([]byte(m.command("status", "--json")), &r); err != nil {
		m.t.Fatal(err)
	}
	return r
}

// way tells how a member reaches another.
func (m *member) way(to string) (connected, relayed bool) {
	m.t.Helper()
	for _, p := range m.reach().Peers {
		if p.NodeID == to {
			return p.State == "connected", p.Relayed
		}
	}
	return false, false
}

// tell has a member say something, and waits until a client of another one has it.
func (m *member) tell(to *process, text string) {
	m.t.Helper()
	m.say(m.name, text, 1)
	to.expect(text, 1, says(text))
}

// says reports whether a line is a message that begins so, final or not.
func says(text string) func(line) bool {
	return func(l line) bool { return l.Event == "message" && strings.HasPrefix(l.Text, text) }
}

// joined waits until a member that was started with an invite is in the room.
func (m *member) joined() {
	m.t.Helper()
	m.expect("the room", 1, func(l line) bool { return l.Event == "room" && l.State == "joined" })
}

// never fails the test if a member told that another one was gone or silent.
func (m *member) never(other string, states ...string) {
	m.t.Helper()
	for _, state := range states {
		if n := m.count(func(l line) bool { return l.Event == "peer" && l.NodeID == other && l.State == state }); n > 0 {
			m.t.Errorf("%s told %d times that %s is %s", m.name, n, other, state)
		}
	}
}

func TestPeersBehindNATExchangeMessagesAtOnceThenConnectDirectly(t *testing.T) {
	town := newStreet(t)
	carla, ana, bruno := town.open().member("carla"), town.behind(homeRouter).member("ana"), town.behind(homeRouter).member("bruno")
	carla.up()
	carla.command("rooms", "create", "lobby")
	invite := carla.command("invite")
	ana.up("--join", invite)
	ana.joined()
	listens := ana.attach("Ana", "--follow")

	began := bruno.up("--join", invite).at
	bruno.joined()
	stop := bruno.writer("Bruno", 20*time.Millisecond)
	first := listens.expect("a message", 1, says("Bruno says 0")).at
	eventually(t, "a direct way", func() bool {
		connected, relayed := bruno.way("ana")
		return connected && !relayed
	})
	direct := time.Since(began)
	t.Logf("after the start of the second member: first message %s, direct %s", first.Sub(began), direct)
	if direct > directWithin {
		t.Errorf("direct after %s, want %s", direct, directWithin)
	}
	said := len(stop())
	for i := range said {
		text := fmt.Sprintf("Bruno says %d", i)
		listens.expect(text, 1, says(text))
	}
	ana.never("bruno", "suspected", "left")
	bruno.never("ana", "suspected", "left")
}

func TestRelayConnectsPeersBehindStrictRouters(t *testing.T) {
	town := newStreet(t)
	relay, carla := town.open().member("relay"), town.open().member("carla")
	ana, bruno := town.behind(strictRouter).member("ana"), town.behind(strictRouter).member("bruno")
	relay.up("--relay")
	addrs := relay.reach().Addrs
	at := slices.IndexFunc(addrs, func(a string) bool { return strings.HasPrefix(a, "/ip4/192.0.0.") })
	invite := ana.up("--bootstrap", "--use-relay", addrs[at]).Invite
	bruno.up("--join", invite)
	bruno.joined()
	a, b := ana.attach("Ana", "--follow"), bruno.attach("Bruno", "--follow")
	ana.tell(b, "through the relay")
	bruno.tell(a, "and back")
	if _, relayed := bruno.way("ana"); !relayed {
		t.Error("strict routers let a direct connection in")
	}

	carla.up("--join", invite)
	carla.joined()
	relay.kill()
	ana.tell(b, "without the relay")
	bruno.tell(a, "as well")
	eventually(t, "a way through Carla", func() bool {
		connected, relayed := bruno.way("ana")
		return connected && relayed
	})
}
