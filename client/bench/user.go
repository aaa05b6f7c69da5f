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
	sendLimit  = 60 * time.Second      // timeout for a node to accept a message
)

// user is a client of one node. It reads everything, and may write.
type user struct {
	name   string
	node   *node
	cursor client.Cursor
	stream *client.Stream

	sent  []sentMessage       // messages sent
	read  map[string]*arrival // messages received, by text
	order []string            // ids of the final messages received, in order
	index atomic.Uint64       // index of the last final message received
}

// sentMessage records a message that a node has accepted and persisted.
type sentMessage struct {
	text string
	at   time.Time     // time of the first attempt to send
	took time.Duration // until the node had it on its disk
}

// arrival says when a client read a message.
type arrival struct {
	shown time.Time // as tentative or final, whichever came first
	final time.Time // zero: never
	index uint64
	times int // number of deliveries as final
}

// attach opens the room's stream, resuming from the cursor.
func (u *user) attach(ctx context.Context) (err error) {
	u.stream, err = u.node.client.Attach(ctx, client.Attach{Room: chat.DefaultRoom, Resume: &u.cursor})
	return err
}

// listen records the stream's messages until ctx ends. It reconnects after temporary errors.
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

// write sends l.messages messages, stopping early if enough is closed. It starts one per interval, or right
// after the previous one if sending takes longer.
func (u *user) write(ctx context.Context, run int, l load, enough <-chan struct{}) error {
	next := time.Now()
	for i := range l.messages {
		m := sentMessage{text: fmt.Sprintf("message %d of %s in run %d", i+1, u.name, run), at: time.Now()}
		if err := u.send(ctx, m.text); err != nil {
			return err
		}
		m.took = time.Since(m.at)
		u.sent = append(u.sent, m)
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

// send retries a message until the node has persisted it. The text doubles as the client id, which makes
// retries idempotent.
func (u *user) send(ctx context.Context, text string) error {
	tooSlow := chat.Errorf(chat.CodeBusy, "Node %s did not accept a message within %s.", u.node.name, sendLimit)
	ctx, cancel := context.WithTimeoutCause(ctx, sendLimit, tooSlow)
	defer cancel()
	for {
		_, err := u.node.client.Send(ctx, chat.Draft{
			Room:     chat.DefaultRoom,
			Username: u.name,
			Text:     text,
			ClientID: text,
		})
		if !chat.Temporary(err) || !sendretry.Wait(ctx, retryPause) {
			return cause(ctx, err)
		}
	}
}
