//go:build e2e

package e2e

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"tertulia/internal/testing/testenv"
)

// Each released version has a folder in testdata/versions, which its own program has made. In it, Ana's node has
// been away while Bob wrote. The folder has her data from that time, and all that Bob's node sent when she came back.
const versions = "testdata/versions"

var recordVersion = flag.Bool("record", false, "add the program in E2E_HEADLESS to "+versions)

// keptRooms has a room of each order.
var keptRooms = []string{"lobby", "Café"}

// kept is what a version has left beside Ana's data.
type kept struct {
	Before, After map[string]history // what Ana's node showed, by room
	File          string             // the id of a message with keptFile
	Bob           recording
}

const keptFile = "the plan for Saturday\n"

// history is what must stay the same from version to version: the final lines with their hashes, and the messages as people read them.
type history struct{ Finals, Reads []string }

func (m *member) historyOf(room string) history {
	m.t.Helper()
	return history{m.finals("--room", room), slices.Collect(strings.Lines(m.reads("--room", room)))}
}

// beginsWith reports whether h has all lines of earlier, in their places.
func (h history) beginsWith(earlier history) bool {
	begins := func(a, b []string) bool { return len(a) >= len(b) && slices.Equal(a[:len(b)], b) }
	return begins(h.Finals, earlier.Finals) && begins(h.Reads, earlier.Reads)
}

