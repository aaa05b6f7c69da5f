//go:build e2e

package e2e

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"
)

var transfersFlag = flag.Int("transfers", 0, "measure so many times how fast 1 GiB goes from node to node, and by scp")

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

func TestTheSpeedOfALargeFile(t *testing.T) {
	if *transfersFlag == 0 {
		t.Skip("a measurement: make transfer")
	}
	const size = 1 << 30
	scp, path := startSSH(t), randomFile(t, size)
	members := gather(t, nil, "n1", "n2")
	from, to := members[0].attach("Ana"), members[1].attach("Bob")
	peaks := func() {
		peak := func(p *process) int { return memoryOf(t, p.cmd.Process.Pid, "VmHWM:") }
		t.Logf("peak memory in MB: sender %d, receiver %d, their chats %d and %d", peak(members[0].process), peak(members[1].process), peak(from), peak(to))
	}
	var began time.Time
	begin := func() {
		syscall.Sync() // no step pays for the one before
		began = time.Now()
	}
	took := func(what string) {
		seconds := time.Since(began).Seconds()
		t.Logf("%-20s %5.2f s %5.0f MB/s", what, seconds, size/seconds/1e6)
	}
	peaks()
	for round := range *transfersFlag {
		begin()
		if err := scp(path, path+".copy"); err != nil {
			t.Fatal(err)
		}
		took("scp")
		os.Remove(path + ".copy")
		begin()
		id := from.sendFile(path, fmt.Sprint("film ", round), to)
		took("into the sender")
		begin()
		saved := to.getFile(id)
		eventually(t, "the node has it", func() bool {
			whole, _ := filepath.Glob(filepath.Join(members[1].dir, "files", strings.Repeat("?", 64)))
			return len(whole) > 0
		})
		took("from node to node")
		to.untilFile(id, "here")
		took("the same, and saved")
		sameBytes(t, path, saved)
		os.Remove(saved)
		for _, m := range members {
			m.command("space", "clear", "lobby", "--force")
		}
	}
	peaks()
	t.Log("processor time of the nodes:", spent(t, members[0].cmd.Process.Pid), spent(t, members[1].cmd.Process.Pid))
}
