//go:build e2e

package e2e

import (
	"context"
	"flag"
	"fmt"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/client"
)

var (
	idleRooms = flag.Int("idle-rooms", 0, "measure three idle members with one room, and with so many; 0: measure nothing")
	// Released versions reach their lowest heartbeat rate after three minutes.
	idleAfter = flag.Duration("idle-after", 190*time.Second, "how long after the last message that measurement begins")
	// The Go runtime collects the garbage of an idle program every two minutes.
	idleFor = flag.Duration("idle-for", 2*time.Minute, "how long it lasts")
)

// trio is three members of one program who share all their rooms.
type trio struct {
	*classroom
	name  string
	rooms []string

	orders []chat.Order // rooms[i] has the order orders[i%len(orders)]
}

// newTrio returns members who have written a message in each room. The rooms take turns in the given orders.
func newTrio(t *testing.T, program string, rooms int, orders ...chat.Order) *trio {
	g := &trio{
		classroom: newClassroom(t, 3),
		name:      fmt.Sprintf("%s, %d %v", filepath.Base(program), rooms, orders),
		orders:    orders,
	}
	g.use(program)
	for _, m := range g.members {
		g.enter(m)
	}
	g.connect()
	creator := g.clients[0]
	for i := range rooms {
		room, err := creator.CreateRoom(t.Context(), fmt.Sprint("room ", i), orders[i%len(orders)])
		g.check(err)
		invite, err := creator.Invite(t.Context(), chat.InviteOptions{Room: room.ID})
		g.check(err)
		for _, guest := range g.clients[1:] {
			_, err := guest.JoinRoom(t.Context(), invite)
			g.check(err)
		}
		for _, m := range g.members[1:] {
			m.expect("the room", i+1, func(l line) bool { return l.Event == "room" && l.State == "joined" })
		}
		g.rooms = append(g.rooms, room.ID)
		g.sayFinal(creator, room.ID)
	}
	return g
}

// sayFinal sends a message, and waits until it is final at its author.
func (g *trio) sayFinal(author *client.Client, room string) {
	ctx, cancel := context.WithTimeout(g.t.Context(), patience)
	defer cancel()
	s, err := author.Attach(ctx, client.Attach{Room: room})
	g.check(err)
	defer s.Close()
	sent, err := author.Send(ctx, chat.Draft{Room: room, Username: "ana", Text: "hello"})
	g.check(err)
	for s.Next() {
		if s.Message.ID == sent.ID && s.Message.State == chat.Final {
			return
		}
	}
	g.t.Fatalf("%s: a message stays tentative", g.name)
}

// afterPowerLoss returns how long a message takes to become final when the leader has stopped without a word.
func (g *trio) afterPowerLoss() time.Duration {
	name := g.members[0].standing().Leader
	leader := slices.IndexFunc(g.members, func(m *member) bool { return m.name == name })
	process := g.members[leader].cmd.Process
	g.check(process.Signal(syscall.SIGSTOP))
	defer process.Signal(syscall.SIGCONT)
	began := time.Now()
	g.sayFinal(g.clients[(leader+1)%len(g.clients)], g.rooms[0])
	return time.Since(began)
}

// afterRestart stops a member, and returns the time from its next start until a message of it is final in a room.
func (g *trio) afterRestart(m *member, room string) time.Duration {
	m.stop()
	time.Sleep(3 * time.Second) // the others go on without the member
	began := time.Now()
	g.enter(m)
	m.expect("ready", 1, event("ready"))
	local, err := client.Local(m.dir)
	g.check(err)
	defer local.Close()
	g.sayFinal(local, room)
	return time.Since(began)
}

// logRestarts restarts each member once for each order, and writes in the first, the middle and the last room of that order.
// The orders are kept apart, because a member that has just returned waits longer in Lamport order (L8).
func (g *trio) logRestarts() {
	roomsPerOrder := len(g.rooms) / len(g.orders)
	for first, order := range g.orders {
		var took []int64
		for i, m := range g.members {
			nth := i * (roomsPerOrder - 1) / 2
			room := g.rooms[first+nth*len(g.orders)]
			took = append(took, g.afterRestart(m, room).Milliseconds())
		}
		g.t.Logf("%s: from a restart to a final message in %s order, for each member: %v ms", g.name, order, took)
	}
}

// avoidHourlyDigests waits until a period of the given length can pass without the first minute of an hour. Idle rooms
// compare their entries in that minute, which a short measurement would scale to a day as if it happened all the time.
func avoidHourlyDigests(period time.Duration) {
	const roundLasts = time.Minute + 5*time.Second
	hour := time.Now().Add(period).Truncate(time.Hour)
	time.Sleep(time.Until(hour.Add(roundLasts)))
}

// TestMeasureRest prints what idle members cost, and how soon a message is final after the rest. All groups rest at
// the same time, each in a network of its own.
func TestMeasureRest(t *testing.T) {
	if *idleRooms == 0 {
		t.Skip("make rest runs it")
	}
	var groups []*trio
	for _, program := range measuredPrograms(t) {
		groups = append(groups,
			newTrio(t, program, 1, chat.Leader),
			newTrio(t, program, 1, chat.Lamport),
			newTrio(t, program, *idleRooms, chat.Leader, chat.Lamport),
		)
	}
	t.Log("the rest begins")
	time.Sleep(*idleAfter)
	avoidHourlyDigests(*idleFor)
	var before []usage
	for _, g := range groups {
		before = append(before, g.used(g.members))
	}
	time.Sleep(*idleFor)
	for i, g := range groups {
		u := g.used(g.members).since(before[i])
		memberSeconds := float64(len(g.members)) * idleFor.Seconds()
		perDay := (u.bytes + u.received) / memberSeconds * (24 * time.Hour).Seconds()
		t.Logf("%s: a member sends and receives %.1f MB a day, and uses %.3f%% of a core",
			g.name, perDay/1e6, 100*u.processor.Seconds()/memberSeconds)
	}
	for _, g := range groups {
		if len(g.rooms) == 1 {
			t.Logf("%s: final %d ms after the leader lost power", g.name, g.afterPowerLoss().Milliseconds())
		}
	}
	for _, g := range groups {
		g.logRestarts()
	}
}
