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

const showWait = 1 * time.Second // on exit, how long to wait for the stream's next message

// session is one run of the chat. It reads input lines, dispatches them, and decides when all are done. Only
// the run goroutine may use the mutable state of a session and its components; other goroutines post
// functions to it.
type session struct {
	*loop
	node  *client.Client
	cfg   Config
	print *Printer

	listener  listener
	commands  commands
	transfers transfers
	cards     cardReader
	console   *console // nil unless the session is interactive
	keyboard  lineedit.Keyboard
	lines     chan input // lines from In; unused in an interactive session

	sendQueue
	own        ownMessages
	background []*input  // commands running in the background
	waitFrom   time.Time // start of the Config.Wait timeout
	received   uint64    // number of messages received

	ended    bool // the input has ended
	follow   bool // keep printing after the input ends
	lastWait bool // the showWait timer is running
	over     bool // the session has ended
	expired  bool // the session ended by timeout
}

func newSession(ctx context.Context, c *client.Client, cfg Config, print *Printer) (*session, error) {
	l := &loop{ctx: ctx, posted: make(chan func())}
	s := &session{loop: l, node: c, cfg: cfg, print: print, lines: make(chan input), follow: cfg.Follow}
	s.own = ownMessages{
		name:     strings.TrimSpace(norm.NFC.String(cfg.Username)), // normalised as the node does it
		keepAll:  cfg.UntilFinal,
		lines:    make(map[ownKey]*ownMessage),
		replaced: print.replaced,
	}
	s.commands = commands{ctx: ctx, node: c, print: print, username: cfg.Username, enter: s.enter}
	s.transfers = transfers{
		loop:     l,
		node:     c,
		print:    print,
		silence:  max(cfg.Wait, cmp.Or(cfg.silence, transferIdleTimeout)),
		watching: cfg.JSON || cfg.Quiet,
	}
	s.cards = cardReader{loop: l, node: c, print: print, cfg: cfg, refuse: s.refuse}
	s.listener = listener{
		loop:       l,
		node:       c,
		print:      print,
		cfg:        cfg,
		onMessage:  s.handleMessage,
		onCaughtUp: func() { s.cards.Attached() },
		cursors:    make(map[string]*client.Cursor),
		readers:    make(map[readerKey]chat.Reader),
	}
	if cfg.Console != nil {
		return s, s.openConsole(cfg.Console)
	}
	if !cfg.JSON && !cfg.Quiet && cfg.Width != 0 {
		s.listener.stall = &stallMonitor{loop: l, node: c, print: print}
	}
	go readLines(ctx, cfg.In, cfg.JSON, s.lines) // not awaited, because a read of stdin cannot be interrupted
	return s, nil
}

// enter switches to room.
func (s *session) enter(room chat.Room) {
	if room.ID != s.listener.room.ID {
		s.awaited = ""
		s.cards.enter(room)
		s.listener.enter(room, s.cfg.Replay, s.cfg.From)
	}
}

// run is the session's event loop. Its goroutine owns s.
func (s *session) run() error {
	for !s.over {
		lines := s.lines
		if s.ended || s.full() {
			lines = nil // stop reading input
		}
		select {
		case <-s.ctx.Done():
			return s.exitError()
		case in, open := <-lines:
			if !open || in.quits() {
				s.end(open)
			} else {
				s.enqueue(in)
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
			s.enterSuccessor()
			s.sendNext()
			s.cards.read()
			s.finish()
		}
	}
	return s.exitError()
}

// end records that the input has ended. quit means that the user asked to leave, which overrides Follow.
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
		s.after(slowWait, func() {
			s.print.status(
				"quitting as soon as all messages are sent; press Ctrl-C to quit now")
		})
	}
}

// finish ends the session if nothing is left to wait for.
func (s *session) finish() {
	pending := len(s.sending) + len(s.queue) + len(s.background)
	busy := pending > 0 || !s.listener.caughtUp
	if !s.ended || s.follow || busy {
		return
	}
	switch {
	case s.cfg.UntilFinal && len(s.own.lines) > 0:
		s.returnToUnfinal()
	case s.awaited == "":
		s.over = s.cards.settled() || !s.listener.attached
	case !s.lastWait: // the stream has not echoed the last message yet
		s.lastWait = true
		before := s.received
		s.after(showWait, func() {
			s.lastWait = false
			if s.received == before {
				s.giveUpOnEcho()
			}
		})
	}
}

// giveUpOnEcho stops waiting for the stream to show the last message, which the node has accepted. The echo is missing
// if, for example, the disk became full right after the message was stored.
func (s *session) giveUpOnEcho() {
	if s.awaited != "" && !s.cfg.JSON && !s.cfg.Quiet {
		s.print.status("Your last message is saved, but the node has not shown it yet. Do not send it again. " +
			"If it stays missing, see: tertulia status")
	}
	s.awaited = ""
}

// returnToUnfinal switches to a room in which one of the user's messages is not final yet, unless the current
// room has such a message.
func (s *session) returnToUnfinal() {
	open := s.own.inOrder()
	if !slices.ContainsFunc(open, func(l *ownMessage) bool { return l.room.ID == s.listener.room.ID }) {
		s.enter(open[0].room)
	}
}
