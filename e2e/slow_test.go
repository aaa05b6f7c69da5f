//go:build e2e

package e2e

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"
)

var slowFlag = flag.Bool("slow", false, "measure text and transfers on slow links")

// uplink is a room in which the first member has a slow link to the others.
type uplink struct {
	*street
	kbit     int
	listen   string // what follows the IP address in a multiaddr
	centre   string
	slow     string // the namespace of the first member
	invite   string
	members  []*member
	from, to *process // the chats of the first two
}

const (
	overTCP  = "tcp/4001"
	overQUIC = "udp/4001/quic-v1"
)

// newUplink starts the first member and so many others. The link is still fast.
func newUplink(t *testing.T, kbit int, listen string, others int, flags ...string) *uplink {
	u := &uplink{street: newStreet(t), kbit: kbit, listen: listen}
	u.centre = u.newCentre()
	for range 1 + others {
		u.add()
	}
	u.invite = meet(u.members, flags)
	u.from, u.to = u.members[0].attach("Ana"), u.members[1].attach("Bob")
	return u
}

func (u *uplink) add() *member {
	n, name := len(u.members)+1, u.namespace()
	u.join(u.centre, name, "cable", fmt.Sprintf("10.75.0.%d/24", n))
	m := house{u.street, name, fmt.Sprintf("/ip4/10.75.0.%d/%s", n, u.listen)}.member(fmt.Sprint("n", n))
	if u.members = append(u.members, m); n == 1 {
		u.slow = name
	}
	return m
}

// throttle makes the link slow. Its queue holds what is sent in so much time.
func (u *uplink) throttle(queue string) { u.throttleAt(u.slow, "cable", queue) }

func (u *uplink) throttleAt(namespace, plug, queue string) {
	u.ip("netns", "exec", namespace, "tc", "qdisc", "replace", "dev", plug, "root", "tbf", "rate", fmt.Sprint(u.kbit, "kbit"), "burst", "4kb", "latency", queue)
}

// bytesIn returns how many bytes the link carries in a time, headers included.
func (u *uplink) bytesIn(d time.Duration) int { return int(d.Seconds() * float64(u.kbit) * 125) }

// talk has the first member write a line a second until done says so. It returns how long each line took to the second.
func (u *uplink) talk(done func() bool) (delays []time.Duration) {
	began := time.Now()
	for next := began; !done(); time.Sleep(20 * time.Millisecond) {
		if time.Since(began) > 3*patience {
			u.t.Fatal("the transfer does not end")
		}
		if said := time.Now(); said.After(next) {
			text := fmt.Sprintf("line %d.", len(delays))
			fmt.Fprintln(u.from.stdin, text)
			delays, next = append(delays, u.to.expect(text, 1, isText(text)).at.Sub(said)), said.Add(time.Second)
		}
	}
	return delays
}

func isText(text string) func(line) bool {
	return func(l line) bool { return l.Event == "message" && l.Text == text }
}

// peerEvents counts how often a member has seen another in a state.
func (u *uplink) peerEvents(state string) (n int) {
	for _, m := range u.members {
		n += m.count(func(l line) bool { return l.Event == "peer" && l.State == state })
	}
	return n
}

// sendFile sends a file to all others while the first member talks.
func (u *uplink) sendFile(size int) (took time.Duration, delays []time.Duration) {
	chats := []*process{u.to}
	for _, m := range u.members[2:] {
		chats = append(chats, m.attach(m.name))
	}
	path := randomFile(u.t, int64(size))
	id := u.from.sendFile(path, "a photo", u.to)
	began := u.to.expect("the message", 1, says("a photo")).at
	var saved []string
	for _, c := range chats {
		c.expect("the message", 1, says("a photo"))
		saved = append(saved, c.getFile(id))
	}
	here := func(l line) bool { return l.Event == "file" && l.State == "here" }
	delays = u.talk(func() bool { return !slices.ContainsFunc(chats, func(c *process) bool { return c.count(here) == 0 }) })
	for i, c := range chats {
		took = max(took, c.expect("the file", 1, here).at.Sub(began))
		eventually(u.t, "the file is saved", func() bool { _, err := os.Stat(saved[i]); return err == nil })
		sameBytes(u.t, path, saved[i])
	}
	return took, delays
}

