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

var roomsMeasured = flag.Int("rooms", 0, "how many rooms a measurement gives a mailbox")

// TestMeasureAMailbox prints what a mailbox costs at rest, with rooms of the same ten members. It also prints how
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
	for i := range 10 {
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
		_, err = nodes[0].AddMailbox(t.Context(), chat.MailboxOptions{Room: name, Link: link, Settle: true})
		must(t, err)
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
	rests("all ten online")
	for _, m := range members {
		m.kill()
	}
	rests("nobody online")

	ana := members[0]
	ana.up()
	for sent := 0; sent < missed; sent += 100 {
		for _, o := range nodes[0].SendAll(t.Context(), slices.Repeat([]chat.Draft{{Room: "room-0", Username: ana.name, Text: "A sentence of the kind that people write."}}, 100)) {
			must(t, o.Err)
		}
	}
	ana.types(ana.name, "room-0", "The last one.")
	returns := func(m *member, from string) {
		m.up()
		began := time.Now()
		m.untilRoom("room-0", "it has all", func(r chat.Room) bool { return r.Total > missed && r.Last.Text == "The last one." })
		t.Logf("%d messages from %s: %.1f s", missed, from, time.Since(began).Seconds())
		m.kill()
	}
	ana.kill()
	returns(members[1], "the mailbox")
	box.kill()
	ana.up()
	returns(members[2], "a member")
}
