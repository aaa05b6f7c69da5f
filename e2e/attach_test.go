//go:build e2e

package e2e

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

// attachLink returns a link to a member's node for Ana.
func (m *member) attachLink(more ...string) string {
	m.t.Helper()
	return strings.TrimSpace(m.command(append([]string{"attach-link", "--username", "Ana"}, more...)...))
}

// traveller is Ana on another machine. She numbers what she says, and repeats after a death
// of her client what that had not sent.
type traveller struct {
	t     *testing.T
	dir   string
	links string

	mu     sync.Mutex // guards what follows
	client *process
	said   int
	sent   int    // the first so many are
	read   uint64 // index of the last final message of the clients before
	finals []line // of the clients before
}

func newTraveller(t *testing.T, links ...string) *traveller {
	t.Helper()
	a := &traveller{t: t, dir: filepath.Join(t.TempDir(), "ana"), links: strings.Join(links, ",")}
	a.starts()
	return a
}

func (a *traveller) starts() {
	args := []string{"chat", "--json", "--data", a.dir, "--connect", a.links, "--from", strconv.FormatUint(a.read+1, 10), "--wait", "60s"}
	a.client = start(a.t, nil, built(a.t, "E2E_HEADLESS"), args...)
	for n := a.sent; n < a.said; n++ {
		a.say(n)
	}
}

func (a *traveller) say(n int) {
	fmt.Fprintf(a.client.stdin, "{\"text\":\"ana %d\",\"client_id\":\"c%d\"}\n", n, n) // fails when the client dies
}

// talks says something every few milliseconds until stop is called.
func (a *traveller) talks(every time.Duration) (stop func()) {
	end, ended := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(ended)
		for {
			select {
			case <-end:
				return
			case <-time.After(every):
			}
			a.mu.Lock()
			a.said++
			a.say(a.said - 1)
			a.mu.Unlock()
		}
	}()
	return func() {
		close(end)
		<-ended
	}
}

// dies is the end of the client, without a warning.
func (a *traveller) dies() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.client.kill()
	a.notes()
	a.starts()
}

// notes checks and keeps what the client has printed.
func (a *traveller) notes() {
	a.t.Helper()
	a.client.consecutive()
	states := make(map[string]int)
	for _, l := range a.client.lines {
		switch {
		case l.Event == "sent":
			n, _ := strconv.Atoi(strings.TrimPrefix(l.ClientID, "c"))
			a.sent = max(a.sent, n+1)
			states[l.Event+l.ClientID]++
		case l.State != "":
			states[l.State+l.ID]++
		}
		if l.State == "final" {
			if l.Index != a.read+1 {
				a.t.Errorf("the client went on with message %d after %d", l.Index, a.read)
			}
			a.read, a.finals = l.Index, append(a.finals, l)
		}
	}
	for what, times := range states {
		if times > 1 {
			a.t.Errorf("%s came %d times", what, times)
		}
	}
}

// where returns the node that the client uses.
func (a *traveller) where() (node string) {
	a.client.mu.Lock()
	defer a.client.mu.Unlock()
	for _, l := range a.client.lines {
		if l.Event == "attached" {
			node = l.NodeID
		}
	}
	return node
}

// seconds is how long a test goes on: a few seconds, or E2E_SECONDS.
func seconds(t *testing.T, usual int) time.Duration {
	t.Helper()
	n, err := strconv.Atoi(cmp.Or(os.Getenv("E2E_SECONDS"), strconv.Itoa(usual)))
	if err != nil || n < 1 {
		t.Fatalf("E2E_SECONDS is %q", os.Getenv("E2E_SECONDS"))
	}
	return time.Duration(n) * time.Second
}

