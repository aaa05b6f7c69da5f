//go:build e2e

package e2e

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"tertulia/client"
	"tertulia/internal/testing/testenv"
)

func TestASecondNodeOnADirectoryIsRefused(t *testing.T) {
	m := newMember(t, "n1")
	m.up("--bootstrap")
	out, err := exec.Command(built(t, "E2E_HEADLESS"), "--headless", "--data", m.dir, "--listen", "/ip4/127.0.0.1/tcp/0", "--no-mdns", "--no-dht").CombinedOutput()
	var exit *exec.ExitError
	if !errors.As(err, &exit) || exit.ExitCode() != 1 || !strings.Contains(string(out), "hint: ") {
		t.Fatalf("got %v: %s", err, out)
	}
	if got := m.command("rooms"); !strings.Contains(got, "lobby") {
		t.Errorf("the first node is disturbed: %q", got)
	}
}

// Both programs start where there is no GL, X11 or Wayland library: what is left
// of the system is the C library.
func TestBothBinariesStartInChrootWithoutGraphicsLibraries(t *testing.T) {
	if os.Getuid() != 0 {
		testenv.Lacks(t, "chroot needs root")
	}
	for _, variable := range []string{"E2E_DESKTOP", "E2E_HEADLESS"} {
		t.Run(variable, func(t *testing.T) {
			root := bareRoot(t, built(t, variable))
			p := start(t, []string{"HOME=/"}, "chroot", root, "/tertulia", "--headless", "--json", "--bootstrap",
				"--data", "/data", "--listen", "/ip4/127.0.0.1/tcp/0", "--no-mdns", "--no-dht")
			if ready := p.expect("ready", 1, event("ready")); ready.Invite == "" {
				t.Errorf("no invite: %+v", ready)
			}
			if status := p.stop(); status != 0 {
				t.Errorf("ended with %d: %s", status, p.stderr.String())
			}
		})
	}
}

// bareRoot makes a directory with a program and the C library alone.
func bareRoot(t *testing.T, path string) string {
	t.Helper()
	root := t.TempDir()
	copyFile(t, path, filepath.Join(root, "tertulia"), 0o755)
	if err := os.Mkdir(filepath.Join(root, "tmp"), 0o777); err != nil {
		t.Fatal(err)
	}
	out, err := exec.Command("ldd", path).Output()
	if err != nil {
		return root // static
	}
	for l := range strings.Lines(string(out)) {
		for f := range strings.FieldsSeq(l) {
			if !strings.HasPrefix(f, "/") {
				continue
			}
			switch base, _, _ := strings.Cut(filepath.Base(f), ".so"); base {
			case "libc", "libm", "libdl", "libpthread", "librt", "libresolv", "ld-linux-x86-64", "ld-linux-aarch64":
			default:
				t.Errorf("the program needs %s to start", f)
				continue
			}
			to := filepath.Join(root, f)
			if err := os.MkdirAll(filepath.Dir(to), 0o755); err != nil {
				t.Fatal(err)
			}
			copyFile(t, f, to, 0o755)
		}
	}
	return root
}

func copyFile(t *testing.T, from, to string, mode os.FileMode) {
	t.Helper()
	b, err := os.ReadFile(from)
	if err == nil {
		err = os.WriteFile(to, b, mode)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func TestStartWithoutDisplayFailsWithShortErrorAndHint(t *testing.T) {
	for variable, status := range map[string]int{"E2E_DESKTOP": 1, "E2E_HEADLESS": 2} {
		dir := filepath.Join(t.TempDir(), "data")
		cmd := exec.Command(built(t, variable), "--data", dir)
		cmd.Env = append(cleanEnv(), "DISPLAY=")
		out, err := cmd.CombinedOutput()
		var exit *exec.ExitError
		if !errors.As(err, &exit) || exit.ExitCode() != status || strings.Count(string(out), "\n") != 2 || !strings.Contains(string(out), "hint: ") {
			t.Errorf("%s: %v: %s", variable, err, out)
		}
		if _, err := os.Stat(dir); err == nil {
			t.Errorf("%s made a data directory", variable)
		}
	}
}

func TestLockedDataNeedsPassphraseUntilPassphraseIsRemoved(t *testing.T) {
	m := newMember(t, "n1")
	file := filepath.Join(t.TempDir(), "passphrase")
	if err := os.WriteFile(file, []byte("correct horse\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	first := m.up("--passphrase-file", file)
	m.stop()
	locked := start(t, nil, built(t, "E2E_HEADLESS"), m.args()...)
	if status := locked.wait(); status != 2 || !strings.Contains(locked.stderr.String(), "--passphrase-file") {
		t.Errorf("without the passphrase: %d, %s", status, locked.stderr.String())
	}
	remove := exec.Command(built(t, "E2E_HEADLESS"), "passphrase", "--remove", "--data", m.dir)
	remove.Env, remove.Stdin = cleanEnv(), strings.NewReader("correct horse\n")
	if out, err := remove.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	if again := m.up(); again.PeerID != first.PeerID {
		t.Errorf("the node was %s and is %s", first.PeerID, again.PeerID)
	}
}

func TestTheWindowAsksForThePassphrase(t *testing.T) {
	w := newWindow(newDesktop(t), newMember(t, "n1"), "")
	file := filepath.Join(t.TempDir(), "passphrase")
	if err := os.WriteFile(file, []byte("correct horse\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	first := w.up("--passphrase-file", file)
	w.stop()
	done := make(chan struct{})
	w.cmd, w.done = w.start(), done
	if err := w.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go func() {
		defer close(done)
		w.cmd.Wait()
	}()
	eventually(t, "a window", func() bool { w.id = w.visible(); return w.id != "" })
	w.do("windowactivate", "--sync", w.id)
	w.painted()
	w.write("horse")
	w.keys("Return")
	var typed time.Time
	eventually(t, "the node", func() bool {
		// While the window looks whether a passphrase is the right one, it takes no other.
		if w.visible() == w.id && time.Since(typed) > 5*time.Second {
			w.keys("ctrl+a")
			w.write("correct horse")
			w.keys("Return")
			typed = time.Now()
		}
		c, err := client.Local(w.dir)
		if err != nil {
			return false
		}
		defer c.Close()
		status, err := c.Status(t.Context())
		return err == nil && status.PeerID == first.PeerID
	})
	w.close()
}
