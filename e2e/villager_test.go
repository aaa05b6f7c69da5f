//go:build e2e

package e2e

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
)

// villager is a node with a laptop and a small disk of its own, and a person who talks
// there. Its methods are what befalls it in a storm.
type villager struct {
	*talker
	laptop  *laptop
	invite  string         // to the room
	errands sync.WaitGroup // commands that the storm does not wait for
}

const villagerDisk = "320m" // with less than 256 MiB free, a node uses no journal

func newVillager(village *village, i int, person, record string) *villager {
	t := village.t
	t.Helper()
	l := village.laptop(i)
	v := &villager{talker: &talker{member: l.member, person: person, record: record}, laptop: l}
	run(t, "", "mount", "-t", "tmpfs", "-o", "size="+villagerDisk, "tertulia", v.disk())
	t.Cleanup(func() { syscall.Unmount(v.disk(), syscall.MNT_DETACH) })
	t.Cleanup(v.keepLog)
	return v
}

func (v *villager) disk() string { return filepath.Dir(v.dir) }

func (v *villager) ballast() string { return filepath.Join(v.disk(), "ballast") }

func (v *villager) fillDisk() {
	err := exec.Command("dd", "if=/dev/zero", "bs=64k", "of="+v.ballast()).Run()
	if err == nil {
		v.t.Error("the disk is not full")
	}
}

func (v *villager) freeDisk() { os.Remove(v.ballast()) }

func (v *villager) standStill() { v.cmd.Process.Signal(syscall.SIGSTOP) }

func (v *villager) goOn() { v.cmd.Process.Signal(syscall.SIGCONT) }

func (v *villager) quit() { v.cmd.Process.Signal(syscall.SIGTERM) }

func (v *villager) restart() {
	v.t.Helper()
	v.wait()
	v.keepLog()
	v.up(quick...)
}

// keepLog records what a node that has ended wrote to stderr.
func (v *villager) keepLog() {
	if v.process == nil {
		return
	}
	file, err := os.OpenFile(filepath.Join(v.record, v.name+".log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		v.t.Error(err)
		return
	}
	defer file.Close()
	v.stderr.WriteTo(file)
}

// leave ends the client and leaves the room.
func (v *villager) leave() {
	v.killClient()
	v.errands.Go(func() { v.tries("rooms", "leave", "lobby") })
}

func (v *villager) comeBack() {
	v.errands.Wait()
	v.errands.Go(func() {
		v.tries("rooms", "join", v.invite, "--wait", patience.String())
		v.attach()
	})
}

func (v *villager) switchTo(ordering string) {
	v.errands.Go(func() { v.tries("rooms", "switch", "lobby", "--ordering", ordering) })
}

// tries runs a command against the node, which need not succeed in this weather.
func (v *villager) tries(args ...string) {
	ctx, cancel := context.WithTimeout(v.t.Context(), 2*patience)
	defer cancel()
	cmd := exec.CommandContext(ctx, built(v.t, "E2E_HEADLESS"), append(args, "--data", v.dir)...)
	cmd.Env = cleanEnv()
	if out, err := cmd.CombinedOutput(); err != nil {
		v.t.Logf("%s: tertulia %s: %v: %s", v.name, strings.Join(args[:2], " "), err, out)
	}
}
