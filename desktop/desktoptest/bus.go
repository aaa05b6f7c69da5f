// Package desktoptest starts a session bus for tests.
package desktoptest

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"tertulia/internal/testing/testenv"
)

// config is the configuration of dbus-daemon. StartBus replaces SOCKET with the path of the socket.
const config = `<!DOCTYPE busconfig PUBLIC "-//freedesktop//DTD D-Bus Bus Configuration 1.0//EN" ` +
	`"http://www.freedesktop.org/standards/dbus/1.0/busconfig.dtd">
<busconfig>
  <type>session</type>
  <listen>unix:path=SOCKET</listen>
  <auth>EXTERNAL</auth>
  <policy context="default">
    <allow send_destination="*" eavesdrop="true"/><allow eavesdrop="true"/><allow own="*"/>
  </policy>
</busconfig>`

// StartBus starts a session bus that ends with the test, and returns its address.
func StartBus(t testing.TB) string {
	t.Helper()
	daemon, err := exec.LookPath("dbus-daemon")
	if err != nil {
		testenv.Lacks(t, "dbus-daemon is missing: .ci/packages test installs it")
	}
	dir := t.TempDir()
	configFile := filepath.Join(dir, "bus.conf")
	configText := strings.ReplaceAll(config, "SOCKET", filepath.Join(dir, "bus"))
	if err := os.WriteFile(configFile, []byte(configText), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(daemon, "--config-file="+configFile, "--nofork", "--print-address")
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		cmd.Process.Kill() //nolint:errcheck // the daemon may have exited already
		cmd.Wait()         //nolint:errcheck // the error only reports the kill
	})
	address, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatalf("the bus does not print its address: %v", err)
	}
	return strings.TrimSpace(address)
}
