package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"
)

const (
	size    = 3                   // number of members before the newcomer joins
	singles = 31                  // messages that are sent one by one
	burst   = 200                 // messages that are sent back to back
	history = 3 + singles + burst // total messages; setUp and both calls of idleCPU each send one
	prefix  = "message "          // begins the text of every benchmark message

	pause = 100 * time.Millisecond // delay before each single message
	poll  = 20 * time.Millisecond  // retry interval of await
)

// program is a chat system being benchmarked. Its processes are killed when the context is cancelled.
type program interface {
	// start starts a member, and returns when it can join. Member 0 makes the room.
	start(ctx context.Context, m *member) error
	// join adds m to the room on an invite from member 0. From then on, m.recordArrival is called for the history
	// and every new message.
	join(ctx context.Context, m *member) error
	// send posts a message as member 0.
	send(ctx context.Context, text string) error
}

// steps lists the measurements in the order they run, one per table row. Lower is better for all of them.
var steps = []struct {
	name string
	run  func(*group, context.Context) (float64, error)
}{
	{
		name: fmt.Sprintf("a member of a new room from %v to %v after a message, %% of a core", idleFrom, idleTo),
		run:  (*group).idleCPU,
	},
	{
		name: "the same after the next message, % of a core",
		run:  (*group).idleCPU,
	},
	{
		name: "its traffic in that time, MB a day",
		run:  (*group).lastTraffic,
	},
	{
		name: fmt.Sprintf("a member from %v to %v after that message, %% of a core", longIdleFrom, longIdleTo),
		run:  (*group).longIdleCPU,
	},
	{
		name: "its traffic in that time, MB a day",
		run:  (*group).lastTraffic,
	},
	{
		name: fmt.Sprintf("send to seen, median of %d, ms", singles),
		run:  (*group).medianLatency,
	},
	{
		name: fmt.Sprintf("a burst of %d, ms", burst),
		run:  (*group).burstTime,
	},
	{
		name: fmt.Sprintf("a newcomer has %d messages, ms", history),
		run:  (*group).catchUpTime,
	},
}

// group holds the running members of one program.
type group struct {
	program
	dir     string
	fail    context.CancelCauseFunc // aborts the measurement
	tasks   sync.WaitGroup          // the goroutines of all members
	members []*member
	sent    int // messages sent so far

	idleSince time.Time // when the message before the current idle period was sent
	traffic   float64   // traffic in the last idle period that was measured, in MB per member and day
}

// measure runs all steps against p, with the members' data under dir, and returns the result of each step.
func measure(ctx context.Context, p program, dir string) (figures []float64, _ error) {
	ctx, fail := context.WithCancelCause(ctx)
	g := &group{program: p, dir: dir, fail: fail}
	defer g.tasks.Wait()
	defer fail(nil)
	if err := g.setUp(ctx); err != nil {
		return nil, fmt.Errorf("set-up: %w; the logs are in %s", err, dir)
	}
	for _, s := range steps {
		figure, err := s.run(g, ctx)
		if err := cmp.Or(err, context.Cause(ctx)); err != nil {
			return nil, fmt.Errorf("%s: %w; the logs are in %s", s.name, err, dir)
		}
		fmt.Fprintf(os.Stderr, "%s: %s: %.2f\n", filepath.Base(dir), s.name, figure)
		figures = append(figures, figure)
	}
	return figures, nil
}

// setUp starts the first members, joins them in one room, and checks that a message reaches all of them.
func (g *group) setUp(ctx context.Context) error {
	for range size {
		if _, err := g.add(ctx); err != nil {
			return err
		}
	}
	for _, m := range g.members[1:] {
		if err := g.join(ctx, m); err != nil {
			return err
		}
	}
	_, err := g.deliver(ctx, 1)
	return err
}

// add starts the next member.
func (g *group) add(ctx context.Context) (*member, error) {
	n := len(g.members)
	m := &member{
		number: n,
		dir:    filepath.Join(g.dir, strconv.Itoa(n)),
		fail:   g.fail,
		tasks:  &g.tasks,
		seen:   make(map[string]time.Time),
	}
	g.members = append(g.members, m)
	if err := os.MkdirAll(m.dir, 0o700); err != nil {
		return nil, err
	}
	return m, g.start(ctx, m)
}

// deliver sends messages of 64 bytes, and returns the milliseconds until the other members have seen them all.
func (g *group) deliver(ctx context.Context, count int) (float64, error) {
	start := time.Now()
	for range count {
		g.sent++
		text := fmt.Sprintf("%s%04d of the garden club, which meets on Sunday at eleven", prefix, g.sent)
		if err := g.send(ctx, text); err != nil {
			return 0, err
		}
	}
	return g.untilSeen(ctx, start, g.members[1:]...)
}

// untilSeen returns the milliseconds from start until the readers had seen every message.
func (g *group) untilSeen(ctx context.Context, start time.Time, readers ...*member) (float64, error) {
	var longest time.Duration
	for _, m := range readers {
		err := await(ctx, func() error {
			took, err := m.timeToSeeAll(g.sent, start)
			longest = max(longest, took)
			return err
		})
		if err != nil {
			return 0, err
		}
	}
	return 1000 * longest.Seconds(), nil
}

// medianLatency sends single messages, and returns the median milliseconds until the other members have seen one.
func (g *group) medianLatency(ctx context.Context) (_ float64, err error) {
	took := make([]float64, singles)
	for i := range took {
		if err := sleep(ctx, pause); err != nil {
			return 0, err
		}
		took[i], err = g.deliver(ctx, 1)
		if err != nil {
			return 0, err
		}
	}
	slices.Sort(took)
	return took[singles/2], nil
}

// burstTime sends messages back to back, and returns the milliseconds until the other members have seen them all.
func (g *group) burstTime(ctx context.Context) (float64, error) {
	return g.deliver(ctx, burst)
}

// catchUpTime starts one more member, and returns the milliseconds from its invitation until it has the whole history.
func (g *group) catchUpTime(ctx context.Context) (float64, error) {
	m, err := g.add(ctx)
	if err != nil {
		return 0, err
	}
	start := time.Now()
	if err := g.join(ctx, m); err != nil {
		return 0, err
	}
	return g.untilSeen(ctx, start, m)
}

// await calls try until it returns nil. If ctx ends first, the result includes the last error of try.
func await(ctx context.Context, try func() error) error {
	for {
		err := try()
		if err == nil {
			return nil
		}
		if ended := sleep(ctx, poll); ended != nil {
			return fmt.Errorf("%w: %w", ended, err)
		}
	}
}

// sleep waits for d or until ctx ends. It returns the cause if ctx has ended, and nil otherwise.
func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return context.Cause(ctx)
}
