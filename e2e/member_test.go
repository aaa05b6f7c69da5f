//go:build e2e

package e2e

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"tertulia/internal/testing/testenv"
)

// member is a node on a directory of its own, that can be killed and started
// again under the same address.
type member struct {
	t    *testing.T
	name string
	dir  string
	addr string // "": the node chooses, and listens on all interfaces
	// within is a command that runs programs elsewhere: in another network.
	within []string
	mdns   bool // it looks for neighbours; only for a network of the test's own
	// release is the program of a release that runs the node and its clients; "": the one under test.
	release string
	*process
}

// program returns the path of the member's program.
func (m *member) program() string {
	m.t.Helper()
	return cmp.Or(m.release, built(m.t, "E2E_HEADLESS"))
}

func newMember(t *testing.T, name string) *member {
	t.Helper()
	return &member{t: t, name: name, dir: filepath.Join(t.TempDir(), name), addr: fmt.Sprintf("/ip4/127.0.0.1/tcp/%d", freePort(t))}
}

// Members listen below the ports that systems give to connections, so that nothing
// takes the port of one that is down or not up yet.
const firstPort, lastPort = 20_000, 29_999

var (
	ports     atomic.Uint32 // given so far
	portsFrom = rand.Uint32()
)

// freePort returns a port that no other call does.
func freePort(t *testing.T) int {
	t.Helper()
	for range lastPort - firstPort {
		port := firstPort + int((portsFrom+ports.Add(1))%(lastPort-firstPort+1))
		if l, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", port)); err == nil {
			l.Close()
			return port
		}
	}
	t.Fatalf("no port from %d to %d is free", firstPort, lastPort)
	return 0
}

func (m *member) args(more ...string) []string {
	if m.within == nil && (m.mdns || m.addr == "") {
		testenv.NeedsOwnNetwork(m.t)
	}
	args := []string{"--headless", "--json", "--data", m.dir, "--node-id", m.name, "--log", "warn"}
	if !m.mdns {
		args = append(args, "--no-mdns")
	}
	if m.addr != "" {
		args = append(args, "--listen", m.addr, "--no-dht")
	}
	return append(args, more...)
}

// inside is a command that runs where the member is.
func (m *member) inside(name string, args ...string) *exec.Cmd {
	words := append(append(slices.Clone(m.within), name), args...)
	return exec.Command(words[0], words[1:]...)
}

// up starts the node and returns its ready line.
func (m *member) up(more ...string) line {
	m.t.Helper()
	cmd := m.inside(m.program(), m.args(more...)...)
	m.process = start(m.t, nil, cmd.Path, cmd.Args[1:]...)
	return m.expect("ready", 1, event("ready"))
}

// chat starts a client of the node.
func (m *member) chat(username string, more ...string) *process {
	m.t.Helper()
	args := append([]string{"chat", "--json", "--data", m.dir, "--username", username}, more...)
	return start(m.t, nil, m.program(), args...)
}

// attach starts a client that is in its room when attach returns.
func (m *member) attach(username string, more ...string) *process {
	m.t.Helper()
	c := m.chat(username, more...)
	c.expect("attached", 1, event("attached"))
	return c
}

// command runs one command against the node and returns its stdout.
func (m *member) command(args ...string) string {
	m.t.Helper()
	cmd := exec.Command(m.program(), append(args, "--data", m.dir)...)
	cmd.Env = cleanEnv()
	out, err := cmd.Output()
	if err != nil {
		if exit, ok := errors.AsType[*exec.ExitError](err); ok {
			m.t.Fatalf("%v: %v: %s", args, err, exit.Stderr)
		}
		m.t.Fatal(err)
	}
	return string(out)
}

// listed returns what history tells.
func (m *member) listed(args ...string) (lines []line) {
	m.t.Helper()
	for s := range strings.Lines(m.command(append([]string{"history", "--json"}, args...)...)) {
		var l line
		if err := json.Unmarshal([]byte(s), &l); err != nil {
			m.t.Fatalf("history has a line that is no JSON: %q", s)
		}
		lines = append(lines, l)
	}
	return lines
}

// history returns the tentative list: ids with texts, in order.
func (m *member) history() (list []string, texts map[string]int) {
	m.t.Helper()
	texts = make(map[string]int)
	for _, l := range m.listed("--tentative") {
		list = append(list, l.ID+" "+l.Text)
		if l.Event == "message" {
			texts[l.Text]++
		}
	}
	return list, texts
}

// finals returns the final history of a member, as lines to compare.
func (m *member) finals(args ...string) (list []string) {
	m.t.Helper()
	for _, l := range m.listed(args...) {
		list = append(list, fmt.Sprintf("%d %s %s %s", l.Index, l.ID, l.Hash, l.Text))
	}
	return list
}

// has waits until a member holds a text once, and returns its line.
func (m *member) has(room, text string) line { return m.holds(room, text, "--tentative") }

// settles waits until a text is final at a member, once.
func (m *member) settles(room, text string) line { return m.holds(room, text) }

