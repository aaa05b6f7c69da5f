//go:build e2e

package e2e

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/storage"
	"tertulia/storage/datakey"
)

// uses adds a mailbox to the lobby, and waits until all have met it and it votes if it is to.
func (m *member) uses(link string, settle bool, others ...*member) {
	m.t.Helper()
	m.command("mailbox", "add", link, "--room", "lobby", fmt.Sprint("--settle=", settle))
	for _, each := range append(others, m) {
		each.untilRoom("lobby", "the mailbox is in use", func(r chat.Room) bool {
			return len(r.Mailboxes) == 1 && r.Mailboxes[0].Online && r.Mailboxes[0].Votes == settle
		})
	}
	if settle {
		stands(m.t, "it votes alone", "lobby", append(others, m), func(s standing) bool { return len(s.Voters) == 1 })
	}
}

func (m *member) untilRoom(ref, what string, so func(chat.Room) bool) {
	m.t.Helper()
	node, err := client.Local(m.dir)
	must(m.t, err)
	defer node.Close()
	eventually(m.t, what+" at "+m.name, func() bool {
		r, err := node.Room(m.t.Context(), ref)
		return err == nil && so(r)
	})
}

// alone starts a member, lets it do something, and kills it.
func (m *member) alone(do func()) {
	m.t.Helper()
	m.up()
	do()
	m.kill()
}

// roomKeys returns the keys of all rooms of a member that does not run.
func (m *member) roomKeys() (keys []string) {
	m.t.Helper()
	store, err := storage.Open(m.dir, datakey.Access{})
	must(m.t, err)
	defer store.Close()
	rooms, err := store.Rooms(context.Background())
	must(m.t, err)
	for _, r := range rooms {
		held, err := store.Keys(context.Background(), r.ID)
		must(m.t, err)
		for _, k := range held {
			keys = append(keys, string(k[:]))
		}
	}
	return keys
}

// knowsNoneOf stops a mailbox, and checks that neither its answers, its log nor its decrypted disk have any of some secrets.
func (m *member) knowsNoneOf(secrets ...string) {
	m.t.Helper()
	told := m.command("status", "--json") + m.command("rooms", "--json") + m.command("mailbox", "rooms", "--json")
	m.stop()
	if m.traces("lobby") == nil {
		m.t.Error("the name of the room, which is in plain text, is not found: the search proves nothing")
	}
	for _, s := range secrets {
		if files := m.traces(s); files != nil || strings.Contains(told+m.stderr.String(), s) {
			m.t.Errorf("the mailbox knows %q; on its disk: %v", s, files)
		}
	}
}

func TestFiveWhoAreNeverOnlineTogetherHaveOneFinalOrder(t *testing.T) {
	t.Parallel()
	box, members := newMember(t, "box"), peers(t, "n1", "n2", "n3", "n4", "n5")
	members[0].uses(box.up("--mailbox", "--log", "debug").Mailbox, true, members[1:]...)
	for _, m := range members {
		m.kill()
	}
	content := rand.Text()
	path := writtenFile(t, "secret-plan.txt", bytes.Repeat([]byte(content), 20_000))
	var file string
	for i, m := range members {
		m.alone(func() {
			if m.types(m.name, "lobby", "a secret of "+m.name); i == 0 {
				file = m.shares(m.name, "lobby", path, "a secret file")
				m.untilRoom("lobby", "the mailbox has the file", func(r chat.Room) bool { return r.Last.Mailed })
			} else {
				m.saves(m.name, "lobby", file, path)
			}
		})
	}
	box.kill()
	box.up("--log", "debug")
	ana, gone := members[0], members[4]
	ana.alone(func() {
		ana.command("members", "remove", "lobby", gone.name)
		ana.types(ana.name, "lobby", "a secret under a new key")
	})
	gone.alone(func() {
		gone.untilRoom("lobby", "it knows of its removal", func(r chat.Room) bool { return r.Waiting.Reason == chat.WaitRemoved })
		if strings.Contains(gone.command("history", "lobby", "--tentative"), "under a new key") {
			t.Error("the removed member reads on")
		}
	})
	var first []string
	for _, m := range members[:4] {
		m.alone(func() {
			m.settles("lobby", "a secret under a new key")
			list, texts := m.history()
			if noneTwice(t, texts); first == nil {
				first = list
			}
			if len(texts) != len(members)+2 || !slices.Equal(list, first) {
				t.Errorf("%s has\n%s\nand %s\n%s", m.name, strings.Join(list, "\n"), ana.name, strings.Join(first, "\n"))
			}
		})
	}
	keys := ana.roomKeys()
	if len(keys) < 2 {
		t.Errorf("after a removal, the room has %d keys", len(keys))
	}
	box.knowsNoneOf(append(keys, "a secret", "secret-plan", content)...)
}

