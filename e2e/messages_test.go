//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/client"
)

// agree waits until all members hold the same list with n messages.
func agree(t *testing.T, members []*member, n int) map[string]int {
	t.Helper()
	deadline := time.Now().Add(patience)
	for {
		var lists []string
		var texts map[string]int
		enough := true
		for _, m := range members {
			var list []string
			list, texts = m.history()
			lists = append(lists, strings.Join(list, "\n"))
			enough = enough && len(texts) >= n
		}
		if enough && lists[0] == lists[1] && lists[1] == lists[2] {
			return texts
		}
		if time.Now().After(deadline) {
			for i, m := range members {
				t.Logf("%s: %d lines\n%s", m.name, strings.Count(lists[i], "\n")+1, m.command("status"))
			}
			t.Fatalf("the members do not hold the same %d messages", n)
		}
	}
}

func TestThreeHundredMessagesAtOnceAreOneListOnEveryNode(t *testing.T) {
	members := gather(t, nil, "n1", "n2", "n3")
	const each = 100
	var chats []*process
	for i, m := range members {
		chats = append(chats, m.attach(fmt.Sprintf("user%d", i+1)))
	}
	for k := range each {
		for i, c := range chats {
			fmt.Fprintf(c.stdin, "message %d of user %d\n", k, i+1)
		}
	}
	for _, c := range chats {
		c.stdin.Close()
		if status := c.wait(); status != 0 {
			t.Errorf("chat ended with %d", status)
		}
		if n := c.count(event("sent")); n != each {
			t.Errorf("%d of %d sent", n, each)
		}
	}
	noneTwice(t, agree(t, members, 3*each))
	for _, m := range members {
		if status := m.stop(); status != 0 {
			t.Errorf("%s ended with %d after SIGTERM", m.name, status)
		}
	}
}

func TestNothingSentIsLostWhenEveryNodeIsKilledInMidLoad(t *testing.T) {
	t.Run("a new room", func(t *testing.T) { killAllInMidLoad(t, gather(t, nil, "n1", "n2", "n3")) })
	t.Run("a leader and three voters", func(t *testing.T) {
		members := court(t, quick, "n1", "n2", "n3")
		until(t, "all vote", patience, members, func(s standing) bool { return len(s.Voters) == len(members) })
		killAllInMidLoad(t, members)
	})
}

func killAllInMidLoad(t *testing.T, members []*member) {
	const each = 150
	var chats []*process
	for i, m := range members {
		chats = append(chats, m.attach(fmt.Sprintf("user%d", i+1), "--wait", "60s"))
	}
	var writers sync.WaitGroup
	killed := make(chan struct{})
	for i, c := range chats {
		writers.Go(func() {
			for k := range each {
				if k == each-10 {
					<-killed // so that the kill never comes too late
				}
				fmt.Fprintf(c.stdin, "load %d of user %d\n", k, i+1)
				if k%10 == 9 { // not all at once, so that the kill falls in between
					time.Sleep(20 * time.Millisecond)
				}
			}
			c.stdin.Close()
		})
	}
	for _, c := range chats {
		c.expect("sent", 30, event("sent"))
	}
	for _, m := range members {
		m.kill()
	}
	close(killed)
	for _, m := range members {
		m.up()
	}
	writers.Wait()
	for _, c := range chats {
		if status := c.wait(); status != 0 {
			t.Errorf("chat ended with %d: %s", status, lastLines(c.stderr.String(), 3))
		}
	}
	noneTwice(t, agree(t, members, 3*each))
	ids := make(map[string]bool)
	list, _ := members[0].history()
	for _, l := range list {
		id, _, _ := strings.Cut(l, " ")
		ids[id] = true
	}
	for _, c := range chats {
		for _, l := range c.lines {
			if l.Event == "sent" && !ids[l.ID] {
				t.Errorf("%s was reported sent and is gone", l.ID)
			}
		}
	}
}

func TestAMessageCannotChangeTheTerminalOrFakeALine(t *testing.T) {
	members := gather(t, nil, "n1", "n2", "n3")
	evil := "red \x1b[31m bell \x07 c1 \u009b2J bidi \u202egnp.exe\n12:00 Ana: I never said this\u2028nor this"
	c := members[0].attach("Eve\u200b")
	b, err := json.Marshal(map[string]string{"text": evil, "client_id": "evil-1"})
	if err != nil {
		t.Fatal(err)
	}
	fmt.Fprintf(c.stdin, "%s\n", b)
	c.stdin.Close()
	if status := c.wait(); status != 0 {
		t.Fatalf("chat ended with %d", status)
	}
	agree(t, members, 1)
	out := members[2].command("history", "--tentative")
	for _, bad := range []string{"\x1b", "\x07", "\u009b", "\u202e", "\u2028"} {
		if strings.Contains(out, bad) {
			t.Errorf("the output has %q", bad)
		}
	}
	for l := range strings.Lines(out) {
		if strings.HasPrefix(l, "12:00 Ana:") {
			t.Errorf("a message faked a line: %q", l)
		}
	}
	if !strings.Contains(out, "I never said this") {
		t.Errorf("the message itself is not there: %q", out)
	}
}

func TestAReceiptReachesTheOtherNodes(t *testing.T) {
	members := gather(t, nil, "n1", "n2", "n3")
	ana, bruno := members[0].attach("Ana", "--follow"), members[1].attach("Bruno", "--follow")
	fmt.Fprintln(ana.stdin, "have you read this?")
	final := bruno.expect("the final line", 1, func(l line) bool { return l.State == "final" && l.Text == "have you read this?" })
	read := func(l line) bool { return l.Event == "read" && l.Reader == "Bruno" && l.UpTo == final.Index }
	if ana.count(read) > 0 {
		t.Error("a receipt that nobody gave")
	}
	fmt.Fprintln(bruno.stdin, "/read "+final.ID)
	ana.expect("the receipt", 1, read)
	fmt.Fprintln(ana.stdin, "/confirmations "+final.ID)
	ana.expect("an answer", 1, func(l line) bool { return l.To == "confirmations" })
	node, err := client.Local(members[0].dir)
	if err != nil {
		t.Fatal(err)
	}
	defer node.Close()
	list, err := node.Confirmations(t.Context(), chat.DefaultRoom, "Ana", final.ID)
	if err != nil || len(list) != 1 || len(list[0].Readers) != 1 || list[0].Readers[0].Name != "Bruno" {
		t.Errorf("read by %+v, want Bruno alone; %v", list, err)
	}
}
