//go:build e2e

package e2e

import (
	"fmt"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	"tertulia/chat"
)

// The traffic of an absence is counted from its fifth minute to its seventh.
const (
	absenceSettles = 4 * time.Minute
	absenceCounted = 3 * time.Minute
	maxReturns     = 3 // members of one group whose return is timed
)

// absence is a way in which a member of a classroom goes away, and comes back.
type absence struct {
	name        string
	leave, back func(c *classroom, i int)
}

var (
	closedProgram = absence{
		name:  "program closed",
		leave: func(c *classroom, i int) { c.members[i].stop() },
		back:  func(c *classroom, i int) { c.enter(c.members[i]) },
	}
	behindFirewall = absence{
		name: "program closed behind a firewall",
		leave: func(c *classroom, i int) {
			c.members[i].stop()
			c.runAt(i, "nft", "add table inet wall; add chain inet wall in { type filter hook input priority 0; };"+
				"add rule inet wall in meta l4proto { tcp, udp } ct state new drop")
		},
		back: closedProgram.back,
	}
	switchedOff = absence{
		name: "computer off, back with a new address",
		leave: func(c *classroom, i int) {
			c.unplug(i)
			c.members[i].kill()
		},
		back: func(c *classroom, i int) {
			c.runAt(i, "ip", "-4", "address", "flush", "dev", "air")
			c.runAt(i, "ip", "address", "add", fmt.Sprintf("10.78.0.%d/24", 100+i), "dev", "air")
			c.runAt(i, "ip", "route", "replace", "default", "dev", "air")
			c.plug(i)
			c.enter(c.members[i])
		},
	}
	asleep = absence{
		name: "asleep",
		leave: func(c *classroom, i int) {
			c.check(c.members[i].cmd.Process.Signal(syscall.SIGSTOP))
			c.unplug(i)
		},
		back: func(c *classroom, i int) {
			c.plug(i)
			c.check(c.members[i].cmd.Process.Signal(syscall.SIGCONT))
		},
	}
	cutOff = absence{name: "cut off at the switch", leave: (*classroom).unplug, back: (*classroom).plug}
)

// backAs returns the same absence, after which the member runs another program.
func (a absence) backAs(program string) absence {
	return absence{
		name:  a.name + ", back as " + filepath.Base(program),
		leave: a.leave,
		back: func(c *classroom, i int) {
			c.members[i].release = program
			a.back(c, i)
		},
	}
}

// runAt runs a command on the computer of a member.
func (c *classroom) runAt(i int, name string, args ...string) {
	c.t.Helper()
	cmd := c.members[i].inside(name, args...)
	run(c.t, "", cmd.Path, cmd.Args[1:]...)
}

// unplug separates a member from the switch. Its link stays up, so its node notices no change of network.
func (c *classroom) unplug(i int) {
	run(c.t, "", "ip", "-n", c.centre, "link", "set", c.ports[i], "nomaster")
}

func (c *classroom) plug(i int) {
	run(c.t, "", "ip", "-n", c.centre, "link", "set", c.ports[i], "master", "switch")
}

// thinGroup is a room from which most members go away.
type thinGroup struct {
	members []*member
	present []int // indexes of members
	leave   func(i int)
	back    func(i int)
	traffic func(i int) float64 // the bytes that a member has sent and received so far
}

// thin returns the group of a classroom from which all but the present members go away.
func (c *classroom) thin(present []int, a absence) *thinGroup {
	for _, i := range present {
		c.runAt(i, "ip", "neighbour", "flush", "dev", "air", "nud", "permanent") // so that ARP counts
	}
	return &thinGroup{
		members: c.members,
		present: present,
		leave:   func(i int) { a.leave(c, i) },
		back:    func(i int) { a.back(c, i) },
		traffic: func(i int) float64 {
			u := c.used(c.members[i : i+1])
			return u.bytes + u.received
		},
	}
}

// situation is a group to measure.
type situation struct {
	name  string
	build func(t *testing.T, program string) *thinGroup
}

// fiveOnALAN is a room on a local network. Its first member is the creator, and its last has the highest rank.
func fiveOnALAN(order chat.Order, present []int, a absence) situation {
	const size = 5
	build := func(t *testing.T, program string) *thinGroup {
		c := newClassroom(t, size)
		c.use(program)
		c.arrive(string(order))
		c.say(0)
		return c.thin(present, a)
	}
	return situation{fmt.Sprintf("%s, %d of %d away, %s", order, size-len(present), size, a.name), build}
}

