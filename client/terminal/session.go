package terminal

import (
	"context"
	"strings"
	"sync"
	"time"

	"golang.org/x/text/unicode/norm"

	"tertulia/chat"
	"tertulia/client"
)

const showWait = 1 * time.Second // at the end, for the next message to come from the node

// session is the state of a conversation. Only the goroutine of run uses it; the others
// read only what never changes, and post functions that change the rest.
type session struct {
	ctx   context.Context // ends with the conversation
	node  *client.Client
	cfg   Config
	print Printer

	wg      sync.WaitGroup
	posted  chan func()
	lines   chan input // from In; a person's lines come from the console
	restore func()     // gives the terminal back; nil if it was not taken

	beside   []*input  // commands that are not done yet, and that later lines do not wait for
	waitFrom time.Time // Config.Wait counts from then on
	watching bool      // watchUploads is at work

	ended    bool  // there will be no more lines
	follow   bool  // go on nevertheless
	lastWait bool  // then only the last message is awaited
	over     bool  // the conversation has ended
	expired  bool  // because its time was over
	fatal    error // why it must end

	attachment
	sendQueue
	own ownLines
	stall
	interactive
}

func newSession(ctx context.Context, c *client.Client, cfg Config, print Printer) *session {
	s := &session{
		ctx: ctx, node: c, cfg: cfg, print: print,
		posted: make(chan func()),
		lines:  make(chan input),
		follow: cfg.Follow,
	}
	s.cursors = make(map[string]*client.Cursor)
	s.readers = make(map[readerKey]uint64)
	s.own = ownLines{
		name:     strings.TrimSpace(norm.NFC.String(cfg.Username)), // as nodes write it
		keepAll:  cfg.UntilFinal,
		lines:    make(map[ownKey]*ownLine),
		replaced: s.print.replaced,
	}
	return s
}

// run is the goroutine that owns s.
func (s *session) run() error {
	for !s.over {
		lines := s.lines
		if s.ended || s.full() {
			lines = nil // In is not read further
		}
		select {
		case <-s.ctx.Done():
			return s.verdict()
		case in, open := <-lines:
			if !open || in.quits() {
				s.end(open)
			} else {
				s.take(in)
			}
		case f := <-s.posted:
			f()
		}
		switch {
		case s.fatal != nil:
			return s.cutShort(s.fatal)
		case s.print.Err != nil:
			return s.cutShort(&chat.Error{Code: chat.CodeInternal, Message: "The output is closed.", Err: s.print.Err})
		case !s.over:
			s.moveOn()
			s.sendNext()
			s.finish()
		}
	}
	return s.verdict()
}

// spawn runs f on a goroutine that Run waits for.
func (s *session) spawn(f func()) { s.wg.Go(func() { s.restoring(f) }) }

// restoring runs f. A panic on a goroutine ends the process without the deferred calls
// of Run, so it gives the terminal back first.
func (s *session) restoring(f func()) {
	done := false
	defer func() {
		if !done && s.restore != nil {
			s.restore()
		}
	}()
	f()
	done = true
}

// post makes run call f, and reports whether it will. It will not once ctx has ended: an
// error that only the end of ctx has caused must not be printed.
func (s *session) post(ctx context.Context, f func()) bool {
	if ctx.Err() != nil {
		return false
	}
	select {
	case s.posted <- f:
		return true
	case <-ctx.Done():
		return false
	}
}

// after makes run call f after d.
func (s *session) after(d time.Duration, f func()) {
	s.spawn(func() {
		wait(s.ctx, d)
		s.post(s.ctx, f)
	})
}

// each makes run call f with every value of a channel.
func each[T any](s *session, values <-chan T, f func(T)) {
	s.spawn(func() {
		for {
			select {
			case v, open := <-values:
				if !open || !s.post(s.ctx, func() { f(v) }) {
					return
				}
			case <-s.ctx.Done():
				return
			}
		}
	})
}

// wait returns after d, or when ctx ends.
func wait(ctx context.Context, d time.Duration) {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-ctx.Done():
	}
}

// end notes that there will be no more lines: In has ended or, with quit, somebody asked
// to leave.
func (s *session) end(quit bool) {
	if s.ended {
		return
	}
	s.ended = true
	s.follow = s.follow && !quit
	if !s.follow {
		s.waitFrom = time.Now()
		s.after(s.cfg.Wait, s.expire)
	}
	if s.pane != nil {
		s.after(slowWait, func() { s.print.status("leaving as soon as everything is sent; Ctrl-C leaves now") })
	}
}

// finish ends the conversation if nothing is left to wait for.
func (s *session) finish() {
	if !s.ended || s.follow || len(s.sending)+len(s.queue)+len(s.beside) > 0 || !s.caughtUp {
		return
	}
	switch {
	case s.cfg.UntilFinal && len(s.own.lines) > 0:
		s.returnToUnfinal()
	case s.awaited == "":
		s.over = true
	case !s.lastWait: // the last message has not come back yet
		s.lastWait = true
		before := s.came
		s.after(showWait, func() {
			s.lastWait = false
			s.over = s.came == before
		})
	}
}
