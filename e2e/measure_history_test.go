//go:build e2e

package e2e

import (
	"crypto/ed25519"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/storage"
)

var (
	historyMeasured = flag.Int("history", 0, "how many messages a measurement writes into one room")
	programBeside   = flag.String("beside", "", "another headless program, such as that of a release, which is measured beside ours")
)

// TestMeasureAHistory prints what a long room costs in each order: on the disk, for a newcomer and for an export.
func TestMeasureAHistory(t *testing.T) {
	if *historyMeasured == 0 {
		t.Skip("make history runs it")
	}
	lines := prose(t, *historyMeasured, 64)
	for _, order := range []string{"lamport", "leader"} {
		t.Run(order, func(t *testing.T) {
			ana, bob := newMember(t, "ana"), newMember(t, "bob")
			invite := ana.up("--bootstrap", "--ordering", order).Invite
			writing := timeOf(func() { ana.types("Ana", "lobby", lines...) })
			time.Sleep(restAfterWork)
			export := timeOf(func() { ana.command("export", "lobby", "--output", filepath.Join(t.TempDir(), "lobby.html")) })
			t.Logf("written in %s; exported in %s, %.2f of that", writing, export, export.Seconds()/writing.Seconds())

			joining, verifying := bob.timeToJoin(invite, len(lines)), timeToVerify(t, len(lines))
			t.Logf("a newcomer has all after %s, %.2f times the %s to verify them", joining, joining.Seconds()/verifying.Seconds(), verifying)
			time.Sleep(restAfterWork)
			t.Logf("bytes for a message: %d at the newcomer, %d at the author", bob.diskAfterStop()/len(lines), ana.diskAfterStop()/len(lines))
		})
	}
}

// TestMeasureAHistoryOfACrowd prints how long a newcomer takes for a history that many clients wrote at once. Each
// client has its own key and waits for each answer, so the messages are signed singly or in small batches.
func TestMeasureAHistoryOfACrowd(t *testing.T) {
	if *historyMeasured == 0 {
		t.Skip("make history runs it")
	}
	const clients, rounds = 128, 3
	lines, programs := prose(t, *historyMeasured, 64), []string{built(t, "E2E_HEADLESS")}
	if *programBeside != "" {
		programs = append(programs, *programBeside)
	}
	for _, order := range []string{"lamport", "leader"} {
		t.Run(order, func(t *testing.T) {
			authors, invites := make([]*member, len(programs)), make([]string, len(programs))
			for i, program := range programs {
				authors[i] = newMember(t, "ana")
				authors[i].release = program
				invites[i] = authors[i].up("--bootstrap", "--ordering", order).Invite
				authors[i].writeAsCrowd(clients, lines)
			}
			took := make([][]time.Duration, len(programs))
			for round := range rounds {
				for i, program := range programs {
					time.Sleep(restAfterWork)
					bob := newMember(t, fmt.Sprint("bob", round))
					bob.release = program
					took[i] = append(took[i], bob.timeToJoin(invites[i], len(lines)))
					bob.diskAfterStop() // so that the next newcomer has only the author to ask
				}
			}
			for i, program := range programs {
				slices.Sort(took[i])
				t.Logf("%s: a newcomer has all after %s, the median of %s", program, took[i][rounds/2], took[i])
			}
			if len(programs) > 1 {
				t.Logf("ours takes %.2f of the other's time", took[0][rounds/2].Seconds()/took[1][rounds/2].Seconds())
			}
		})
	}
}

// writeAsCrowd sends the lines through so many concurrent clients, each with a name of its own.
func (m *member) writeAsCrowd(clients int, lines []string) {
	var crowd errgroup.Group
	for c := range clients {
		crowd.Go(func() error {
			node, err := client.Local(m.dir)
			if err != nil {
				return err
			}
			defer node.Close()
			for i := c; i < len(lines) && err == nil; i += clients {
				_, err = node.Send(m.t.Context(), chat.Draft{Room: chat.DefaultRoom, Username: fmt.Sprint("user", c), Text: lines[i]})
			}
			return err
		})
	}
	must(m.t, crowd.Wait())
}

const restAfterWork = 3 * time.Second // for the index of words and the outlines

func timeOf(work func()) time.Duration {
	began := time.Now()
	work()
	return time.Since(began).Round(time.Millisecond)
}

// prose returns lines of one length, with words as frequent as they are in the guide.
func prose(t *testing.T, count, length int) (lines []string) {
	t.Helper()
	guide, err := os.ReadFile("../docs/guide.md")
	must(t, err)
	words, r := regexp.MustCompile(`[A-Za-z]+`).FindAllString(string(guide), -1), rand.New(rand.NewPCG(1, 2))
	for range count {
		var line strings.Builder
		for line.Len() < length {
			line.WriteString(words[r.IntN(len(words))] + " ")
		}
		lines = append(lines, line.String()[:length-1]+".")
	}
	return lines
}

// timeToJoin starts a node, and returns the time from the invite until so many lines are final there.
func (m *member) timeToJoin(invite string, finals int) time.Duration {
	m.up()
	node, err := client.Local(m.dir)
	must(m.t, err)
	defer node.Close()
	return timeOf(func() {
		_, err := node.JoinRoom(m.t.Context(), invite)
		must(m.t, err)
		eventually(m.t, "the newcomer has all", func() bool {
			rooms, _ := node.Rooms(m.t.Context())
			return slices.ContainsFunc(rooms, func(r chat.Room) bool { return r.FinalIndex > uint64(finals) })
		})
	})
}

// timeToVerify returns what one core needs for one signature a message, with the standard library.
func timeToVerify(t *testing.T, messages int) time.Duration {
	t.Helper()
	public, key, err := ed25519.GenerateKey(nil)
	must(t, err)
	stamp := make([]byte, 160)
	sig := ed25519.Sign(key, stamp)
	return timeOf(func() {
		for range messages {
			if !ed25519.Verify(public, stamp, sig) {
				t.Fatal("the signature does not hold")
			}
		}
	})
}

// diskAfterStop stops the node, and returns the bytes of its directory.
func (m *member) diskAfterStop() int {
	must(m.t, m.cmd.Process.Signal(syscall.SIGTERM))
	m.wait()
	used, _, err := storage.Space(m.dir)
	must(m.t, err)
	return int(used)
}
