package bench

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/internal/remote/sendretry"
)

const (
	retryPause = 20 * time.Millisecond // before a client tries its node again
	sendLimit  = 60 * time.Second      // for a node to take a message
)

// user is a client of one node. It reads everything, and may write.
type user struct {
	name   string
	node   *node
	cursor client.Cursor
	stream *client.Stream

	said  []said              // what it wrote
	read  map[string]*arrival // what it read, by text
	order []string            // ids of what it read as final, in that order
	index atomic.Uint64       // of the newest of these
}

// said is a message that a node has on its disk.
type said struct {
	text string
	at   time.Time     // when the client began to hand it in
	took time.Duration // until the node had it on its disk
}

// arrival says when a client read a message.
type arrival struct {
	shown time.Time // as tentative or final, whichever came first
	final time.Time // zero: never
	index uint64
	times int // as final
}

// attach opens the stream of the room, or goes on where it broke.
func (u *user) attach(ctx context.Context) (err error) {
	u.stream, err = u.node.client.Attach(ctx, client.Attach{Room: chat.DefaultRoom, Resume: &u.cursor})
	return err
}

// listen notes what comes in the stream until ctx ends. It goes on when the node was away.
func (u *user) listen(ctx context.Context) error {
	for {
		for u.stream.Next() {
			if !u.stream.CaughtUp {
				u.note(u.stream.Message, time.Now())
			}
		}
		u.stream.Close()
		err := u.stream.Err()
		for err != nil {
			if !chat.Temporary(err) || !sendretry.Wait(ctx, retryPause) {
				return err
			}
			err = u.attach(ctx)
		}
	}
}

func (u *user) note(m chat.Message, now time.Time) {
	a := u.read[m.Text]
	if a == nil {
		a = &arrival{shown: now}
		u.read[m.Text] = a
	}
	if m.State == chat.Final {
		a.times++
		a.final, a.index = now, m.Index
		u.order = append(u.order, m.ID)
		u.index.Store(m.Index)
	}
}

// write hands in messages until there are enough. It begins one after each interval, or
// as soon as the last one is sent if that takes longer.
func (u *user) write(ctx context.Context, run int, l load, enough <-chan struct{}) error {
	next := time.Now()
	for i := range l.messages {
		m := said{text: fmt.Sprintf("message %d of %s in run %d", i+1, u.name, run), at: time.Now()}
		if err := u.send(ctx, m.text); err != nil {
			return err
		}
		m.took = time.Since(m.at)
		u.said = append(u.said, m)
		next = next.Add(l.interval)
		if now := time.Now(); next.Before(now) {
			next = now
		}
		select {
		case <-time.After(time.Until(next)):
		case <-enough:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

// send hands in a message until the node has it on its disk. The text is the client id
// too, so the node takes it once, however often it is handed in.
func (u *user) send(ctx context.Context, text string) error {
	ctx, cancel := context.WithTimeoutCause(ctx, sendLimit, chat.Errorf(chat.CodeBusy, "Node %s did not take a message within %s.", u.node.name, sendLimit))
	defer cancel()
	for {
		_, err := u.node.client.Send(ctx, chat.Draft{Room: chat.DefaultRoom, Username: u.name, Text: text, ClientID: text})
		if !chat.Temporary(err) || !sendretry.Wait(ctx, retryPause) {
			return cause(ctx, err)
		}
	}
}
