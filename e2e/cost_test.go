//go:build e2e

package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"tertulia/internal/testing/testenv"
)

// spent is the processor time of a process, in all its threads.
func spent(t *testing.T, pid int) (sum time.Duration) {
	t.Helper()
	threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/schedstat", pid))
	for _, thread := range threads {
		var ns int64
		if data, err := os.ReadFile(thread); err == nil { // else the thread has ended
			fmt.Sscan(string(data), &ns)
		}
		sum += time.Duration(ns)
	}
	if sum == 0 {
		testenv.Lacks(t, "this system does not tell the processor time of a thread")
	}
	return sum
}

// rests holds the window, in which nothing happens, against one of the toolkit's with
// nothing in it.
func (w *window) rests() {
	t := w.screen.t
	t.Helper()
	const (
		spell = 10 * time.Second
		most  = spell / 200 // half a percent of a core
		tries = 6           // on a machine with much else to do, and after what was done
	)
	empty := exec.Command(built(t, "E2E_EMPTY"))
	empty.Env = append(cleanEnv(), "DISPLAY="+w.display, "HOME="+w.home)
	beside(t, empty)
	eventually(t, "an empty window", func() bool {
		_, err := w.run("xdotool", "search", "--onlyvisible", "--name", "^empty$")
		return err == nil
	})
	w.do("windowactivate", "--sync", w.id)
	w.still()
	for range tries {
		ours, theirs := spent(t, w.cmd.Process.Pid), spent(t, empty.Process.Pid)
		time.Sleep(spell)
		ours, theirs = spent(t, w.cmd.Process.Pid)-ours, spent(t, empty.Process.Pid)-theirs
		t.Logf("at rest the window takes %s in %s, an empty one %s", ours, spell, theirs)
		if ours <= theirs+most {
			return
		}
	}
	t.Errorf("at rest the window takes more than %s above an empty one", most)
}

// A leader rests once nothing has happened for 30 s, so the first measurement may
// still show it at work.
func TestIdleNodesUseAtMostOnePercentCPU(t *testing.T) {
	const watched, rooms, tries = 30 * time.Second, 20, 3
	left, gone, idle := newMember(t, "left"), newMember(t, "gone"), newMember(t, "idle")
	idle.up()
	for i := range rooms {
		idle.command("rooms", "create", fmt.Sprintf("room %d", i))
	}
	gone.up("--join", left.up("--bootstrap").Invite)
	gone.expect("the room", 1, func(l line) bool { return l.Event == "room" && l.State == "joined" })
	gone.kill()
	left.expect("the departure", 1, func(l line) bool { return l.Event == "peer" && l.NodeID == gone.name && l.State == "left" })
	for try := 1; ; try++ {
		nodes := []*member{left, idle}
		before := []time.Duration{spent(t, left.cmd.Process.Pid), spent(t, idle.cmd.Process.Pid)}
		<-time.After(watched)
		busy := false
		for i, m := range nodes {
			used := spent(t, m.cmd.Process.Pid) - before[i]
			t.Logf("%s used the processor for %s in %s", m.name, used, watched)
			busy = busy || used > watched/100
		}
		if !busy {
			return
		}
		if try == tries {
			t.Fatal("more than a hundredth of the time")
		}
	}
}
