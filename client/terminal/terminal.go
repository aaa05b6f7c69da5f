// Package terminal implements `tertulia chat`. It sends input lines to a room and prints the room's messages,
// as readable text or JSON lines. Other commands use it to format rooms, members and invites.
//
// The goroutine that calls [Run], called the run goroutine, owns all state and writes all output. Other
// goroutines call the node and post functions to it (loop.go). While the node is unreachable, lines wait in a
// queue (send.go). A [listener] streams the room's messages, [transfers] uploads and downloads files, and
// [commands] runs the other slash commands.
//
// An interactive session has a line editor, and above it numbered messages with delivery ticks (console.go).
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

// Config configures a chat session.
type Config struct {
	In       io.Reader
	Out      io.Writer
	JSON     bool
	Quiet    bool // print only problems, and answers to commands
	Colour   bool
	Width    int      // columns of the terminal; 0 = not a terminal
	Console  *Console // set if In and Out are an interactive terminal
	Room     string
	Username string
	Bot      bool // mark the messages as sent by a bot
	// Wait is the timeout for pending work after In or the last file transfer ends. Without Console, it also
	// limits the wait for a room that is being joined.
	Wait       time.Duration
	Follow     bool // keep printing after In ends
	Replay     bool // first print the final messages from index From on
	From       uint64
	UntilFinal bool                // at the end of In, wait until every line is final, not only sent
	Advice     func(string) string // as Printer.Advice

	silence time.Duration // overrides [transferIdleTimeout] in tests
}

// ErrRefused is returned by Run if some lines were rejected. The reasons were printed to Out.
var ErrRefused = errors.New("terminal: lines were refused")

// Run runs a chat session until In has ended and all its lines are handled, or ctx ends. It returns nil if no
// line is outstanding, and otherwise ErrRefused or a *chat.Error that lists the lines.
func Run(ctx context.Context, c *client.Client, cfg Config) error {
	print := Printer{Out: cfg.Out, JSON: cfg.JSON, Colour: cfg.Colour, Width: cfg.Width, Advice: cfg.Advice}
	wait, told := cfg.Wait, false
	if cfg.Console != nil {
		wait = noTimeout
	}
	room, err := AwaitRoom(ctx, c, cfg.Room, wait, func(room chat.Room) {
		// This shows the members who is asking to join.
		c.JoinUser(ctx, room.ID, cfg.Username) //nolint:errcheck // an older node cannot tell the members
		if cfg.Console == nil {
			return
		}
		print.status(joiningWords(room))
		if room.Waiting.Reason == chat.WaitApproval && !told {
			told = true
			print.status(
				"The chat starts once you are approved. Ctrl-C quits the chat, but the node keeps trying to join.")
		}
	})
	if err != nil {
		return err
	}
	if room.State == chat.Joining {
		reason := WaitingWords(room.ID, room.Waiting)
		return chat.Errorf(chat.CodeUnreachable, "This node is still joining the room %s. %s", room.Name, reason).
			WithHint("To wait longer for the room, specify a longer time with --wait.")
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

// noTimeout disables the join timeout for interactive users, who can see the reason for the wait and
// quit.
const noTimeout = time.Duration(math.MaxInt64)

const roomPoll = 500 * time.Millisecond // polling interval for a room that is being joined

// AwaitRoom waits up to wait for a room to be joined. On timeout, it returns the room in state chat.Joining.
// It calls tell when the reason for waiting changes, and periodically while history downloads. It returns an
// error if the join fails.
func AwaitRoom(
	ctx context.Context,
	c *client.Client,
	ref string,
	wait time.Duration,
	tell func(chat.Room),
) (chat.Room, error) {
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
			why := WaitingWords(room.ID, room.Waiting)
			return chat.Room{}, chat.Errorf(chat.CodeForbidden, "The room %s could not be joined. %s", room.Name, why)
		case chat.Joining:
		}
		reason := WaitingWords(room.ID, room.Waiting)
		progressDue := room.Progress.Want > 0 && time.Since(counted) > progressInterval
		if reason != told || progressDue {
			told = reason
			counted = time.Now()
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
