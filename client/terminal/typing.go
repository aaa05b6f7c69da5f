package terminal

import (
	"os"
	"strings"

	"tertulia/chat"
	"tertulia/client/terminal/internal/lineedit"
)

// openConsole sets up the interactive screen and puts the terminal into raw mode until s.restore is called.
func (s *session) openConsole(c *Console) error {
	restore, err := c.Raw()
	if err != nil {
		return &chat.Error{
			Code:    chat.CodeInternal,
			Message: "The terminal cannot be switched to raw input mode.",
			Hint:    "Try: TERM=dumb tertulia chat",
			Err:     err,
		}
	}
	screen := &screen{out: s.print}
	screen.columns, screen.rows = c.Size()
	s.print.pane = &pane{screen: screen, print: s.print, name: s.own.name}
	s.console = &console{
		loop:     s.loop,
		node:     s.node,
		print:    s.print,
		pane:     s.print.pane,
		username: s.cfg.Username,
		delivery: deliveryMonitor{loop: s.loop, node: s.node, print: s.print},
		unread:   make(map[string]int),
	}
	s.listener.console, screen.editor.Complete = s.console, s.console.complete
	s.print.write("\x1b[?2004h") // enable bracketed paste
	s.restore = func() {
		s.print.write(upwards(screen.above) + "\r\x1b[J\x1b[?2004l")
		restore()
	}
	each(s.loop, c.Resized, func(os.Signal) { screen.resize(c.Size()) })
	each(s.loop, s.node.Changes(s.ctx), s.console.changed)
	each(s.loop, s.node.Events(s.ctx), s.console.handleEvent)
	go s.restoring(s.readKeys) // not awaited, because a read of stdin cannot be interrupted
	return nil
}

// readKeys posts keyboard input to the run goroutine until the input ends.
func (s *session) readKeys() {
	for {
		b := make([]byte, 4096)
		n, err := s.cfg.In.Read(b)
		if n > 0 && !s.post(s.ctx, func() { s.press(b[:n]) }) {
			return
		}
		if err != nil {
			s.post(s.ctx, func() { s.end(true) })
			return
		}
	}
}

// press handles raw keyboard input.
func (s *session) press(typed []byte) {
	screen := s.print.pane.screen
	for _, k := range s.keyboard.Keys(typed) {
		empty := len(screen.editor.Text) == 0
		switch {
		case k.Press == lineedit.PressInterrupt && (empty || s.ended):
			s.over = true
			return
		case s.ended:
		case k.Press == lineedit.PressClose && empty:
			s.end(true)
		case k.Press == lineedit.PressRedraw:
			screen.redraw()
		default:
			if line, entered := screen.editor.Press(k); entered {
				s.enterLine(line)
			}
		}
	}
	screen.draw(len(screen.blocks))
	s.console.confirmRead()
}

// enterLine takes a line that the person entered.
func (s *session) enterLine(line string) {
	in, ok := parse(strings.Trim(line, "\n"), false)
	switch {
	case !ok:
	case s.full():
		busy := chat.Errorf(chat.CodeBusy,
			"This message was not sent, because %d messages are already waiting for the node.", maxQueue)
		s.print.problem(busy.WithHint("Press the Up arrow key to get the message back."), "")
	case in.quits():
		s.end(true)
	case in.command == "/help": // works even while the node is unreachable
		s.print.replyHelp()
	default:
		s.enqueue(in)
	}
}
