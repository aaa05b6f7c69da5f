package direct

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"

	"tertulia/internal/clientid"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

// A message has the timer in its causal past, so a copy in another room would get that room's timer. This file makes a
// merge keep the timer that the author saw (docs/protocol/members.md#direct).

// maxTimerChanges is the number of timer decisions in a room at which a merge adds no more. A device may write only 1,024.
const maxTimerChanges = 900

// repostTimer reposts e in another room if e sets the timer. key is that of its author.
func repostTimer(ctx context.Context, to *replica.Room, e *ordering.Entry, key ed25519.PrivateKey) error {
	decision, _ := entrytext.DecisionIn(e)
	if decision.Deed != ordering.SetTimer || clientid.Merged.Marks(e.Kind, e.Client.ID) {
		return nil
	}
	line := to.Decision(key, e.Client.ID, decision)
	line.WallMS = e.WallMS
	return to.WriteAndWait(ctx, line)
}

// writeWithTimerOf writes the copy of a message into the room to. original is that message in r, and key is its author's. If the
// timers differ, two hidden decisions in the same commit enclose the copy.
func writeWithTimerOf(
	ctx context.Context,
	r, to *replica.Room,
	original ordering.Ref,
	copied *replica.PendingEntry,
	key ed25519.PrivateKey,
) error {
	wanted, err := replica.Inspect(ctx, r, func(c *core.Core) uint32 { return c.Graph().TimerOf(original).Seconds })
	if err != nil {
		return err
	}
	_, isCopied, err := to.Host.Store.Client(ctx, to.ID, copied.Client.Key, copied.Client.ID)
	if err != nil || isCopied {
		return err
	}
	v := to.View()
	current := uint32(v.Timer.Seconds())
	if wanted == current || len(v.Timers) >= maxTimerChanges {
		return to.WriteAndWait(ctx, copied)
	}
	setTimer := func(seconds uint32) *replica.PendingEntry {
		decision := ordering.Decision{Deed: ordering.SetTimer, Seconds: seconds, By: copied.Plain.Name}
		return to.Decision(key, clientid.Merged.ID(rand.Text()), decision)
	}
	return to.WriteAndWait(ctx, setTimer(wanted), copied, setTimer(current))
}
