//go:build e2e

package e2e

import (
	"net"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// The test is systemd: it starts the command of the unit, and listens.
func TestServiceNotifiesSystemdOfReadyWatchdogAndStopping(t *testing.T) {
	m := newMember(t, "n1")
	unit, err := exec.Command(built(t, "E2E_HEADLESS"), "service", "install", "--user", "--print", "--data", m.dir).Output()
	if err != nil {
		t.Fatal(err)
	}
	_, command, _ := strings.Cut(string(unit), "\nExecStart=")
	command, _, _ = strings.Cut(command, "\n")
	path := filepath.Join(t.TempDir(), "notify")
	socket, err := net.ListenUnixgram("unixgram", &net.UnixAddr{Name: path, Net: "unixgram"})
	if err != nil {
		t.Fatal(err)
	}
	defer socket.Close()
	told := func() string {
		t.Helper()
		b := make([]byte, 4096)
		socket.SetReadDeadline(time.Now().Add(patience))
		n, err := socket.Read(b)
		if err != nil {
			t.Fatal(err)
		}
		return string(b[:n])
	}

	words := append(strings.Fields(command), "--json", "--no-mdns", "--no-dht", "--listen", m.addr)
	m.process = start(t, []string{"NOTIFY_SOCKET=" + path, "WATCHDOG_USEC=400000"}, words[0], words[1:]...)
	if got := told(); !strings.HasPrefix(got, "READY=1\nSTATUS=Node ") {
		t.Errorf("first it tells %q", got)
	}
	m.command("status") // it answers from the moment it is ready
	for range 3 {
		if got := told(); !strings.HasPrefix(got, "WATCHDOG=1\n") {
			t.Errorf("then it tells %q", got)
		}
	}
	if status := m.stop(); status != 0 {
		t.Errorf("it ends with %d", status)
	}
	for got := told(); got != "STOPPING=1"; got = told() {
		if !strings.HasPrefix(got, "WATCHDOG=1\n") {
			t.Fatalf("at the end it tells %q", got)
		}
	}
}