func (m *member) version() string {
	m.t.Helper()
	out, err := exec.Command(m.program(), "version").Output()
	must(m.t, err)
	return strings.Trim(strings.Fields(string(out))[1], "v,")
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// newKeptMember returns a member that believes itself on the computer of the recording. On another one, it would begin as a
// new instance, which the recording does not know.
func newKeptMember(t *testing.T, name string) *member {
	t.Helper()
	if os.Getuid() != 0 {
		testenv.Lacks(t, "a mount namespace needs root")
	}
	m := newMember(t, name)
	id := filepath.Join(t.TempDir(), "machine-id")
	must(t, os.WriteFile(id, []byte("7e27011a7e27011a7e27011a7e27011a\n"), 0o644))
	m.within = []string{"unshare", "--mount", "sh", "-c", `mount --bind "$0" /etc/machine-id && exec "$@"`, id}
	return m
}

func TestDataAndPeersOfEveryRecordedVersionStayCompatible(t *testing.T) {
	all, err := os.ReadDir(versions)
	must(t, err)
	if now := newMember(t, "any").version(); !slices.ContainsFunc(all, func(e os.DirEntry) bool { return e.Name() == now }) {
		t.Errorf("%s has nothing of version %s: see docs/release.md", versions, now)
	}
	for _, version := range all {
		t.Run(version.Name(), func(t *testing.T) { meetVersion(t, filepath.Join(versions, version.Name())) })
	}
}

func meetVersion(t *testing.T, folder string) {
	var k kept
	text, err := os.ReadFile(filepath.Join(folder, "kept.json"))
	must(t, err)
	must(t, json.Unmarshal(text, &k))
	ana := newKeptMember(t, "ana")
	ana.restore(filepath.Join(folder, "ana"))
	must(t, os.Chmod(ana.dir, 0o700))
	ready := ana.up()
	for _, room := range keptRooms {
		if h := ana.historyOf(room); !h.beginsWith(k.Before[room]) {
			t.Fatalf("%s was\n%q\nand is\n%q", room, k.Before[room], h)
		}
	}

	k.Bob.play(t, ready.PeerID, ana.addr)
	for _, room := range keptRooms {
		eventually(t, "all that Bob wrote in "+room, func() bool { return ana.historyOf(room).beginsWith(k.After[room]) })
	}
	ana.refusedNothing()

	c := ana.attach("Ana")
	path := c.getFile(k.File)
	eventually(t, "the file", func() bool {
		text, _ := os.ReadFile(path)
		return string(text) == keptFile
	})
	fmt.Fprintln(c.stdin, "and on we go")
	ana.has("lobby", "and on we go")
}

// The program of commit ababdbb made testdata/format1: a room of each order, and the final lines that it showed.
func TestDataInFormatOneOpensWithHistoryIntact(t *testing.T) {
	var finals map[string][]string // by room
	text, err := os.ReadFile("testdata/format1/finals.json")
	must(t, err)
	must(t, json.Unmarshal(text, &finals))
	ana := newMember(t, "ana")
	ana.restore("testdata/format1/ana")
	must(t, os.Chmod(ana.dir, 0o700))
	ana.up(quick...)
	for room, was := range finals {
		if h := ana.historyOf(room); !h.beginsWith(history{Finals: was}) {
			t.Errorf("%s was\n%q\nand is\n%q", room, was, h.Finals)
		}
		ana.types("Ana", room, "and on we go")
	}
}

func TestDataInFormatOneIsVerifiedAndBackedUpWithoutAChange(t *testing.T) {
	const original = "testdata/format1/ana"
	ana, restored := newMember(t, "ana"), newMember(t, "ana")
	ana.restore(original)
	secret := filepath.Join(t.TempDir(), "passphrase")
	must(t, os.WriteFile(secret, []byte("seven blue kettles"), 0o600))

	sound, words := verify(t, ana.dir)
	if !sound {
		t.Fatal(words)
	}
	ana.command("backup", secret+".age", "--passphrase-file", secret)

	for _, name := range []string{"tertulia.db", "identity.key"} {
		before, err := os.ReadFile(filepath.Join(original, name))
		must(t, err)
		after, err := os.ReadFile(filepath.Join(ana.dir, name))
		must(t, err)
		if !slices.Equal(before, after) {
			t.Errorf("%s has changed", name)
		}
	}
	restored.command("restore", secret+".age", "--passphrase-file", secret)
	if _, got := verify(t, restored.dir); got != words {
		t.Errorf("the restored data has\n%swant\n%s", got, words)
	}
	restored.up(quick...)
	restored.types("Ana", "lobby", "and on we go")
}

func TestRecordThisVersion(t *testing.T) {
	if !*recordVersion {
		t.Skip("only with -record")
	}
	ana, bob := newKeptMember(t, "ana"), newKeptMember(t, "bob")
	both := []*member{bob, ana}
	folder := filepath.Join(versions, ana.version())
	must(t, os.Mkdir(folder, 0o755)) // a released version is never recorded again
	meet(both, []string{"--ordering", "leader"})
	bob.command("rooms", "create", "Café", "--ordering", "lamport")
	ana.command("rooms", "join", strings.TrimSpace(bob.command("invite", "--room", "Café")))
	k := kept{Before: map[string]history{}, After: map[string]history{}}
	agree := func(into map[string]history) {
		for _, room := range keptRooms {
			stands(t, "all is final", room, both, func(s standing) bool { return s.Tentative == 0 })
			eventually(t, "both agree", func() bool { return slices.Equal(ana.historyOf(room).Finals, bob.historyOf(room).Finals) })
			into[room] = ana.historyOf(room)
		}
	}
	plan := filepath.Join(t.TempDir(), "plan.txt")
	must(t, os.WriteFile(plan, []byte(keptFile), 0o600))
	ana.types("Ana", "lobby", fmt.Sprintf(`{"file":%q,"text":"the plan"}`, plan))
	k.File = ana.has("lobby", "the plan").ID
	for _, room := range keptRooms {
		ana.doesEverything("Ana", room, "before")
		bob.doesEverything("Bob", room, "before")
	}
	agree(k.Before)
	ana.stop()
	must(t, os.CopyFS(filepath.Join(folder, "ana"), os.DirFS(ana.dir)))
	for _, room := range keptRooms {
		bob.doesEverything("Bob", room, "meanwhile")
	}
	bob.stop()

	// At new addresses, they find each other only through the recorder.
	ana.addr, bob.addr = newMember(t, "").addr, newMember(t, "").addr
	stop := record(t, bob, bob.up().PeerID, ana, ana.up().PeerID)
	final := map[string]history{"lobby": bob.historyOf("lobby"), "Café": bob.historyOf("Café")}
	agree(map[string]history{})
	k.After, k.Bob = final, stop()
	text, err := json.MarshalIndent(k, "", "\t")
	must(t, err)
	must(t, os.WriteFile(filepath.Join(folder, "kept.json"), append(text, '\n'), 0o644))
}

// types gives lines to a chat, and waits until they are final.
func (m *member) types(username, room string, lines ...string) {
	m.t.Helper()
	c := m.attach(username, "--room", room, "--until", "final", "--wait", "60s")
	fmt.Fprintln(c.stdin, strings.Join(lines, "\n"))
	c.stdin.Close()
	if status := c.wait(); status != 0 || c.count(event("error")) > 0 {
		m.t.Fatalf("%q ended with %d: %s", lines, status, c.stderr.String())
	}
}

// doesEverything writes, answers, corrects, reacts and deletes.
func (m *member) doesEverything(username, room, when string) {
	m.t.Helper()
	text := fmt.Sprintf("%s says olá 👋 %s", username, when)
	m.types(username, room, text, text+" by mistake")
	id, mistake := m.has(room, text).ID, m.has(room, text+" by mistake").ID
	m.types(username, room, fmt.Sprintf(`{"reply_to":%q,"text":"an answer"}`, id), fmt.Sprintf(`{"edit":%q,"text":%q}`, id, text+"!"),
		fmt.Sprintf(`{"react":%q,"emoji":"👍"}`, id), fmt.Sprintf(`{"delete":%q}`, mistake))
}
