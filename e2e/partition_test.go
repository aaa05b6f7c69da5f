//go:build e2e

package e2e

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

func TestWindowShowsMergeBannerAfterPartitionHeals(t *testing.T) {
	street := newStreet(t)
	home, next := street.neighbours()
	n1 := home.member("n1")
	w := newWindow(newDesktop(t), next.member("ana"), "")
	both := []*member{n1, w.member}
	w.open("--join", n1.up("--bootstrap").Invite)
	w.introduce("Ana")
	w.shows("lobby")
	bruno := n1.attach("Bruno", "--follow")
	say := func(text string) {
		w.write(text)
		w.keys("Return")
		w.has("lobby", text)
	}
	say("together")
	n1.has("lobby", "together")
	stands(t, "nobody is waited for", "lobby", both, func(s standing) bool { return s.Tentative == 0 && len(s.WaitingFor) == 0 })

	street.ip("-n", home.namespace, "link", "set", "cable", "down")
	parted := time.Now()
	for _, m := range both {
		eventually(t, m.name+" misses the other", func() bool { return strings.Contains(m.command("rooms"), "1 of 2 online") })
	}
	const each = 3
	for i := range each {
		say(fmt.Sprintf("Ana alone %d", i))
		fmt.Fprintf(bruno.stdin, "Bruno alone %d\n", i)
		n1.has("lobby", fmt.Sprintf("Bruno alone %d", i))
	}
	eventually(t, "the window says whom it waits for", func() bool {
		r, ok := w.room("lobby")
		return ok && r.Waiting.Reason == chat.WaitNobody && slices.Equal(r.Waiting.Members, []string{"Bruno"})
	})
	w.still()
	w.picture("apart")
	const shown = 6 * time.Second // after which a line below is known to come from apart
	said := time.Now()
	eventually(t, "a while", func() bool { return time.Since(said) > shown })
	if s := w.standings()[0]; s.Tentative < each { // n1, who votes alone, goes on without the window
		t.Errorf("%d messages are tentative in the window while parted, want %d or more", s.Tentative, each)
	}

	street.ip("-n", home.namespace, "link", "set", "cable", "up")
	stands(t, "together again, all is final", "lobby", both, func(s standing) bool { return s.Tentative == 0 && len(s.WaitingFor) == 0 && s.Diverged == 0 })
	merge := w.merge("lobby")
	if merge.Count != each || merge.From.Before(parted.Add(-time.Minute)) || merge.To.Before(said) {
		t.Errorf("the banner tells of %d messages from %s to %s; parted at %s", merge.Count, merge.From, merge.To, parted)
	}
	lines := n1.listed("--room", "lobby")
	i := slices.IndexFunc(lines, func(l line) bool { return l.ID == merge.Before })
	if !slices.Equal(lines, w.listed("--room", "lobby")) {
		t.Error("the two hold other histories")
	} else if i < 0 || !strings.HasPrefix(lines[i].Text, "Bruno alone") {
		t.Errorf("the banner stands above %d", i)
	}
	w.still()
	w.picture("merged")
	w.keys("alt+F4")
	w.ends()
}

// merge waits for the one banner of a room that tells of a separation.
func (w *window) merge(name string) (merge chat.Merge) {
	w.screen.t.Helper()
	eventually(w.screen.t, "the banner", func() bool {
		r, ok := w.room(name)
		if !ok || len(r.Merges) != 1 {
			return false
		}
		merge = r.Merges[0]
		return true
	})
	return merge
}
