//go:build e2e

package e2e

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/internal/testing/testenv"
)

// The measurements of docs/performance.md that need many nodes. `make classroom` runs them.

var (
	pupilsFlag = flag.Int("pupils", 0, "measure a class of so many members, and an idle node; 0: measure nothing")
	restFlag   = flag.Duration("rest", 5*time.Minute, "how long these measurements watch nodes in which nobody writes")
)

// classroom is a local network. Each member has a machine of its own there, and the default settings.
type classroom struct {
	t       *testing.T
	members []*member
	clients []*client.Client // of the members that have entered
	centre  string           // the namespace of the switch
	ports   []string         // the switch's port for each member
}

func newClassroom(t *testing.T, size int) *classroom {
	t.Helper()
	s, c := newStreet(t), &classroom{t: t}
	c.centre = s.newCentre()
	// All namespaces share one table of 1,024 learnt neighbours, so these are set by hand.
	var neighbours strings.Builder
	for i := 1; i <= size; i++ {
		fmt.Fprintf(&neighbours, "neighbour add 10.78.0.%[1]d lladdr 02:00:00:00:00:%02[1]x dev air\n", i)
		fmt.Fprintf(&neighbours, "neighbour add fe80::%[1]d lladdr 02:00:00:00:00:%02[1]x dev air\n", i)
	}
	for i := 1; i <= size; i++ {
		name := s.namespace()
		c.ports = append(c.ports, s.join(c.centre, name, "air", fmt.Sprintf("10.78.0.%d/24", i)))
		setUp := exec.Command("ip", "-n", name, "-batch", "-")
		setUp.Stdin = strings.NewReader(fmt.Sprintf("link set air down addrgenmode none address 02:00:00:00:00:%02[1]x\nlink set air up\n"+
			"address add fe80::%[1]d/64 dev air nodad\nroute add default dev air\n%s", i, &neighbours))
		if out, err := setUp.CombinedOutput(); err != nil {
			testenv.Lacks(t, "this machine makes no network with IPv4 and IPv6: %s", out)
		}
		c.members = append(c.members, house{s, name, ""}.member(fmt.Sprint("n", i)))
	}
	return c
}

// measuredPrograms returns our headless program, and the one to measure beside it, if any.
func measuredPrograms(t *testing.T) []string {
	programs := []string{built(t, "E2E_HEADLESS")}
	if *programBeside != "" {
		programs = append(programs, *programBeside)
	}
	return programs
}

// use chooses the program of all members.
func (c *classroom) use(program string) {
	for _, m := range c.members {
		m.release = program
	}
}

// enter starts the node of a member.
func (c *classroom) enter(m *member, more ...string) {
	cmd := m.inside(m.program(), append([]string{"--headless", "--json", "--data", m.dir, "--node-id", m.name}, more...)...)
	m.process = start(c.t, nil, cmd.Path, cmd.Args[1:]...)
}

// connect makes a client for each member.
func (c *classroom) connect() {
	for _, m := range c.members {
		m.expect("ready", 1, event("ready"))
		local, err := client.Local(m.dir)
		c.check(err)
		c.t.Cleanup(local.Close)
		c.clients = append(c.clients, local)
	}
}

