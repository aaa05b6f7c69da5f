// Package terminal is `tertulia chat`: it sends lines to a room and prints the room's
// messages, as words for people or as JSON lines for programs. Other commands use it to
// print rooms, members and invites.
//
// One goroutine, in Run, owns all state and writes all output. The others talk to the
// node, and post functions for it to run (loop.go). While the node does not answer,
// lines wait in a queue (send.go). A listener follows the room, transfers move files, and
// commands does the rest.
//
// A person at a terminal gets a line editor, and above it messages that have numbers and
// ticks (console.go).
package terminal

import (
	"context"
	"errors"
	"io"
	"math"
	"time"

	"tertulia/chat"
	"tertulia/client"
)

// Config is what a conversation needs.
type Config struct {
	In         io.Reader
	Out        io.Writer
	JSON       bool
	Quiet      bool // print only problems, and answers to commands
	Colour     bool
	Width      int      // columns of the terminal; 0 = not a terminal
	Console    *Console // set when a person types on In and reads Out
	Room       string
	Username   string
	Bot        bool          // a program writes the lines
	Wait       time.Duration // how long to wait after the end of In or of the last file and, without Console, for a room that is being joined
	Follow     bool          // go on printing after the end of In
	Replay     bool          // first print the final messages from index From on
	From       uint64
	UntilFinal bool                // at the end of In, wait until every line is final, not only sent
	Advice     func(string) string // as Printer.Advice

	silence time.Duration // tests put it in the place of transferSilence
}

// ErrRefused says that the node refused some lines. Out has the reasons.
var ErrRefused = errors.New("terminal: lines were refused")

// Run talks until In has ended and all its lines are done, or ctx ends. It returns nil
// when no line is left, else ErrRefused or a *chat.Error that names the lines.
func Run(ctx context.Context, c *client.Client, cfg Config) error {
	print := Printer{Out: cfg.Out, JSON: cfg.JSON, Colour: cfg.Colour, Width: cfg.Width, Advice: cfg.Advice}
	wait, told := cfg.Wait, false
	if cfg.Console != nil {
		wait = forAsLongAsItTakes
	}
	room, err := AwaitRoom(ctx, c, cfg.Room, wait, func(room chat.Room) {
		c.JoinUser(ctx, room.ID, cfg.Username) //nolint:errcheck // members read who asks; an older node cannot tell them
		if cfg.Console == nil {
			return
		}
		print.status(joiningWords(room))
		if room.Waiting.Reason == chat.WaitApproval && !told {
			told = true
			print.status("The chat begins then. Ctrl-C leaves it; joining goes on.")
		}
	})
	if err != nil {
		return err
	}
	if room.State == chat.Joining {
		return chat.Errorf(chat.CodeUnreachable, "The room %s is still being joined. %s", room.Name, WaitingWords(room.ID, room.Waiting)).
			WithHint("Wait longer with --wait.")
	}
	ctx, cancel := context.WithCancel(ctx)
	s, err := newSession(ctx, c, cfg, &print)
	if err != nil {
		cancel()
		return err
	}
	defer s.wg.Wait()
	defer cancel()
	if s.restore != nil {
		defer s.restore()
	}
	s.enter(room)
	return s.run()
}

// forAsLongAsItTakes is for a person at a terminal, who sees what the room waits for and can leave.
const forAsLongAsItTakes = time.Duration(math.MaxInt64)

const roomPoll = 500 * time.Millisecond // between two looks at a room that is being joined

// AwaitRoom waits until a room is joined, at most for the time wait; after that, the
// State of the room it returns is still chat.Joining. It calls tell each time
// when the room waits for something else. If the room cannot be joined, the error says why.
func AwaitRoom(ctx context.Context, c *client.Client, ref string, wait time.Duration, tell func(chat.Room)) (chat.Room, error) {
	limit := time.NewTimer(wait)
	defer limit.Stop()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	changes := c.Changes(ctx)
	told, counted := "", time.Now()
	for {
		room, err := c.Room(ctx, ref)
		if err != nil {
			return chat.Room{}, err
		}
		switch room.State {
		case chat.Joined, chat.Archived:
			return room, nil
		case chat.Failed:
			return chat.Room{}, chat.Errorf(chat.CodeForbidden, "The room %s could not be joined. %s", room.Name, WaitingWords(room.ID, room.Waiting))
		case chat.Joining:
		}
		if words := WaitingWords(room.ID, room.Waiting); words != told || room.Progress.Want > 0 && time.Since(counted) > countAgain {
			told, counted = words, time.Now()
			tell(room)
		}
		select {
		case <-changes:
		case <-time.After(roomPoll):
		case <-ctx.Done():
			return chat.Room{}, ctx.Err()
		case <-limit.C:
			return room, nil
		}
	}
}
