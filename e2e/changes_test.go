//go:build e2e

package e2e

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// reads returns how the messages of the lobby read at a member, as far as people can change them.
func (m *member) reads(args ...string) string {
	m.t.Helper()
	var b strings.Builder
	for text := range strings.SplitSeq(m.command(append([]string{"history", "--json"}, args...)...), "\n") {
		var l struct {
			Event, ID, Text string
			Edited, Pinned  bool
			DeletedBy       string `json:"deleted_by"`
			Reactions       []struct {
				Emoji string
				By    []string
			}
		}
		if json.Unmarshal([]byte(text), &l) == nil && l.Event == "message" {
			fmt.Fprintf(&b, "%+v\n", l)
		}
	}
	return b.String()
}

// What three members edit, delete, pin and react to while they are apart reads the same everywhere once they meet,
// and no disk has what they deleted.
func TestChangesMadeWhileDisconnectedConvergeOnAllNodes(t *testing.T) {
	members := gather(t, nil, "n1", "n2", "n3")
	// Each deletes its last message. The index shortens a word by what it shares with the one before, so the end counts.
	words := [4]string{"plugh", "plugh", "plugh", "xyzzy"}
	ids := make(map[string][]string) // by who wrote the message
	var all []string
	for _, m := range members {
		for k := range 4 {
			text := fmt.Sprintf("message %d of %s%s", k, m.name, words[k])
			m.say(m.name, text, 1)
			id := m.has("lobby", text+" 0").ID
			ids[m.name], all = append(ids[m.name], id), append(all, id)
		}
	}
	agree(t, members, 12)
	var found []string
	for _, m := range members {
		m.command("search", "message") // has the words indexed
		m.kill()
		found = append(found, m.traces("xyzzy")...)
	}
	if !slices.Contains(found, "tertulia.recent") || !slices.Contains(found, "tertulia.db-wal") {
		t.Fatalf("the test looks in the wrong places: only %q have the text", found)
	}
	chance := rand.New(rand.NewPCG(1, 2))
	for _, m := range members {
		m.up()
		c := m.attach(m.name)
		for k := range 34 {
			own, other := ids[m.name][k%4], all[chance.IntN(len(all))]
			change := map[string]any{"react": other, "emoji": []string{"👍", "🎉"}[k%2], "on": k%5 > 0}
			switch {
			case k == 33:
				change = map[string]any{"delete": ids[m.name][3]}
			case k%3 == 0:
				change = map[string]any{"edit": own, "text": fmt.Sprintf("%s says %d%s", m.name, k, words[k%4])}
			case k%4 == 0:
				change = map[string]any{"pin": other, "on": k%16 > 0}
			}
			b, err := json.Marshal(change)
			if err != nil {
				t.Fatal(err)
			}
			fmt.Fprintf(c.stdin, "%s\n", b)
		}
		c.stdin.Close()
		if status := c.wait(); status != 0 {
			t.Errorf("chat ended with %d", status)
		}
		if n := c.count(event("sent")); n != 34 {
			t.Errorf("%s: %d of 34 changes were taken", m.name, n)
		}
		m.kill()
	}
	for _, m := range members {
		m.up()
	}
	eventually(t, "all read the same", func() bool {
		want := members[0].standing()
		for _, m := range members {
			if s := m.standing(); s.Tentative > 0 || s.OrderHash != want.OrderHash || s.FinalIndex < 12+3*34 {
				return false
			}
		}
		return members[0].reads() == members[1].reads() && members[0].reads() == members[2].reads()
	})
	for _, m := range members {
		eventually(t, "no file of "+m.name+" has a deleted text", func() bool { return len(m.traces("xyzzy")) == 0 })
		eventually(t, "its database has the other texts", func() bool { return slices.Contains(m.traces("plugh"), "tertulia.db") })
	}
	read := members[0].reads()
	for _, want := range []string{"Edited:true", "Pinned:true", "DeletedBy:n1", "DeletedBy:n2", "DeletedBy:n3", "👍"} {
		if !strings.Contains(read, want) {
			t.Errorf("nothing has %s:\n%s", want, read)
		}
	}
}