// Nodes are killed and started again at random, one at least being up, and so is the client.
func TestMessagesArriveOnceInOrderDespiteNodeAndClientCrashes(t *testing.T) {
	members := peers(t, "n1", "n2", "n3")
	var links []string
	for _, m := range members {
		links = append(links, m.attachLink())
	}
	ana := newTraveller(t, links...)
	ana.client.expect("attached", 1, event("attached"))
	hush := ana.talks(20 * time.Millisecond)

	var gaps []time.Duration
	var down []*member
	deaths := 0
	for end := time.Now().Add(seconds(t, 12)); time.Now().Before(end) || len(gaps) < 3 || deaths < 1; {
		time.Sleep(time.Duration(rand.IntN(500)) * time.Millisecond)
		switch dice := rand.IntN(10); {
		case dice < 2:
			ana.dies()
			deaths++
			ana.client.expect("attached", 1, event("attached"))
		case dice < 5 && len(down) > 0 || len(down) == 2:
			down[0].up(quick...)
			down = down[1:]
		default:
			i := rand.IntN(len(members))
			used, killed := ana.where() == members[i].name, time.Now()
			if slices.Contains(down, members[i]) || !used && rand.IntN(2) == 0 {
				continue
			}
			members[i].kill()
			down = append(down, members[i])
			if used {
				next := ana.client.next("another node", func(l line) bool { return l.Event == "attached" && l.at.After(killed) })
				gaps = append(gaps, next.at.Sub(killed))
			}
		}
	}
	for _, m := range down {
		m.up(quick...)
	}
	hush()
	ana.client.expect("the last message", 1, isMessage(fmt.Sprintf("ana %d", ana.said-1), "final"))
	ana.notes()

	slices.Sort(gaps)
	t.Logf("%d messages, %d deaths of the client, %d moves; without a node for %v (median), %v (worst)", ana.said, deaths, len(gaps), gaps[len(gaps)/2], gaps[len(gaps)-1])
	agree(t, members, ana.said)
	for _, m := range members {
		m.settles("lobby", fmt.Sprintf("ana %d", ana.said-1))
		var heard []string
		for _, l := range m.listed() {
			if strings.HasPrefix(l.Text, "ana ") {
				heard = append(heard, l.Text)
			}
		}
		for n := range ana.said {
			if n >= len(heard) || heard[n] != fmt.Sprintf("ana %d", n) {
				t.Fatalf("%s: message %d of %d is %q", m.name, n, len(heard), heard[min(n, len(heard)-1):min(n+3, len(heard))])
			}
		}
		if len(heard) != ana.said {
			t.Errorf("%s has %d messages of %d", m.name, len(heard), ana.said)
		}
	}
}

func TestKilledClientResendsJournaledMessagesExactlyOnce(t *testing.T) {
	members := gather(t, nil, "n1")
	ana := newTraveller(t, members[0].attachLink())
	ana.client.expect("attached", 1, event("attached"))
	members[0].kill()
	ana.client.expect("detached", 1, event("detached"))
	for n := range 3 {
		ana.say(n)
	}
	eventually(t, "the client has them on its disk", func() bool {
		files, _ := filepath.Glob(filepath.Join(ana.dir, "attached", "*.unsent"))
		text := ""
		for _, f := range files {
			b, _ := os.ReadFile(f)
			text += string(b)
		}
		return strings.Contains(text, "ana 0") && strings.Contains(text, "ana 2")
	})
	ana.client.kill()
	members[0].up()
	ana.starts() // and says nothing
	ana.client.expect("the last message", 1, isMessage("ana 2", "final"))
	if _, texts := members[0].history(); texts["ana 0"] != 1 || texts["ana 1"] != 1 || texts["ana 2"] != 1 {
		t.Errorf("the room has %v", texts)
	}
}

func TestRevokingAttachLinkTerminatesTheClient(t *testing.T) {
	members := gather(t, nil, "n1")
	ana := newTraveller(t, members[0].attachLink())
	ana.client.expect("attached", 1, event("attached"))
	id, _, _ := strings.Cut(members[0].command("attach-link", "list"), " ")
	members[0].command("attach-link", "revoke", id)
	if status := ana.client.wait(); status != 1 || !strings.Contains(ana.client.stderr.String(), "revoked") {
		t.Errorf("the client ended with %d: %s", status, ana.client.stderr.String())
	}
}

func TestAttachLinkAllowsOnlyChattingAsItsOwnUser(t *testing.T) {
	members := gather(t, nil, "n1")
	link := members[0].attachLink()
	for _, c := range []struct{ args, want string }{
		{"chat --username Bob", "for Ana, not for Bob"},
		{"members remove lobby n1", "reading and writing alone"},
		{"rooms leave lobby", "reading and writing alone"},
		{"rooms create attic", "reading and writing alone"},
		{"attach-link", "reading and writing alone"},
		{"attach-link list", "reading and writing alone"},
		{"invite", "reading and writing alone"},
		{"invite list", "reading and writing alone"},
	} {
		args := append(strings.Fields(c.args), "--connect", link, "--data", t.TempDir())
		p := start(t, nil, built(t, "E2E_HEADLESS"), args...)
		p.stdin.Close()
		if status := p.wait(); status != 1 || !strings.Contains(p.stderr.String(), c.want) {
			t.Errorf("%s ended with %d: %s", c.args, status, p.stderr.String())
		}
	}
}

func TestClientFailsOverFromFrozenNode(t *testing.T) {
	members := gather(t, nil, "n1", "n2")
	ana := newTraveller(t, members[0].attachLink(), members[1].attachLink())
	ana.client.expect("attached", 1, event("attached"))
	ana.say(0)
	ana.client.expect("the message", 1, isMessage("ana 0", "final"))
	frozen := members[0]
	if ana.where() != frozen.name {
		frozen = members[1]
	}
	frozen.cmd.Process.Signal(syscall.SIGSTOP)
	begin := time.Now()
	next := ana.client.next("another node", func(l line) bool { return l.Event == "attached" && l.NodeID != frozen.name })
	t.Logf("the client went on after %v", next.at.Sub(begin))
	frozen.cmd.Process.Signal(syscall.SIGCONT)
	ana.say(1)
	ana.client.expect("the next message", 1, isMessage("ana 1", "final"))
}