func TestTextOvertakesFileOnSlowLinkAndBriefOutageKeepsConnection(t *testing.T) {
	u := newUplink(t, 256, overTCP, 1)
	u.throttle("100ms")
	if _, delays := u.sendFile(u.bytesIn(12 * time.Second)); len(delays) < 5 {
		t.Errorf("only %d lines came before the file, after %v", len(delays), delays)
	}
	suspected := u.peerEvents("suspected")
	u.ip("-n", u.centre, "link", "set", "switch", "down")
	time.Sleep(2 * time.Second) // the pause
	u.ip("-n", u.centre, "link", "set", "switch", "up")
	fmt.Fprintln(u.from.stdin, "again")
	u.to.expect("a line after the pause", 1, isText("again"))
	if u.peerEvents("suspected") == suspected {
		t.Error("nobody has noticed the pause")
	}
	if n := u.peerEvents("left"); n > 0 {
		t.Errorf("a connection was dropped %d times", n)
	}
}

// writeHistory writes texts for which about so many bytes travel.
func (u *uplink) writeHistory(size int) {
	const each, entry = 1000, 1430 // bytes of a text, and of what travels for it
	for i := range size / entry {
		fmt.Fprintln(u.from.stdin, i, strings.Repeat("x", each))
	}
	u.to.expect("the history", 1, isMessage(fmt.Sprint(size/entry-1, " x"), "final"))
}

func isJoined(l line) bool { return l.Event == "room" && l.State == "joined" }

func TestNewcomerOnSlowLinkSeesLiveMessagesWithoutBlockingFinality(t *testing.T) {
	u := newUplink(t, 256, overTCP, 1)
	u.writeHistory(u.bytesIn(25 * time.Second))
	newcomer := u.add()
	u.throttleAt(u.centre, fmt.Sprint("port", u.houses), "100ms")
	newcomer.up("--join", u.invite)
	shows := func(text string) bool {
		return slices.ContainsFunc(newcomer.listed("--tentative"), func(l line) bool { return strings.Contains(l.Text, text) })
	}
	eventually(t, "the preview", func() bool { return shows("xxx") })
	fmt.Fprintln(u.from.stdin, "welcome")
	u.to.expect("the greeting", 1, isMessage("welcome", "final"))
	eventually(t, "the newcomer shows the greeting", func() bool { return shows("welcome") })
	if newcomer.count(isJoined) > 0 {
		t.Error("the greeting has waited for the history")
	}
}

// fetchHistory has a newcomer join over a slow link, after texts that take about so many bytes. Either of the
// other two can serve it, and the first talks meanwhile.
func (u *uplink) fetchHistory(size int, slowSender bool) (took time.Duration, delays []time.Duration) {
	u.writeHistory(size)
	newcomer := u.add()
	if slowSender { // the second member is then reached only by way of the first
		u.ip("-n", newcomer.within[3], "neighbour", "add", "10.75.0.2", "lladdr", "02:00:00:00:00:01", "dev", "cable")
		u.throttle("100ms")
	} else {
		u.throttleAt(u.centre, fmt.Sprint("port", u.houses), "100ms")
	}
	began := newcomer.up("--join", u.invite).at
	delays = u.talk(func() bool { return newcomer.count(isJoined) > 0 })
	return newcomer.expect("the room", 1, isJoined).at.Sub(began), delays
}

func TestTheSpeedOnSlowLinks(t *testing.T) {
	if !*slowFlag {
		t.Skip("a measurement: give -slow")
	}
	for _, kbit := range []int{256, 1000} {
		for _, listen := range []string{overTCP, overQUIC} {
			for _, load := range []string{"file", "two", "bloat", "history", "leader", "down"} {
				t.Run(fmt.Sprintf("%d-%s-%s", kbit, listen[:3], load), func(t *testing.T) { measureUplink(t, kbit, listen, load) })
			}
		}
	}
}

// measureUplink logs the figures of one load: a file, a file for two, a file through a queue of 5 s, a
// history without and with a leader, or a history to a newcomer whose own link is slow.
func measureUplink(t *testing.T, kbit int, listen, load string) {
	receivers, queue, order := 1, "100ms", "lamport"
	switch load {
	case "two":
		receivers = 2
	case "bloat":
		queue = "5s"
	case "leader":
		order = "leader"
	}
	u := newUplink(t, kbit, listen, receivers, "--ordering", order)
	size := u.bytesIn(30 * time.Second)
	var took time.Duration
	var delays []time.Duration
	if load == "history" || load == "leader" || load == "down" {
		took, delays = u.fetchHistory(size, load != "down")
	} else {
		u.throttle(queue)
		took, delays = u.sendFile(size / receivers)
	}
	slices.Sort(delays)
	t.Logf("%d%% of the link; text in %.2f s, at most %.2f s; suspected %d times, dropped %d times", 100*size/u.bytesIn(took),
		delays[len(delays)/2].Seconds(), delays[len(delays)-1].Seconds(), u.peerEvents("suspected"), u.peerEvents("left"))
}
