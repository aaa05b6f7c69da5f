package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"time"
)

// member is one installation of a program.
type member struct {
	number int
	dir    string
	pid    int                     // process ID of the Tertulia node or Jami daemon
	fail   context.CancelCauseFunc // aborts the measurement
	tasks  *sync.WaitGroup

	mu   sync.Mutex
	seen map[string]time.Time // when each message was first reported, by its text
}

// command returns a command whose environment hides the user's home directory, keyring and proxy.
func (m *member) command(ctx context.Context, file string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, file, args...)
	cmd.Env = []string{"HOME=" + m.dir, "XDG_RUNTIME_DIR=" + m.dir, "TMPDIR=/run"}
	return cmd
}

// start starts a process that must run until the measurement ends.
func (m *member) start(cmd *exec.Cmd) (pid int, _ error) {
	log, err := os.Create(filepath.Join(m.dir, filepath.Base(cmd.Path)+".log"))
	if err != nil {
		return 0, err
	}
	defer log.Close()
	cmd.Stdout, cmd.Stderr = log, log
	if err := cmd.Start(); err != nil {
		return 0, err
	}
	m.tasks.Go(func() {
		cmd.Wait() //nolint:errcheck // ProcessState has the same information
		m.fail(fmt.Errorf("%s of member %d ended: %s", cmd.Path, m.number, cmd.ProcessState))
	})
	return cmd.Process.Pid, nil
}

// recordArrival records when the member first received a benchmark message. Other text is ignored.
func (m *member) recordArrival(text string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, known := m.seen[text]; !known && strings.HasPrefix(text, prefix) {
		m.seen[text] = time.Now()
	}
}

// timeToSeeAll returns how long after start the member saw the last of count messages. It fails if some are missing.
func (m *member) timeToSeeAll(count int, start time.Time) (took time.Duration, _ error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if len(m.seen) != count {
		return 0, fmt.Errorf("member %d has %d of %d messages", m.number, len(m.seen), count)
	}
	for _, at := range m.seen {
		took = max(took, at.Sub(start))
	}
	return took, nil
}

// threadTimes returns the CPU time used by each thread of the given members, keyed by the thread's schedstat file.
func threadTimes(members []*member) (map[string]time.Duration, error) {
	times := make(map[string]time.Duration)
	for _, m := range members {
		before := len(times)
		files, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*/schedstat", m.pid))
		for _, file := range files {
			text, _ := os.ReadFile(file) // the thread may have ended
			var ran time.Duration
			if _, err := fmt.Sscan(string(text), &ran); err == nil && ran > 0 {
				times[file] = ran
			}
		}
		if len(times) == before {
			return nil, fmt.Errorf("the kernel has no schedstat of member %d", m.number)
		}
	}
	return times, nil
}
