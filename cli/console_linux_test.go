package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/internal/testing/testenv"
)

const soon = 30 * time.Second // for what should happen at once

// pseudoTerminal returns both ends of a terminal: that of the person and that of
// the program.
func pseudoTerminal(t *testing.T) (person, program *os.File) {
	t.Helper()
	person, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	if err != nil {
		testenv.Lacks(t, "there are no pseudo-terminals here: %v", err)
	}
	t.Cleanup(func() { person.Close() })
	raw, err := person.SyscallConn() // Fd would make reads that nothing can end
	if err != nil {
		t.Fatal(err)
	}
	var n int
	var unlocked, numbered, sized error
	if err := raw.Control(func(fd uintptr) {
		unlocked = unix.IoctlSetPointerInt(int(fd), unix.TIOCSPTLCK, 0)
		n, numbered = unix.IoctlGetInt(int(fd), unix.TIOCGPTN)
		sized = unix.IoctlSetWinsize(int(fd), unix.TIOCSWINSZ, &unix.Winsize{Col: 70, Row: 20})
	}); errors.Join(err, unlocked, numbered, sized) != nil {
		t.Fatal(err, unlocked, numbered, sized)
	}
	program, err = os.OpenFile(fmt.Sprintf("/dev/pts/%d", n), os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { program.Close() })
	return person, program
}

// echoes reports whether a terminal is as a shell leaves it.
func echoes(t *testing.T, terminal *os.File) bool {
	t.Helper()
	mode, err := unix.IoctlGetTermios(int(terminal.Fd()), unix.TCGETS)
	if err != nil {
		t.Fatal(err)
	}
	return mode.Lflag&(unix.ECHO|unix.ICANON|unix.ISIG) == unix.ECHO|unix.ICANON|unix.ISIG
}

func TestChatRestoresTerminalModeOnSignalOrEOF(t *testing.T) {
	// The program inherits that a signal is ignored, as under nohup, but not that it is caught.
	caught := make(chan os.Signal, 1)
	signal.Notify(caught, syscall.SIGHUP)
	defer signal.Stop(caught)
	for what, end := range map[string]func(*os.File, *os.Process){
		"SIGTERM": func(_ *os.File, p *os.Process) { p.Signal(syscall.SIGTERM) },
		"SIGHUP":  func(_ *os.File, p *os.Process) { p.Signal(syscall.SIGHUP) },
		"Ctrl-D":  func(keys *os.File, _ *os.Process) { keys.WriteString("\x04") },
	} {
		t.Run(what, func(t *testing.T) {
			n, dir := apitest.New(), t.TempDir()
			n.Answers.View.Username = "Ana" // chosen in the window
			if err := os.WriteFile(filepath.Join(dir, "api"), []byte(apitest.Serve(t, n).Address()), 0o600); err != nil {
				t.Fatal(err)
			}
			person, program := pseudoTerminal(t)
			cmd := exec.Command("tertulia", "chat", "--data", dir)
			cmd.Env = append(os.Environ(), "TERM=xterm", "NO_COLOR=1")
			cmd.Stdin, cmd.Stdout, cmd.Stderr = program, program, program
			cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
			if err := cmd.Start(); err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { cmd.Process.Kill() })
			expect(t, person, "lobby> ")
			if echoes(t, program) {
				t.Error("the terminal echoes what is typed")
			}
			if _, err := person.WriteString("helo\x1b[Dl\r"); err != nil {
				t.Fatal(err)
			}
			expect(t, person, "Ana: hello")
			received(t, n)
			expect(t, person, "Ana: hello ✓") // the program knows that it is sent
			end(person, cmd.Process)
			// A signal may find the line on its way to the node: then the status says so.
			if err := cmd.Wait(); err != nil && (what == "Ctrl-D" || !cmd.ProcessState.Exited()) {
				t.Errorf("it ended with %v", err)
			}
			if !echoes(t, program) {
				t.Error("the terminal was not given back")
			}
			page, err := n.Page(t.Context(), chat.PageQuery{Room: chat.DefaultRoom})
			if err != nil || len(page.Messages) != 1 || page.Messages[0].Text != "hello" {
				t.Errorf("said %v, %v", page.Messages, err)
			}
		})
	}
}

func TestDateHeadersAndHintsArePrintedToTerminalButNotToPipe(t *testing.T) {
	n, dir := apitest.New(), t.TempDir()
	n.Put("lobby", chat.Message{Kind: chat.KindText, Sender: "Ana", Text: "birthday"})
	n.Put("lobby", chat.Message{Kind: chat.KindText, Sender: "Bob", Text: "cake"})
	if err := os.WriteFile(filepath.Join(dir, "api"), []byte(apitest.Serve(t, n).Address()), 0o600); err != nil {
		t.Fatal(err)
	}
	tertulia := func(args string) *exec.Cmd {
		return exec.Command("tertulia", append(strings.Fields(args), "--data", dir)...)
	}
	day := apitest.Start.Local().Format("-- Monday, 2 January 2006")
	for args, want := range map[string]string{"history --tentative": day, "search day": "matches the beginnings of words"} {
		person, program := pseudoTerminal(t)
		cmd := tertulia(args)
		cmd.Stdout, cmd.Stderr = program, program
		if err := cmd.Run(); err != nil {
			t.Fatal(err)
		}
		expect(t, person, want)
		if out, err := tertulia(args).CombinedOutput(); err != nil || strings.Contains(string(out), want) {
			t.Errorf("%s in a pipe: %s, %v", args, out, err)
		}
	}
	if out, err := tertulia("history --tentative --days").Output(); err != nil || strings.Count(string(out), day) != 1 {
		t.Errorf("with --days: %s, %v", out, err)
	}
}

// received has another member receive what is said first in the lobby.
func received(t *testing.T, n *apitest.Node) {
	t.Helper()
	ctx, stop := context.WithTimeout(t.Context(), soon)
	defer stop()
	for changes := n.Changes(ctx); ; <-changes {
		page, err := n.Page(ctx, chat.PageQuery{Room: chat.DefaultRoom})
		if err != nil || ctx.Err() != nil {
			t.Fatal("nothing was said: ", err)
		}
		if len(page.Messages) > 0 {
			n.SetReceived(chat.DefaultRoom, page.Messages[0].ID, 2)
			return
		}
	}
}

// expect reads until the program has written text.
func expect(t *testing.T, person *os.File, text string) {
	t.Helper()
	late := time.AfterFunc(soon, func() { person.Close() })
	defer late.Stop()
	var seen strings.Builder
	for b := make([]byte, 4096); !strings.Contains(seen.String(), text); {
		n, err := person.Read(b)
		seen.Write(b[:n])
		if err != nil {
			t.Fatalf("it never showed %q but %q: %v", text, seen.String(), err)
		}
	}
}
