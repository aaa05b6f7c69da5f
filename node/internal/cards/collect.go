package cards

import (
	"context"
	"slices"
	"time"

	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// Waits of a collection.
const (
	connectGrace  = 10 * time.Second       // for members to connect after a start, a sleep or a loss of the network
	memberTimeout = 30 * time.Second       // for a connected member to hand over its entries; a mailbox has no timeout
	missedBy      = 2 * time.Second        // a node that is this late for a closing time was not running at that time
	fetchPoll     = 100 * time.Millisecond // between two checks while a connected peer still has to answer
	awayPoll      = time.Second            // between two checks otherwise
)

// collection fetches the moves that other nodes hold before this node closes a card whose time is up (C7). The close
// then has those moves in its causal past, so they come before it in the order and count.
type collection struct {
	began      time.Time
	graceUntil time.Time                        // members that are not connected are awaited until then
	asked      map[ordering.DeviceKey]time.Time // when each peer was first asked
	collected  map[ordering.DeviceKey]bool      // peers whose entries are all here
}

// newCollection begins the collection for a card that was due at a time. Started is when the node began to run.
func newCollection(v *roomview.View, due, started time.Time) *collection {
	now := time.Now()
	c := &collection{began: now, graceUntil: started.Add(connectGrace), asked: map[ordering.DeviceKey]time.Time{}, collected: map[ordering.DeviceKey]bool{}}
	if now.Sub(due) > missedBy || len(v.Connected) == 0 {
		c.graceUntil = now.Add(connectGrace)
	}
	return c
}

// advance asks the connected peers for their entries. It returns when to call it again, or zero if the card may be
// closed. Offline says that this computer has no network.
func (c *collection) advance(ctx context.Context, r *replica.Room, offline bool) (again time.Time, err error) {
	v, now := r.View(), time.Now()
	var pending []ordering.DeviceKey
	for _, d := range v.Connected {
		if c.asked[d].IsZero() {
			c.asked[d] = now
		}
		if !c.collected[d] && (v.IsMailbox(d) || v.Member[d] && now.Sub(c.asked[d]) < memberTimeout) {
			pending = append(pending, d)
		}
	}
	caughtUp, err := r.CatchUp(ctx, pending, c.began)
	for _, d := range caughtUp {
		c.collected[d] = true
	}
	if offline && len(v.Connected) == 0 {
		c.graceUntil = now.Add(connectGrace)
	}
	switch absent := len(v.Member) - 1 - v.MembersAmong(v.Connected); {
	case slices.ContainsFunc(pending, func(d ordering.DeviceKey) bool { return !c.collected[d] && now.Sub(c.asked[d]) < time.Second }):
		return now.Add(fetchPoll), err
	case len(caughtUp) < len(pending), len(c.awaitedMailboxes(v)) > 0, absent > 0 && now.Before(c.graceUntil):
		return now.Add(awayPoll), err
	}
	return time.Time{}, err
}

// awaitedMailboxes returns the names of the mailboxes that are out of reach and may hold moves.
func (c *collection) awaitedMailboxes(v *roomview.View) (names []string) {
	for _, b := range v.Mailboxes {
		if !b.Former && !slices.Contains(v.Connected, b.Device) && !c.collected[b.Device] {
			names = append(names, v.TitleOf(b.Device))
		}
	}
	return names
}
