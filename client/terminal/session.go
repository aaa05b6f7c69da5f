package terminal

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/client/terminal/internal/lineedit"
)

const showWait = 1 * time.Second // at the end, for the next message to come from the node

// session is a conversation: it takes lines, hands them to the node or to its parts, and decides
// when all are done. Only the goroutine of run uses it and its parts; the others read only
// what never changes, and post functions that change the rest.
type session struct {
	*loop
	node  *client.Client
	cfg   Config
	print *Printer

	listener  listener
	commands  commands
	transfers transfers
	cards     cardReader
	console   *console // nil unless a person types
	keyboard  lineedit.Keyboard
	lines     chan input // from In; a person's lines come from the keyboard

	sendQueue
	own      ownLines
	beside   []*input  // commands that are not done yet, and that later lines do not wait for
	waitFrom time.Time // Config.Wait counts from then on
	came     uint64    // counts the room's messages

	ended    bool // there will be no more lines
	follow   bool // go on nevertheless
	lastWait bool // then only the last message is awaited
	over     bool // the conversation has ended
	expired  bool // because its time was over
}

func newSession(ctx context.Context, c *client.Client, cfg Config, print *Printer) (*session, error) {
	l := &loop{ctx: ctx, posted: make(chan func())}
	s := &session{loop: l, node: c, cfg: cfg, print: print, lines: make(chan input), follow: cfg.Follow}
	s.own = ownLines{
		name:     strings.TrimSpace(norm.NFC.String(cfg.Username)), // as nodes write it
		keepAll:  cfg.UntilFinal,
		lines:    make(map[ownKey]*ownLine),
		replaced: print.replaced,
	}
	s.commands = commands{ctx: ctx, node: c, print: print, username: cfg.Username, enter: s.enter}
	s.transfers = transfers{loop: l, node: c, print: print, silence: max(cfg.Wait, cmp.Or(cfg.silence, transferSilence)), watching: cfg.JSON || cfg.Quiet}
	s.cards = cardReader{loop: l, node: c, print: print, cfg: cfg, refuse: s.refuse}
	s.listener = listener{
		loop: l, node: c, print: print, cfg: cfg, onMessage: s.messageCame, onCaughtUp: func() { s.cards.Attached() },
		cursors: make(map[string]*client.Cursor), readers: make(map[readerKey]uint64),
	}
	if cfg.Console != nil {
		return s, s.openConsole(cfg.Console)
	}
	if !cfg.JSON && !cfg.Quiet && cfg.Width != 0 {
		s.listener.stall = &stall{loop: l, node: c, print: print}
	}
	go readLines(ctx, cfg.In, cfg.JSON, s.lines) // nothing can interrupt its read, so nobody waits for it
	return s, nil
}

// enter goes on in a room.
func (s *session) enter(room chat.Room) {
	if room.ID != s.listener.room.ID {
		s.awaited = ""
		s.cards.enter(room)
		s.listener.enter(room, s.cfg.Replay, s.cfg.From)
	}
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
		case s.listener.fatal != nil:
			return s.cutShort(s.listener.fatal)
		case s.print.Err != nil:
			return s.cutShort(&chat.Error{Code: chat.CodeInternal, Message: "The output is closed.", Err: s.print.Err})
		case !s.over:
			s.moveOn()
			s.sendNext()
			s.cards.read()
			s.finish()
		}
	}
	return s.verdict()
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
	if s.console != nil {
		s.after(slowWait, func() { s.print.status("leaving as soon as everything is sent; Ctrl-C leaves now") })
	}
}

// finish ends the conversation if nothing is left to wait for.
func (s *session) finish() {
	if !s.ended || s.follow || len(s.sending)+len(s.queue)+len(s.beside) > 0 || !s.listener.caughtUp {
		return
	}
	switch {
	case s.cfg.UntilFinal && len(s.own.lines) > 0:
		s.returnToUnfinal()
	case s.awaited == "":
		s.over = s.cards.settled() || !s.listener.attached
	case !s.lastWait: // the last message has not come back yet
		s.lastWait = true
		before := s.came
		s.after(showWait, func() {
			s.lastWait = false
			if s.came == before {
				s.awaited = ""
			}
		})
	}
}

// returnToUnfinal enters a room in which an own message is not final, unless there is
// one in the present room.
func (s *session) returnToUnfinal() {
	open := s.own.inOrder()
	if !slices.ContainsFunc(open, func(l *ownLine) bool { return l.room.ID == s.listener.room.ID }) {
		s.enter(open[0].room)
	}
}
