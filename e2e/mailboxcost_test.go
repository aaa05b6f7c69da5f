//go:build e2e

package e2e

import (
	"flag"
	"fmt"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/client"
)

var (
	roomsMeasured   = flag.Int("rooms", 0, "how many rooms a measurement gives a mailbox")
	membersMeasured = flag.Int("members", 10, "of each of these rooms; at least 6")
)

// TestMeasureAMailbox prints what a mailbox costs at rest, with rooms of the same members. It also prints how
// soon a member that returns has 10,000 messages from it, and from another member.
func TestMeasureAMailbox(t *testing.T) {
	const rest, settleDown, missed = 2 * time.Minute, 75 * time.Second, 10_000
	if *roomsMeasured == 0 {
		t.Skip("make mailbox runs it")
	}
	box := newMember(t, "box")
	link := box.up("--mailbox").Mailbox
	var members []*member
	var nodes []*client.Client
	for i := range max(6, *membersMeasured) {
		m := newMember(t, fmt.Sprint("n", i))
		m.up()
		node, err := client.Local(m.dir)
		must(t, err)
		defer node.Close()
		members, nodes = append(members, m), append(nodes, node)
	}
	for i := range *roomsMeasured {
		name := fmt.Sprint("room-", i)
		_, err := nodes[0].CreateRoom(t.Context(), name, chat.Leader)
		must(t, err)
		eventually(t, "the mailbox answers", func() bool { // eleven nodes may be too much for the machine
			_, err = nodes[0].AddMailbox(t.Context(), chat.MailboxOptions{Room: name, Link: link, Settle: true})
			return err == nil
		})
		invite, err := nodes[0].Invite(t.Context(), chat.InviteOptions{Room: name})
		must(t, err)
		for _, node := range nodes[1:] {
			_, err := node.JoinRoom(t.Context(), invite)
			must(t, err)
		}
		for k, m := range members {
			m.untilRoom(name, "it has joined", func(r chat.Room) bool { return r.State == chat.Joined })
			_, err := nodes[k].Send(t.Context(), chat.Draft{Room: name, Username: m.name, Text: "Hello."})
			must(t, err)
		}
	}
	rests := func(online string) {
		time.Sleep(settleDown)
		pid := box.cmd.Process.Pid
		before := spent(t, pid)
		time.Sleep(rest)
		t.Logf("%d rooms, %s: %.2f%% of a core, %d MB", *roomsMeasured, online, 100*float64(spent(t, pid)-before)/float64(rest), memory(t, pid))
	}
	rests("all online")
	for _, m := range members {
		m.kill()
	}
	rests("nobody online")

	// Whoever hands the messages on settles all rooms, and the members have missed nothing else: both cases are the same work.
	ana := members[0]
	votes := func(m *member, atMailbox bool) {
		for i := range *roomsMeasured {
			m.untilRoom(fmt.Sprint("room-", i), "the votes have moved", func(r chat.Room) bool { return r.Mailboxes[0].Votes == atMailbox })
		}
	}
	returns := func(room, from string, gone *member) {
		for _, m := range members[1:6] {
			m.alone(func() {
				votes(m, gone != box)
				time.Sleep(5 * time.Second)
			})
		}
		for sent := 0; sent < missed; sent += 100 {
			for _, o := range nodes[0].SendAll(t.Context(), slices.Repeat([]chat.Draft{{Room: room, Username: ana.name, Text: "A sentence of the kind that people write."}}, 100)) {
				must(t, o.Err)
			}
		}
		ana.types(ana.name, room, "The last one.")
		gone.kill()
		time.Sleep(15 * time.Second) // the rooms come to rest
		var took []time.Duration
		for _, m := range members[1:6] {
			began := time.Now()
			m.up()
			m.untilRoom(room, "it has all", func(r chat.Room) bool { return r.Last.State == chat.Final && r.Last.Text == "The last one." })
			took = append(took, time.Since(began).Round(10*time.Millisecond))
			m.kill()
		}
		slices.Sort(took)
		t.Logf("%d messages from %s: median %s of %s", missed, from, took[len(took)/2], took)
	}
	ana.up()
	returns("room-0", "the mailbox", ana)
	ana.up()
	for i := range *roomsMeasured {
		must(t, nodes[0].Settle(t.Context(), chat.SettleOptions{Room: fmt.Sprint("room-", i), Who: ana.name, On: true}))
		must(t, nodes[0].Settle(t.Context(), chat.SettleOptions{Room: fmt.Sprint("room-", i), Who: box.name}))
	}
	votes(ana, false)
	returns("room-1", "a member", box)
}
