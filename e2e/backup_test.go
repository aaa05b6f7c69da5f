//go:build e2e

package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/internal/testing/testenv"
)

// tertulia runs a command that needs no node, and returns what it wrote and its status.
func tertulia(t *testing.T, args ...string) (told string, status int) {
	t.Helper()
	cmd := exec.Command(built(t, "E2E_HEADLESS"), args...)
	cmd.Env = cleanEnv()
	out, _ := cmd.CombinedOutput()
	return string(out), cmd.ProcessState.ExitCode()
}

// A backup is made while everybody talks. Later the computer dies, and its owner goes on
// with the backup on another one.
func TestBackupOfRunningNodeRestoresElsewhereWithoutForking(t *testing.T) {
	members := peers(t, "n1", "n2", "n3")
	lost := members[1]
	dir := t.TempDir()
	secret, file := filepath.Join(dir, "passphrase"), filepath.Join(dir, "n2.age")
	if err := os.WriteFile(secret, []byte("what nobody guesses\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	var stops []func() []string
	for _, m := range members {
		stops = append(stops, m.writer("person of "+m.name, 50*time.Millisecond))
	}
	lost.command("backup", file, "--passphrase-file", secret)
	lost.say("ana", "after the backup", 5, "--wait", "60s")
	var sent []string
	for _, stop := range stops {
		sent = append(sent, stop()...)
	}
	before := sameFinals(t, members)
	lost.kill()

	restored := newMember(t, lost.name)
	if told, status := tertulia(t, "restore", file, "--data", restored.dir, "--passphrase-file", secret); status != 0 {
		t.Fatalf("restore ended with %d: %s", status, told)
	}
	restored.up(quick...)
	restored.say("ana", "from the restored one", 5, "--until", "final", "--wait", "60s")
	now := []*member{members[0], restored, members[2]}
	list := sameFinals(t, now)
	if !slices.Equal(list[:len(before)], before) {
		t.Error("what was final has moved")
	}
	onceEach(t, list, sent)

	// Against all advice, the lost one starts again beside it. The members hear one of the
	// two at a time.
	lost.up(quick...)
	restored.say("ana", "beside the lost one", 5, "--wait", "60s")
	members[0].say("bob", "meanwhile", 5, "--until", "final", "--wait", "60s")
	lost.stop()
	list = sameFinals(t, now)
	for _, stem := range []string{"from the restored one", "beside the lost one", "meanwhile"} {
		if n := strings.Count(strings.Join(list, "\n"), stem); n != 5 {
			t.Errorf("%q stands %d times", stem, n)
		}
	}
	for _, m := range now {
		if s := m.standing(); len(s.Forked) > 0 {
			t.Errorf("%s knows of forks: %v", m.name, s.Forked)
		}
	}
}

func TestBackupErrorNamesFullDataDisk(t *testing.T) {
	if os.Geteuid() != 0 {
		testenv.Lacks(t, "root, to mount a small disk")
	}
	m := newMember(t, "ana")
	must(t, os.MkdirAll(m.dir, 0o700))
	run(t, "", "mount", "-t", "tmpfs", "-o", "size=60m,mode=700", "tertulia", m.dir)
	t.Cleanup(func() { run(t, "", "umount", "--lazy", m.dir) })
	m.up("--bootstrap")
	if os.WriteFile(filepath.Join(m.dir, "filler"), make([]byte, 60<<20), 0o600) == nil {
		t.Fatal("the disk is not full")
	}
	secret := writtenFile(t, "passphrase", []byte("what nobody guesses\n"))
	told, status := tertulia(t, "backup", secret+".age", "--data", m.dir, "--passphrase-file", secret)
	if status == 0 || !strings.Contains(told, "The disk that contains "+m.dir+" is full") {
		t.Errorf("backup ended with %d: %s", status, told)
	}
}

func TestTheNodeOfAReleaseConvergesWithSoleVoterRestoredFromBackup(t *testing.T) {
	forEachRelease(t, func(t *testing.T, release string) {
		lost, old := newMember(t, "ana"), newMember(t, "old").with(release)
		old.up("--join", lost.up("--bootstrap").Invite)
		secret := writtenFile(t, "passphrase", []byte("what nobody guesses\n"))
		file := filepath.Join(t.TempDir(), "ana.age")
		old.say("bob", "before the backup", 1, "--until", "final")
		lost.command("backup", file, "--passphrase-file", secret)
		lost.say("ana", "after the backup", 1, "--until", "final")
		old.settles("lobby", "after the backup 0")
		lost.kill()

		restored := newMember(t, lost.name)
		restored.command("restore", file, "--passphrase-file", secret)
		restored.up()
		restored.say("ana", "after the restore", 1, "--until", "final", "--wait", "60s")
		old.say("bob", "an answer", 1, "--until", "final", "--wait", "60s")
		restored.settles("lobby", "after the backup 0")
		sameFinals(t, []*member{restored, old})
	})
}
