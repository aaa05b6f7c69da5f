//go:build e2e

package e2e

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
)

// randomFile writes a file that cannot be compressed.
func randomFile(t *testing.T, size int64) string {
	t.Helper()
	f, err := os.Create(filepath.Join(t.TempDir(), "a film.mkv"))
	if err != nil {
		t.Fatal(err)
	}
	_, err = io.CopyN(f, rand.NewChaCha8([32]byte{1}), size)
	if err := errors.Join(err, f.Close()); err != nil {
		t.Fatal(err)
	}
	return f.Name()
}

func sameBytes(t *testing.T, a, b string) {
	t.Helper()
	if out, err := exec.Command("cmp", a, b).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
}

// sendFile has a chat send a file, and returns the id of its message once another chat has that.
func (p *process) sendFile(path, text string, to *process) string {
	fmt.Fprintf(p.stdin, `{"file":%q,"text":%q}`+"\n", path, text)
	return to.expect("the message", 1, says(text)).ID
}

// getFile has a chat ask for a file, and returns where it will be.
func (p *process) getFile(id string) string {
	path := filepath.Join(p.t.TempDir(), "saved")
	fmt.Fprintf(p.stdin, `{"get":%q,"to":%q}`+"\n", id, path)
	return path
}

func (p *process) untilFile(id, state string) {
	p.t.Helper()
	p.expect("the file is "+state, 1, func(l line) bool { return l.Event == "file" && l.ID == id && l.State == state })
}

// killMidway kills victim when 1 MiB of the nth file has come to receiver. It reports whether some is missing then:
// on a busy machine, all may have come.
func killMidway(t *testing.T, victim, receiver *member, nth int) bool {
	t.Helper()
	for until := time.Now().Add(time.Minute); time.Now().Before(until); { // without a pause: a file takes a moment
		all, _ := filepath.Glob(filepath.Join(receiver.dir, "files", "*"))
		all = slices.DeleteFunc(all, func(path string) bool {
			var s syscall.Stat_t
			return syscall.Stat(path, &s) != nil || s.Blocks*512 < 1<<20
		})
		if len(all) >= nth {
			victim.kill()
			parts, _ := filepath.Glob(filepath.Join(receiver.dir, "files", "*.part"))
			return len(parts) > 0
		}
	}
	t.Fatal("nothing of the file comes")
	return false
}

// A program sends a file, and another one gets it byte for byte, although either node is killed on the way.
func TestAFileArrivesByteForByte(t *testing.T) {
	members := gather(t, nil, "n1", "n2")
	a, b := members[0], members[1]
	path := randomFile(t, 64<<20)
	from, to := a.attach("Ana"), b.attach("Bob")
	id := from.sendFile(path, "our film", to)
	to.getFile(id)
	t.Log("the receiver was killed in the middle:", killMidway(t, b, b, 1))
	to.kill()
	b.up()
	eventually(t, "the rest comes by itself", func() bool { return strings.Contains(b.command("space"), id) })
	to = b.attach("Bob")
	saved := to.getFile(id)
	to.untilFile(id, "here")
	sameBytes(t, path, saved)

	id = from.sendFile(path, "and once more", to)
	saved = to.getFile(id)
	t.Log("the sender was killed in the middle:", killMidway(t, a, b, 2))
	fmt.Fprintln(to.stdin, "where are you?") // people go on talking
	b.has("lobby", "where are you?")
	if info, err := os.Stat(saved); err == nil && info.Size() != 64<<20 {
		t.Errorf("%d bytes of the file have its final name", info.Size())
	}
	a.up()
	to.untilFile(id, "here")
	sameBytes(t, path, saved)
}

func TestClearedFileIsRestoredFromBackupAndExportedBesideHTML(t *testing.T) {
	a := gather(t, nil, "n1")[0]
	path, dir := randomFile(t, 300<<10), t.TempDir()
	ana := a.attach("Ana")
	id := ana.sendFile(path, "our film", ana)
	a.settles("lobby", "our film")
	phrase, backup := filepath.Join(dir, "phrase"), filepath.Join(dir, "backup")
	if err := os.WriteFile(phrase, []byte("four long random words"), 0o600); err != nil {
		t.Fatal(err)
	}
	a.command("backup", backup, "--passphrase-file", phrase)
	a.command("space", "clear", "lobby", id, "--force")
	ana.getFile(id)
	ana.untilFile(id, "loading")
	fmt.Fprintf(ana.stdin, `{"cancel":%q}`+"\n", id)
	ana.untilFile(id, "waiting")
	a.command("rooms", "leave", "lobby", "--delete")
	if out := a.command("space", "--json"); !strings.Contains(out, `"rooms":[]`) {
		t.Errorf("after it was deleted: %s", out)
	}
	a.kill()

	b := newMember(t, "n1")
	b.command("restore", backup, "--passphrase-file", phrase)
	b.up()
	b.command("export", "lobby", "--output", filepath.Join(dir, "lobby.html"))
	stem := "lobby_files/" + strings.ReplaceAll(id, "/", "-")
	sameBytes(t, path, filepath.Join(dir, stem+"_a film.mkv"))
	if page, err := os.ReadFile(filepath.Join(dir, "lobby.html")); !strings.Contains(string(page), `href="`+stem+`_a%20film.mkv"`) {
		t.Errorf("the page has no link to the file: %s, %v", page, err)
	}
}