func TestDirectMessagesPassThroughMailboxWhenPeersAreNeverOnlineTogether(t *testing.T) {
	t.Parallel()
	box, two := newMember(t, "box"), gather(t, nil, "n1", "n2")
	ana, bob, link := two[0], two[1], box.up("--mailbox").Mailbox
	ana.types("Ana", "lobby", "hello")
	bob.command("mailbox", "add", link, "--settle")
	bob.types("Bob", "lobby", "write to me")
	ana.settles("lobby", "write to me")
	bob.kill()
	ana.command("rooms", "direct", "Bob", "--username", "Ana")
	ana.types("Ana", "Bob", "a secret question")
	ana.untilRoom("Bob", "the message has its tick", func(r chat.Room) bool { return r.Last.Mailed })
	stands(t, "the mailbox votes alone", "Bob", two[:1], ledBy("box", 1))
	ana.kill()
	bob.alone(func() {
		bob.untilRoom("Ana", "the request is here", func(r chat.Room) bool { return r.Waiting.Reason == chat.WaitRequest })
		bob.command("rooms", "accept", "Ana")
		bob.settles("Ana", "a secret question")
		bob.types("Bob", "Ana", "a secret answer")
	})
	ana.alone(func() { ana.settles("Bob", "a secret answer") })
	box.stop()
	for _, s := range append(ana.roomKeys(), "a secret") {
		if files := box.traces(s); files != nil {
			t.Errorf("the mailbox has %q in %v", s, files)
		}
	}
}

func TestMailboxStoresAndRelaysForPeersBehindStrictRouters(t *testing.T) {
	town := newStreet(t)
	box := town.open().member("box")
	ana, bruno := town.behind(strictRouter).member("ana"), town.behind(strictRouter).member("bruno")
	ana.up("--bootstrap")
	ana.uses(box.up("--mailbox").Mailbox, true)
	invite := strings.TrimSpace(ana.command("invite", "lobby"))
	ana.types("Ana", "lobby", "welcome")
	ana.kill()

	bruno.up("--join", invite)
	bruno.untilRoom("lobby", "the request waits", func(r chat.Room) bool { return r.Waiting.Reason == chat.WaitMailbox })
	bruno.kill()
	ana.alone(func() {
		ana.untilRoom("lobby", "Bruno is admitted", func(r chat.Room) bool { return r.Members == 2 })
		ana.types("Ana", "lobby", "you are in")
	})
	bruno.up()
	bruno.joined()
	bruno.settles("lobby", "welcome")
	bruno.types("Bruno", "lobby", "thanks")

	ana.up()
	ana.settles("lobby", "thanks")
	eventually(t, "a way through the mailbox", func() bool {
		connected, relayed := bruno.way("ana")
		return connected && relayed
	})
}

func TestTheNodeOfAReleaseWorksInRoomWithMailboxAndSendsItNoKey(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		old, ana, bob, box := newMember(t, "old").with(release), newMember(t, "ana"), newMember(t, "bob"), newMember(t, "box")
		meet([]*member{old, ana, bob}, nil)
		old.command("members", "promote", "lobby", "ana")
		ana.untilRoom("lobby", "it is an administrator", func(r chat.Room) bool { return r.Admin })
		ana.uses(box.up("--mailbox").Mailbox, false, bob)
		old.command("members", "remove", "lobby", "bob") // so it writes a new key for all that it takes for members
		old.types("Olga", "lobby", "a secret of "+filepath.Base(release))
		ana.types("Ana", "lobby", "a secret answer")
		old.settles("lobby", "a secret answer")
		ana.untilRoom("lobby", "the mailbox has it", func(r chat.Room) bool { return r.Last.Mailed })
		ana.stop()
		box.knowsNoneOf(append(ana.roomKeys(), "a secret")...)
	})
}
