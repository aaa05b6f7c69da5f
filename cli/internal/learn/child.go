package learn

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync"
	"time"

	"tertulia/cli/internal/command"
	"tertulia/internal/lab"
	"tertulia/internal/lab/server"
)

// The window runs the lab in a child process, so that simulations add nothing to the node's memory. The child
// answers each line on its stdin with a one-time URL, and exits at the end of its stdin. The system closes that
// pipe when the window's process ends, even if it is killed.

const (
	childFlag    = "child"
	childTimeout = 20 * time.Second // for the child to start and answer
)

// serveParent is the main function of the child process.
func serveParent(ctx context.Context, env command.Env) error {
	first := lab.Load().Lessons[0]
	s, err := server.Listen(server.Start{Lesson: first.Name, Scene: first.Scene})
	if err != nil {
		return err
	}
	ctx, stop := context.WithCancel(ctx)
	go func() { // reading cannot be interrupted, so this may run until the process exits
		defer stop()
		for requests := bufio.NewScanner(env.In); requests.Scan(); {
			fmt.Fprintln(env.Out, s.OneTimeURL())
		}
	}()
	return s.Serve(ctx)
}

// Launcher runs the lab as a child process, which ends with this process. The zero value is ready to use.
type Launcher struct {
	mu    sync.Mutex // serializes the requests to the child
	child *child
}

// URL returns an address that lets one browser into the lab. It starts the lab unless it is already running.
func (l *Launcher) URL(ctx context.Context) (url string, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.child != nil {
		url, err = l.child.ask(ctx)
		if err == nil {
			return url, nil
		}
	}
	l.child, err = startChild()
	if err != nil {
		return "", fmt.Errorf("start the lab: %w", err)
	}
	url, err = l.child.ask(ctx)
	if err != nil {
		l.child = nil
	}
	return url, err
}

type child struct {
	cmd    *exec.Cmd
	stdin  io.Writer
	stdout io.Reader
	stderr bytes.Buffer
}

func startChild() (*child, error) {
	program, err := os.Executable()
	if err != nil {
		return nil, err
	}
	c := &child{cmd: exec.Command(program, "lab", "--"+childFlag)}
	c.cmd.Stderr = &c.stderr
	c.stdin, err = c.cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	c.stdout, err = c.cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := c.cmd.Start(); err != nil {
		return nil, err
	}
	return c, nil
}

// ask requests a one-time URL. If it returns an error, the process has ended.
func (c *child) ask(ctx context.Context) (url string, err error) {
	ctx, cancel := context.WithTimeout(ctx, childTimeout)
	defer cancel()
	kill := func() { _ = c.cmd.Process.Kill() } // fails only if the process has already ended
	defer context.AfterFunc(ctx, kill)()
	fmt.Fprintln(c.stdin) // if this fails, so does the read
	if _, err = fmt.Fscanln(c.stdout, &url); err == nil {
		return url, nil
	}
	kill()
	_ = c.cmd.Wait() // ProcessState describes the result
	return "", fmt.Errorf("the lab ended (%s): %s", c.cmd.ProcessState, strings.TrimSpace(c.stderr.String()))
}
