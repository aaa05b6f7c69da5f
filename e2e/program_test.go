//go:build e2e

// Package e2e tests the built programs as people use them: on real disks, over
// real sockets, in a real window. `make e2e` builds the programs and names them
// in E2E_DESKTOP, E2E_HEADLESS and E2E_EMPTY.
package e2e

import (
	"bufio"
	"bytes"
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"tertulia/internal/async/wake"
	"tertulia/internal/testing/testenv"
)

const patience = 60 * time.Second // for anything that should happen soon

// built returns the path of a built program.
func built(t *testing.T, variable string) string {
	t.Helper()
	path := os.Getenv(variable)
	if path == "" {
		testenv.Lacks(t, "%s is not set: run make e2e", variable)
	}
	return path
}

// line is any JSON line of the program; see INTERFACE.
type line struct {
	Event    string `json:"event"`
	NodeID   string `json:"node_id"`
	PeerID   string `json:"peer_id"`
	Invite   string `json:"invite"`
	API      string `json:"api"`
	Mailbox  string `json:"mailbox"`
	Room     string `json:"room"`
	State    string `json:"state"`
	ID       string `json:"id"`
	Text     string `json:"text"`
	ClientID string `json:"client_id"`
	Message  string `json:"message"`
	Index    uint64 `json:"index"`
	Hash     string `json:"order_hash"`
	Leader   string `json:"leader_id"`
	Late     bool   `json:"late"`
	Kind     string `json:"kind"`
	Ordering string `json:"ordering"`
	Sender   string `json:"sender"`
	Reader   string `json:"reader"`
	UpTo     uint64 `json:"up_to"`
	ReplyTo  string `json:"reply_to"`
	Bot      bool   `json:"bot"`
	To       string `json:"to"` // which command a reply is to
	File     any    `json:"file"`
	Card     string `json:"card"`
	Counts   [2]int `json:"counts"` // of the first options
	Closed   bool   `json:"closed"`

	at time.Time // when it was read

	Addrs *[]string `json:"addrs"` // a pointer keeps lines comparable
}

// process is a running program whose stdout is JSON lines.
type process struct {
	t      *testing.T
	cmd    *exec.Cmd
	stdin  io.WriteCloser
	stderr bytes.Buffer
	done   chan struct{}

	mu    sync.Mutex
	lines []line
	read  int // how many of them next has gone through
	more  wake.Signal
}

// start runs a program; it is killed at the end of the test.
func start(t *testing.T, env []string, name string, args ...string) *process {
	t.Helper()
	p := &process{t: t, cmd: exec.Command(name, args...), done: make(chan struct{}), more: wake.New()}
	p.cmd.Env = append(cleanEnv(), env...)
	p.cmd.Stderr = &p.stderr
	stdout, err := p.cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if p.stdin, err = p.cmd.StdinPipe(); err != nil {
		t.Fatal(err)
	}
	if err := p.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go p.scan(stdout)
	t.Cleanup(func() {
		p.kill()
		if t.Failed() {
			t.Logf("%s %s\n%s", name, strings.Join(args, " "), lastLines(p.stderr.String(), 20))
		}
	})
	return p
}

// cleanEnv is the environment without settings of the program, and without the
// session bus, where a person's keyring is.
func cleanEnv() []string {
	env := []string{"DBUS_SESSION_BUS_ADDRESS=unix:path=/nonexistent"}
	for _, v := range os.Environ() {
		if !strings.HasPrefix(v, "TERTULIA_") && !strings.HasPrefix(v, "WAYLAND_DISPLAY=") &&
			!strings.HasPrefix(v, "DBUS_SESSION_BUS_ADDRESS=") {
			env = append(env, v)
		}
	}
	return env
}

func lastLines(s string, n int) string {
	lines := strings.Split(strings.TrimSpace(s), "\n")
	return strings.Join(lines[max(0, len(lines)-n):], "\n")
}

func (p *process) scan(stdout io.Reader) {
	defer close(p.done)
	lines := bufio.NewScanner(stdout)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		var l line
		if err := json.Unmarshal(lines.Bytes(), &l); err != nil {
			p.t.Errorf("stdout has a line that is no JSON: %q", lines.Text())
			continue
		}
		l.at = time.Now()
		p.mu.Lock()
		p.lines = append(p.lines, l)
		p.mu.Unlock()
		p.more.Wake()
	}
	p.cmd.Wait()
}

// kill ends the process as a power cut would.
func (p *process) kill() {
	p.cmd.Process.Kill()
	<-p.done
}

// stop asks the process to end and returns its exit status.
func (p *process) stop() int {
	p.t.Helper()
	p.cmd.Process.Signal(syscall.SIGTERM)
	return p.wait()
}

func (p *process) wait() int {
	p.t.Helper()
	select {
	case <-p.done:
	case <-time.After(patience):
		p.t.Fatalf("%v does not end", p.cmd.Args)
	}
	return p.cmd.ProcessState.ExitCode()
}

// count returns how many lines match so far.
func (p *process) count(match func(line) bool) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	n := 0
	for _, l := range p.lines {
		if match(l) {
			n++
		}
	}
	return n
}

// expect waits for the n-th matching line and returns it.
func (p *process) expect(what string, n int, match func(line) bool) line {
	p.t.Helper()
	return p.await(what, func() (found line, ok bool) {
		seen := 0
		for _, l := range p.lines {
			if match(l) {
				if seen++; seen == n {
					return l, true
				}
			}
		}
		return found, false
	})
}

// next waits for the next matching line and returns it. The lines up to that one
// count as read.
func (p *process) next(what string, match func(line) bool) line {
	p.t.Helper()
	return p.await(what, func() (found line, ok bool) {
		for p.read < len(p.lines) {
			p.read++
			if l := p.lines[p.read-1]; match(l) {
				return l, true
			}
		}
		return found, false
	})
}

// await calls find, with p locked, until it has found a line.
func (p *process) await(what string, find func() (line, bool)) line {
	p.t.Helper()
	deadline := time.After(patience)
	for ended := false; ; {
		p.mu.Lock()
		l, ok := find()
		p.mu.Unlock()
		if ok {
			return l
		}
		if ended {
			p.t.Fatalf("%v ended before %s; stderr: %s", p.cmd.Args, what, lastLines(p.stderr.String(), 5))
		}
		select {
		case <-p.more:
		case <-p.done:
			ended = true
		case <-deadline:
			p.t.Fatalf("no %s within %s", what, patience)
		}
	}
}

func event(name string) func(line) bool { return func(l line) bool { return l.Event == name } }

// isMessage reports whether a line is a message whose text begins so.
func isMessage(prefix, state string) func(line) bool {
	return func(l line) bool {
		return l.Event == "message" && l.State == state && strings.HasPrefix(l.Text, prefix)
	}
}

// beside starts a program that is killed at the end of the test.
func beside(t *testing.T, cmd *exec.Cmd) {
	t.Helper()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		cmd.Process.Kill()
		cmd.Wait()
	})
}

// eventually repeats check until it holds.
func eventually(t *testing.T, what string, check func() bool) {
	t.Helper()
	deadline := time.Now().Add(patience)
	for !check() {
		if time.Now().After(deadline) {
			t.Fatalf("%s: not within %s", what, patience)
		}
		time.Sleep(50 * time.Millisecond)
	}
}

// consecutive checks that the final lines of a client have one index after the other.
func (p *process) consecutive() {
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	var last uint64
	for _, l := range p.lines {
		if l.State != "final" {
			continue
		}
		if last > 0 && l.Index != last+1 {
			p.t.Errorf("%+v comes after %d", l, last)
		}
		last = l.Index
	}
}