// newThinClass returns a room of 30 in which two members have just started. The others closed their programs earlier.
func newThinClass(t *testing.T, program string) *thinGroup {
	c, present := newClassroom(t, 30), []int{1, 2}
	c.use(program)
	c.enter(c.members[0], "--bootstrap")
	invite := c.members[0].expect("ready", 1, event("ready")).Invite
	for i := 1; i < len(c.members); i++ {
		c.enter(c.members[i], "--join", invite)
		c.members[i].expect("the room", 1, isJoined)
		if !slices.Contains(present, i) {
			c.members[i].stop()
		}
	}
	c.members[0].stop()
	for _, i := range present {
		c.members[i].stop()
		c.enter(c.members[i])
		c.members[i].expect("ready", 1, event("ready"))
	}
	return c.thin(present, absence{leave: func(*classroom, int) {}, back: closedProgram.back})
}

// newThinFamily returns a room of five homes that find each other through the internet search. Two of them stay.
func newThinFamily(w *internet, program string) *thinGroup {
	g := &thinGroup{present: []int{1, 2}}
	var homes []*home
	for i := range 5 {
		h := w.home(fmt.Sprint("n", i+1), []homeKind{plainHome, upnpHome}[i%2])
		h.release = program
		if i == 0 {
			h.upWithDHT("--bootstrap")
		} else {
			h.upWithDHT("--join", homes[0].invite())
			h.joined()
		}
		homes, g.members = append(homes, h), append(g.members, h.member)
	}
	for _, h := range homes {
		h.waitUntil("all are connected", func() bool { return h.connected() == len(homes)-1 })
	}
	g.leave = func(i int) { homes[i].stop() }
	g.back = func(i int) { homes[i].upWithDHT() }
	g.traffic = func(i int) float64 {
		dht, other := homes[i].traffic()
		return float64(dht + other)
	}
	return g
}

func (g *thinGroup) absent() (indexes []int) {
	for i := range g.members {
		if !slices.Contains(g.present, i) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// read returns the traffic of each present member.
func (g *thinGroup) read() (bytes []float64) {
	for _, i := range g.present {
		bytes = append(bytes, g.traffic(i))
	}
	return bytes
}

// timeReturns brings members back one after the other, and returns the milliseconds until each is connected.
func (g *thinGroup) timeReturns() (took []int64) {
	witness, absent := g.members[g.present[0]], g.absent()
	for _, i := range absent[:min(len(absent), maxReturns)] {
		isBack := func(l line) bool {
			return l.Event == "peer" && l.NodeID == g.members[i].name && l.State == "connected"
		}
		before, began := witness.count(isBack), time.Now()
		g.back(i)
		took = append(took, witness.expect("the return", before+1, isBack).at.Sub(began).Milliseconds())
	}
	return took
}

// greatestRise returns the largest difference between two readings of the same members.
func greatestRise(before, after []float64) (most float64) {
	for i := range before {
		most = max(most, after[i]-before[i])
	}
	return most
}

// measure lets the absent members leave, logs the traffic of those who stay, and then times some returns.
func (g *thinGroup) measure(t *testing.T) {
	avoidHourlyDigests(absenceSettles + absenceCounted)
	atStart := g.read()
	for _, i := range g.absent() {
		g.leave(i)
	}
	time.Sleep(absenceSettles)
	settled := g.read()
	time.Sleep(absenceCounted)
	perDay := greatestRise(settled, g.read()) / absenceCounted.Hours() * 24
	t.Logf("a member sends and receives %.1f MB in the first four minutes, and then %.1f MB a day",
		greatestRise(atStart, settled)/1e6, perDay/1e6)
	t.Logf("connected %v ms after each return", g.timeReturns())
}

// TestMeasureAbsence prints what absent members cost those who stay, and how soon a member who returns is connected.
// The groups are measured side by side, each in a network of its own.
func TestMeasureAbsence(t *testing.T) {
	if *idleRooms == 0 {
		t.Skip("make rest runs it")
	}
	programs, two := measuredPrograms(t), []int{1, 2}
	world := newInternet(t).withDHT(smallDHT)
	situations := []situation{
		{"28 of 30 away", newThinClass},
		{"3 of 5 homes away", func(t *testing.T, program string) *thinGroup { return newThinFamily(world.during(t), program) }},
		fiveOnALAN(chat.Leader, two, closedProgram),
		fiveOnALAN(chat.Lamport, two, behindFirewall),
		fiveOnALAN(chat.Leader, []int{0, 4}, switchedOff),
		fiveOnALAN(chat.Lamport, two, asleep),
		fiveOnALAN(chat.Leader, two, cutOff),
		fiveOnALAN(chat.Leader, []int{0, 1, 2, 3}, closedProgram),
		fiveOnALAN(chat.Leader, []int{1}, closedProgram.backAs(programs[len(programs)-1])),
	}
	var groups sync.WaitGroup
	for _, s := range situations {
		for _, program := range programs {
			isBuilt := make(chan struct{})
			built := sync.OnceFunc(func() { close(isBuilt) })
			groups.Go(func() {
				defer built()
				t.Run(s.name+"/"+filepath.Base(program), func(t *testing.T) {
					g := s.build(t, program)
					built()
					g.measure(t)
				})
			})
			<-isBuilt // joining is the costly part, so the groups take turns
		}
	}
	groups.Wait()
}
