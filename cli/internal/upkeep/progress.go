package upkeep

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"
	"time"

	"tertulia/cli/internal/command"
)

const (
	progressEvery  = 200 * time.Millisecond
	cleanupTimeout = 5 * time.Second // time allowed for an interrupted command to clean up
)

// progress shows a progress line on the terminal during a long command.
type progress struct {
	out  io.Writer // nil if stderr is not a terminal
	last time.Time
	size int64 // bytes copied so far
}

// newProgress starts a progress line with the text what.
func newProgress(env command.Env, what string) *progress {
	now := &progress{}
	if command.IsTerminal(env.Err) {
		now.out = env.Err
	}
	now.tell("%s", what)
	return now
}

func (p *progress) tell(format string, args ...any) {
	if p.out != nil && time.Since(p.last) >= progressEvery {
		p.last = time.Now()
		fmt.Fprintf(p.out, "\r"+format+"\x1b[K", args...)
	}
}

func (p *progress) checked(messages uint64) {
	if messages%100 == 0 {
		p.tell("%d messages checked", messages)
	}
}

// Write counts the bytes copied and updates the progress line.
func (p *progress) Write(b []byte) (int, error) {
	p.size += int64(len(b))
	p.tell("%.1f MB copied", float64(p.size)/1e6)
	return len(b), nil
}

// end erases the progress line.
func (p *progress) end() {
	if p.out != nil {
		fmt.Fprint(p.out, "\r\x1b[K")
	}
}

// withCleanup runs do, which must clean up after itself when ctx ends. It waits up to [cleanupTimeout] for that,
// ignoring further interrupt signals.
func withCleanup(ctx context.Context, do func() error) error {
	more := make(chan os.Signal, 1)
	signal.Notify(more, os.Interrupt, syscall.SIGTERM)
	defer signal.Stop(more)
	done := make(chan error, 1)
	go func() { done <- do() }()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
	}
	select {
	case err := <-done:
		return err
	case <-time.After(cleanupTimeout): // do may be blocked reading a pipe
		return ctx.Err()
	}
}
