package command

import (
	"context"
	"time"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/storage"
)

const (
	startWait = 10 * time.Second       // for a node that is starting
	startPoll = 100 * time.Millisecond // between two tries to reach it
)

// AwaitLocal returns the client of the node that runs on dir. It waits for one that is starting.
func AwaitLocal(ctx context.Context, dir string) (*client.Client, error) {
	for limit := time.Now().Add(startWait); ; {
		c, err := client.Local(dir)
		if chat.CodeOf(err) != chat.CodeUnreachable {
			return c, err
		}
		if !storage.InUse(dir) {
			return nil, WithServiceHint(ctx, err, dir)
		}
		if time.Now().After(limit) {
			return nil, chat.Errorf(chat.CodeUnreachable, "A program is using %s, but is not responding yet.", dir).
				WithHint("If a node is still starting, try again in a moment.")
		}
		if !WaitFor(ctx, nil, startPoll) {
			return nil, ctx.Err()
		}
	}
}
