//go:build e2e

package e2e

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"
	"testing"
	"time"
)

var (
	transfersFlag   = flag.Int("transfers", 0, "measure so many times how fast a file goes from node to node, and by scp")
	transferMiBFlag = flag.Int64("transfer-mib", 1024, "the size of that file")
)

// startSSH starts a server on loopback with a key of its own, and returns a function that copies a file through it.
func startSSH(t *testing.T) (scp func(from, to string) error) {
	key, port := filepath.Join(t.TempDir(), "key"), strconv.Itoa(freePort(t))
	if err := exec.Command("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key).Run(); err != nil {
		t.Fatalf("this needs OpenSSH: %v", err)
	}
	_ = os.Mkdir("/run/sshd", 0o755) // only root's server needs it
	start(t, nil, "/usr/sbin/sshd", "-D", "-e", "-f", os.DevNull, "-h", key, "-oListenAddress=127.0.0.1:"+port, "-oPidFile=none", "-oStrictModes=no",
		"-oAuthorizedKeysFile="+key+".pub", "-oAuthenticationMethods=publickey", "-oSubsystem=sftp internal-sftp")
	scp = func(from, to string) error {
		return exec.Command("scp", "-B", "-F", os.DevNull, "-P", port, "-i", key, "-oIdentitiesOnly=yes", "-oStrictHostKeyChecking=no",
			"-oUserKnownHostsFile="+os.DevNull, from, "127.0.0.1:"+to).Run()
	}
	eventually(t, "scp works", func() bool { return scp(key+".pub", key+".copy") == nil })
	return scp
}

func TestLargeFileTransferIsTimedAgainstSCP(t *testing.T) {
	if *transfersFlag == 0 {
		t.Skip("a measurement: make transfer")
	}
	size := *transferMiBFlag << 20
	scp, path := startSSH(t), randomFile(t, size)
	members := gather(t, nil, "n1", "n2")
	from, to := members[0].attach("Ana"), members[1].attach("Bob")
	peaks := func() {
		peak := func(p *process) int { return memoryOf(t, p.cmd.Process.Pid, "VmHWM:") }
		t.Logf("peak memory in MB: sender %d, receiver %d, their chats %d and %d", peak(members[0].process), peak(members[1].process), peak(from), peak(to))
	}
	timed := func(step func()) (seconds float64) {
		began := time.Now()
		step()
		return time.Since(began).Seconds()
	}
	peaks()
	var ratios []float64
	for round := range *transfersFlag {
		syscall.Sync() // neither program pays for the writes of the other
		copying := timed(func() {
			if err := scp(path, path+".copy"); err != nil {
				t.Fatal(err)
			}
		})
		os.Remove(path + ".copy")
		syscall.Sync()
		var id, saved string
		sending := timed(func() { id = from.sendFile(path, fmt.Sprint("film ", round), to) })
		saving := timed(func() {
			saved = to.getFile(id)
			to.untilFile(id, "here")
		})
		whole := sending + saving
		ratios = append(ratios, whole/copying)
		t.Logf("scp %.2f s; from the send to the saved file %.2f s (%.2f s until the message, %.2f s to download and save); ratio %.2f",
			copying, whole, sending, saving, whole/copying)
		sameBytes(t, path, saved)
		os.Remove(saved)
		for _, m := range members {
			m.command("space", "clear", "lobby", "--force")
		}
	}
	slices.Sort(ratios)
	t.Logf("median ratio to scp: %.2f", ratios[len(ratios)/2])
	peaks()
	used := func(p *process) time.Duration { return spent(t, p.cmd.Process.Pid).Round(time.Millisecond) }
	t.Logf("processor time: sender %v, receiver %v, their chats %v and %v", used(members[0].process), used(members[1].process), used(from), used(to))
}