func (m *member) holds(room, text string, args ...string) (found line) {
	m.t.Helper()
	eventually(m.t, fmt.Sprintf("%q at %s", text, m.name), func() bool {
		n := 0
		for _, l := range m.listed(append(args, "--room", room)...) {
			if l.Event == "message" && l.Text == text {
				found = l
				n++
			}
		}
		return n == 1
	})
	return found
}

// say says some lines through a client of a member, and waits until they are sent.
func (m *member) say(username, stem string, times int, more ...string) {
	m.t.Helper()
	c := m.attach(username, more...)
	for i := range times {
		fmt.Fprintf(c.stdin, "%s %d\n", stem, i)
	}
	c.stdin.Close()
	if status := c.wait(); status != 0 || c.count(event("sent")) != times {
		m.t.Fatalf("the client of %s ended with %d after %d sent", m.name, status, c.count(event("sent")))
	}
}

// writer says something every few milliseconds through a client of a member until
// it is told to stop.
func (m *member) writer(name string, every time.Duration) (stop func() []string) {
	m.t.Helper()
	c := m.attach(name, "--wait", "60s")
	quit, done := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(done)
		ticker := time.NewTicker(every)
		defer ticker.Stop()
		for i := 0; ; i++ {
			select {
			case <-quit:
				return
			case <-ticker.C:
				fmt.Fprintf(c.stdin, "%s says %d\n", name, i)
			}
		}
	}()
	return func() []string {
		close(quit)
		<-done
		c.stdin.Close()
		if status := c.wait(); status != 0 {
			m.t.Errorf("the client of %s ended with %d: %s", m.name, status, lastLines(c.stderr.String(), 3))
		}
		var ids []string
		for _, l := range c.lines {
			if l.Event == "sent" {
				ids = append(ids, l.ID)
			}
		}
		return ids
	}
}

// joins has a fresh node take an invite, and returns what becomes of the room.
func (m *member) joins(invite string, state string) line {
	m.t.Helper()
	m.command("rooms", "join", strings.TrimSpace(invite), "--wait", "0s")
	return m.expect("the room is "+state, 1, func(l line) bool { return l.Event == "room" && l.State == state })
}

// tells waits until the member's history has a line of a kind.
func (m *member) tells(kind string) {
	m.t.Helper()
	eventually(m.t, m.name+" tells: "+kind, func() bool {
		return slices.ContainsFunc(m.listed("--tentative"), func(l line) bool { return l.Event == "system" && l.Kind == kind })
	})
}

// connected returns with how many a member is connected.
func (m *member) connected() (n int) {
	m.t.Helper()
	var s struct{ Peers []struct{ State string } }
	if err := json.Unmarshal([]byte(m.command("status", "--json")), &s); err != nil {
		m.t.Fatalf("status of %s: %v", m.name, err)
	}
	for _, p := range s.Peers {
		if p.State == "connected" {
			n++
		}
	}
	return n
}

// restore puts back what a member's directory held.
func (m *member) restore(backup string) {
	m.t.Helper()
	if err := os.RemoveAll(m.dir); err != nil {
		m.t.Fatal(err)
	}
	if err := os.CopyFS(m.dir, os.DirFS(backup)); err != nil {
		m.t.Fatal(err)
	}
}

// quick are the waits with which an election is a matter of seconds.
var quick = []string{"--leader-stability", "1s", "--leader-hold", "1s"}

// gather starts members in one room, all with the same flags.
func gather(t *testing.T, flags []string, names ...string) []*member {
	t.Helper()
	var members []*member
	for _, name := range names {
		members = append(members, newMember(t, name))
	}
	meet(members, flags)
	return members
}

// meet starts members in one room, and returns the invite to it.
func meet(members []*member, flags []string) (invite string) {
	members[0].t.Helper()
	invite = members[0].up(append(slices.Clone(flags), "--bootstrap")...).Invite
	for _, m := range members[1:] {
		m.up(append(slices.Clone(flags), "--join", invite)...)
		m.expect("the room", 1, func(l line) bool { return l.Event == "room" && l.State == "joined" })
	}
	return invite
}

// court starts members in one room with a leader; the last has the highest id.
func court(t *testing.T, waits []string, names ...string) []*member {
	t.Helper()
	return gather(t, append(slices.Clone(waits), "--ordering", "leader"), names...)
}

// peers starts members in one room without a leader, and waits until all are in its
// view and as many vote as there may be.
func peers(t *testing.T, names ...string) []*member {
	t.Helper()
	members := gather(t, quick, names...)
	voters := 3
	if len(names) >= 5 {
		voters = 5
	}
	until(t, "all are in the view", patience, members, func(s standing) bool {
		return s.Ordering == "lamport" && len(s.View) == len(names) && len(s.Voters) == voters
	})
	for _, m := range members { // and will find each other, whoever of them is away
		eventually(t, m.name+" hears all others", func() bool { return m.connected() == len(names)-1 })
	}
	return members
}