func (c *classroom) check(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

// usage is what members have sent and spent in some time.
type usage struct {
	packets, bytes  float64
	received        float64 // bytes
	processor, time time.Duration
}

// since returns the difference between two readings.
func (u usage) since(before usage) usage {
	return usage{
		packets:   u.packets - before.packets,
		bytes:     u.bytes - before.bytes,
		received:  u.received - before.received,
		processor: u.processor - before.processor,
	}
}

func (u usage) String() string {
	s := u.time.Seconds()
	return fmt.Sprintf("%.0f packets/s, %.2f kB/s, %.2f%% of a core", u.packets/s, u.bytes/s/1000, 100*u.processor.Seconds()/s)
}

// used returns the usage of members since their start.
func (c *classroom) used(members []*member) (u usage) {
	for _, m := range members {
		devices, err := os.ReadFile(fmt.Sprintf("/proc/%d/net/dev", m.cmd.Process.Pid))
		c.check(err)
		_, counters, _ := strings.Cut(string(devices), "air:")
		var received, bytes, packets float64
		fmt.Sscan(counters, &received)
		u.received += received
		fmt.Sscan(strings.Join(strings.Fields(counters)[8:], " "), &bytes, &packets) // the first eight count what was received
		u.packets, u.bytes, u.processor = u.packets+packets, u.bytes+bytes, u.processor+spent(c.t, m.cmd.Process.Pid)
	}
	return u
}

// during returns the usage of members while f runs.
func (c *classroom) during(members []*member, f func()) usage {
	began, before := time.Now(), c.used(members)
	f()
	u := c.used(members).since(before)
	u.time = time.Since(began)
	return u
}

// settle logs the usage of all members for a short while.
func (c *classroom) settle() {
	c.t.Logf("the next 15 s: %s", c.during(c.members, func() { time.Sleep(15 * time.Second) }))
}

// rest logs the usage of members for each minute in which nobody writes.
func (c *classroom) rest(members []*member) {
	for minute := range int(restFlag.Minutes()) {
		u := c.during(members, func() { time.Sleep(time.Minute) })
		pid := members[0].cmd.Process.Pid
		c.t.Logf("idle, minute %d: %s; the first node has %d MB, of which %d are the program's file", minute+1, u, memory(c.t, pid), memoryOf(c.t, pid, "RssFile:"))
	}
}

// arrive lets one member join each second, and waits until each sees all others.
func (c *classroom) arrive(order string) {
	c.enter(c.members[0], "--bootstrap", "--ordering", order)
	ready := c.members[0].expect("ready", 1, event("ready"))
	for _, m := range c.members[1:] {
		time.Sleep(time.Second)
		c.enter(m, "--join", ready.Invite)
	}
	last := time.Now()
	var joined time.Time
	for _, m := range c.members[1:] {
		joined = latest(joined, m.expect("the room", 1, func(l line) bool { return l.Event == "room" && l.State == "joined" }).at)
	}
	u := c.used(c.members)
	u.time = time.Since(ready.at)
	c.t.Logf("arriving: %s; all have joined %.1f s after the last was started", u, joined.Sub(last).Seconds())
	c.connect()
	for _, local := range c.clients {
		eventually(c.t, "everybody sees all others", func() bool {
			room, err := local.Room(c.t.Context(), chat.DefaultRoom)
			return err == nil && room.Online == len(c.members)
		})
	}
	c.t.Logf("everybody sees all others after %.1f s", time.Since(last).Seconds())
}

// read follows the room at all members. For each of them, seen gets the time when a message first
// appears, and final when it is final.
func (c *classroom) read() (seen, final chan time.Time) {
	seen, final = make(chan time.Time, len(c.clients)), make(chan time.Time, len(c.clients))
	for _, local := range c.clients {
		s, err := local.Attach(c.t.Context(), client.Attach{Room: chat.DefaultRoom})
		c.check(err)
		go func() {
			defer s.Close()
			for last := ""; s.Next(); {
				m := s.Message
				if s.CaughtUp || !m.Kind.Said() {
					continue
				}
				if m.ID != last {
					last = m.ID
					seen <- time.Now()
				}
				if m.State == chat.Final {
					final <- time.Now()
				}
			}
		}()
	}
	return seen, final
}

// slowest takes one time of each member, and returns the last.
func (c *classroom) slowest(times <-chan time.Time) (last time.Time) {
	for range c.members {
		select {
		case at := <-times:
			last = latest(last, at)
		case <-time.After(patience):
			c.t.Fatal("a message does not reach everybody")
		}
	}
	return last
}

func (c *classroom) say(author int) {
	_, err := c.clients[author].Send(c.t.Context(), chat.Draft{Room: chat.DefaultRoom, Username: fmt.Sprint("pupil", author), Text: strings.Repeat("word ", 20)})
	c.check(err)
}

// loseLeader kills the leader while the last member writes.
func (c *classroom) loseLeader(finalAt <-chan time.Time) {
	leader := c.members[0].standing().Leader
	i, began := slices.IndexFunc(c.members, func(m *member) bool { return m.name == leader }), time.Now()
	c.members[i].kill()
	c.members, c.clients = slices.Delete(c.members, i, i+1), slices.Delete(c.clients, i, i+1)
	c.say(len(c.members) - 1)
	c.t.Logf("the leader is killed: the next message is final at all after %d ms", c.slowest(finalAt).Sub(began).Milliseconds())
	c.settle()
}

// talk lets another member write each second.
func (c *classroom) talk(seenAt, finalAt <-chan time.Time) {
	const messages = 21
	var seen, final []time.Duration
	u := c.during(c.members, func() {
		for i := range messages {
			author, began := i*len(c.members)/messages, time.Now()
			c.say(author)
			seen, final = append(seen, c.slowest(seenAt).Sub(began)), append(final, c.slowest(finalAt).Sub(began))
			time.Sleep(time.Second - time.Since(began))
		}
	})
	each := messages * len(c.members)
	c.t.Logf("talking: %s; %.1f packets and %s for each message and member", u, u.packets/float64(each), u.processor/time.Duration(each))
	slices.Sort(seen)
	slices.Sort(final)
	c.t.Logf("seen by all: median %d ms, slowest %d ms; final at all: median %d ms, slowest %d ms",
		seen[messages/2].Milliseconds(), seen[messages-1].Milliseconds(), final[messages/2].Milliseconds(), final[messages-1].Milliseconds())
}

func TestUnacquaintedNodesOnOneNetworkDiscoverEachOther(t *testing.T) {
	c := newClassroom(t, 3)
	for _, m := range c.members {
		c.enter(m)
		m.expect("ready", 1, event("ready"))
	}
	for _, m := range c.members {
		eventually(t, m.name+" finds the others", func() bool { return m.connected() == 2 })
	}
}

func skipUnlessMeasuring(t *testing.T) {
	t.Helper()
	if *pupilsFlag == 0 {
		t.Skip("a measurement: run make classroom")
	}
}

func TestMeasureAClass(t *testing.T) {
	skipUnlessMeasuring(t)
	for _, order := range []string{"leader", "lamport"} {
		for _, program := range measuredPrograms(t) {
			t.Run(order+"/"+filepath.Base(program), func(t *testing.T) {
				c := newClassroom(t, *pupilsFlag)
				c.use(program)
				c.arrive(order)
				c.settle()
				seen, final := c.read()
				c.talk(seen, final)
				c.rest(c.members)
				c.loseLeader(final)
			})
		}
	}
}

func TestMeasureAnIdleNode(t *testing.T) {
	skipUnlessMeasuring(t)
	const peers, rooms = 10, 20
	c := newClassroom(t, 1+peers)
	for _, m := range c.members {
		c.enter(m)
	}
	c.connect()
	for i := range rooms {
		room, err := c.clients[0].CreateRoom(t.Context(), fmt.Sprint("room ", i), []chat.Order{chat.Leader, chat.Lamport}[i%2])
		c.check(err)
		invite, err := c.clients[0].Invite(t.Context(), chat.InviteOptions{Room: room.ID})
		c.check(err)
		for k := 1; k <= peers; k++ {
			_, err := c.clients[k].JoinRoom(t.Context(), invite)
			c.check(err)
			c.members[k].expect("the room", i+1, func(l line) bool { return l.Event == "room" && l.State == "joined" })
		}
		_, err = c.clients[0].Send(t.Context(), chat.Draft{Room: room.ID, Username: "ana", Text: "hello"})
		c.check(err)
	}
	c.rest(c.members[:1])
}
