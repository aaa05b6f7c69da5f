//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/internal/testing/testenv"
)

const toolPatience = 20 * time.Second // for what a person's hand or eye would do at once

// screen is an X server of the test's own.
type screen struct {
	t       *testing.T
	display string
	managed bool // it has a window manager
}

func newScreen(t *testing.T, width, height int) *screen {
	t.Helper()
	for _, tool := range []string{"Xvfb", "openbox", "xdotool", "xprop", "import"} {
		if _, err := exec.LookPath(tool); err != nil {
			testenv.Lacks(t, "%s is missing: .ci/packages test installs it", tool)
		}
	}
	number, told, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { number.Close() }) // not before: the server may write once more
	server := exec.Command("Xvfb", "-displayfd", "3", "-screen", "0", fmt.Sprintf("%dx%dx24", width, height), "+extension", "GLX", "+render", "-noreset", "-nolisten", "tcp")
	server.ExtraFiles = []*os.File{told}
	beside(t, server)
	told.Close()
	b := make([]byte, 16)
	number.SetReadDeadline(time.Now().Add(patience))
	n, err := number.Read(b)
	if err != nil {
		t.Fatalf("Xvfb tells no display: %v", err)
	}
	return &screen{t: t, display: ":" + strings.TrimSpace(string(b[:n]))}
}

// newDesktop is a screen of 1280x900 with a window manager.
func newDesktop(t *testing.T) *screen {
	t.Helper()
	s := newScreen(t, 1280, 900)
	s.managed = true
	manager := exec.Command("openbox")
	manager.Env = append(cleanEnv(), "DISPLAY="+s.display, "HOME="+t.TempDir())
	beside(t, manager)
	eventually(t, "a window manager", func() bool {
		out, err := s.run("xprop", "-root", "_NET_SUPPORTING_WM_CHECK")
		return err == nil && strings.Contains(out, "window id")
	})
	s.do("mousemove", "1279", "899") // where no window is
	return s
}

// tool runs a program that looks at the screen and returns what it writes. Some
// would wait for ever for a window that is gone.
func (s *screen) tool(name string, args ...string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(context.Background(), toolPatience)
	defer cancel()
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Env = append(cleanEnv(), "DISPLAY="+s.display)
	return cmd.Output()
}

func (s *screen) run(name string, args ...string) (string, error) {
	out, err := s.tool(name, args...)
	return strings.TrimSpace(string(out)), err
}

func (s *screen) do(args ...string) string {
	s.t.Helper()
	out, err := s.run("xdotool", args...)
	if err != nil {
		s.t.Fatalf("xdotool %v: %v", args, err)
	}
	return out
}

func (s *screen) keys(keys ...string) {
	s.t.Helper()
	s.do(append([]string{"key", "--delay", "20"}, keys...)...)
}

func (s *screen) write(text string) {
	s.t.Helper()
	s.do("type", "--delay", "20", text)
}

// Buttons of a mouse, as X numbers them.
const (
	leftButton  = "1"
	rightButton = "3"
	wheelUp     = "4"
	wheelDown   = "5"
)

// differ counts the pixels in which two pictures differ; all do when their sizes
// do.
func differ(a, b []byte) (n int) {
	if len(a) != len(b) || len(a) == 0 {
		return max(len(a), len(b), 1<<20) / 3
	}
	for i := 0; i < len(a); i += 3 {
		if a[i] != b[i] || a[i+1] != b[i+1] || a[i+2] != b[i+2] {
			n++
		}
	}
	return n
}

// black counts the pixels that are wholly black, as those of a QR code alone are.
func black(picture []byte) (n int) {
	for p := range slices.Chunk(picture, 3) {
		if p[0]|p[1]|p[2] == 0 {
			n++
		}
	}
	return n
}
