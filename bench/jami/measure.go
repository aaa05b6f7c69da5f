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
	history = 3 + singles + burst // total messages; setUp and both rests each send one
	prefix  = "message "

	pause = 100 * time.Millisecond // delay before each single message
	poll  = 20 * time.Millisecond  // retry interval of await
)

// program is a chat system being benchmarked. Its processes are killed when the context is cancelled.
type program interface {
	// start starts a member, and returns when it can join. Member 0 makes the room.
	start(ctx context.Context, m *member) error
	// join adds m to the room on an invite from member 0. From then on, m.see is called for the history and
	// every new message.
	join(ctx context.Context, m *member) error
	// send posts a message as member 0.
	send(ctx context.Context, text string) error
}

// steps lists the measurements in the order they run, one per table row. Lower is better for all of them.
var steps = []struct {
	name string
	take func(*group, context.Context) (float64, error)
}{
	{fmt.Sprintf("a member of a new room from %v to %v after a message, %% of a core", restFrom, restTo), (*group).rest},
	{"the same after the next message, % of a core", (*group).rest},
	{"its traffic in that time, MB a day", (*group).lastTraffic},
	{fmt.Sprintf("a member from %v to %v after that message, %% of a core", longRestFrom, longRestTo), (*group).longRest},
	{"its traffic in that time, MB a day", (*group).lastTraffic},
	{fmt.Sprintf("send to seen, median of %d, ms", singles), (*group).median},
	{fmt.Sprintf("a burst of %d, ms", burst), func(g *group, ctx context.Context) (float64, error) {
		return g.deliver(ctx, burst)
	}},
	{fmt.Sprintf("a newcomer has %d messages, ms", history), (*group).newcomer},
}

// group holds the running members of one program.
type group struct {
	program
	dir     string
	fail    context.CancelCauseFunc
	tasks   sync.WaitGroup
	members []*member
	sent    int

	restBegan time.Time // when the message before the current rest was sent
	traffic   float64   // of the last rest that was measured, in MB for each member and day
}

// measure returns a figure for each step.
func measure(ctx context.Context, p program, dir string) (figures []float64, _ error) {
	ctx, fail := context.WithCancelCause(ctx)
	g := &group{program: p, dir: dir, fail: fail}
	defer g.tasks.Wait()
	defer fail(nil)
	if err := g.setUp(ctx); err != nil {
		return nil, fmt.Errorf("set-up: %w; the logs are in %s", err, dir)
	}
	for _, s := range steps {
		figure, err := s.take(g, ctx)
		if err := cmp.Or(err, context.Cause(ctx)); err != nil {
			return nil, fmt.Errorf("%s: %w; the logs are in %s", s.name, err, dir)
		}
		fmt.Fprintf(os.Stderr, "%s: %s: %.2f\n", filepath.Base(dir), s.name, figure)
		figures = append(figures, figure)
	}
	return figures, nil
}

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
		if err := g.send(ctx, fmt.Sprintf("%s%04d of the garden club, which meets on Sunday at eleven", prefix, g.sent)); err != nil {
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
			took, err := m.sawAll(g.sent, start)
			longest = max(longest, took)
			return err
		})
		if err != nil {
			return 0, err
		}
	}
	return 1000 * longest.Seconds(), nil
}

func (g *group) median(ctx context.Context) (_ float64, err error) {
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

func (g *group) newcomer(ctx context.Context) (float64, error) {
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

// await calls try until it returns nil.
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

func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return context.Cause(ctx)
}
