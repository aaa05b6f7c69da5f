package client

import (
	"context"
	"slices"
	"sync"

	"tertulia/chat"
	"tertulia/client/journal"
	"tertulia/internal/remote/guest"
	"tertulia/internal/remote/sendretry"
)

// unsent tracks the user's messages that are not known to be final. If a node dies permanently after
// accepting such a message, only the client has it. After each failover, the client therefore resubmits them
// in order, before any new message, and the room drops duplicates. The zero value tracks nothing.
type unsent struct {
	mu      sync.Mutex
	journal *journal.Journal
	person  string // the SenderID of the person
}

func (u *unsent) kept() (*journal.Journal, string) {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.journal, u.person
}

// Keep makes a remote client store person's messages in j until they are final, and resubmits those already
// in j. The caller must close j after the client. Keep does nothing on a local client.
func (c *Client) Keep(j *journal.Journal, person string) {
	if c.failover == nil {
		return
	}
	c.unsent.mu.Lock()
	c.unsent.journal, c.unsent.person = j, person
	c.unsent.mu.Unlock()
	c.failover.onSwitch()
}

// resubmitWithRetry resubmits the journal's messages, retrying after temporary errors, so that they are delivered even
// if the user sends nothing more.
func (c *Client) resubmitWithRetry(ctx context.Context) {
	sendretry.Retry(ctx, minRedial, maxRedial, func() bool {
		return ctx.Err() == nil && chat.Temporary(c.resubmit(ctx))
	})
}

// resubmit resubmits the journal's messages and removes those that are already final, because a stream might
// never report them.
func (c *Client) resubmit(ctx context.Context) error {
	// Reading this many messages around one draft usually finds most of the other drafts too.
	const near = 200
	j, person := c.unsent.kept()
	if j == nil {
		return nil
	}
	seen := make(map[string]bool)
	for _, d := range j.Drafts() {
		if seen[d.Room+d.ClientID] {
			continue
		}
		o := c.SendAll(ctx, []chat.Draft{d})[0] // also yields the message's id on this node
		if chat.Temporary(o.Err) {
			return o.Err
		}
		if o.Err != nil {
			continue
		}
		messages, err := sendretry.Around(ctx, c, d, o.ID, near)
		if err != nil {
			return err
		}
		for _, m := range messages {
			c.unsent.dropIfFinal(m)
			if m.SenderID == person { // client ids are unique only for one sender
				seen[m.RoomID+m.ClientID] = true
			}
		}
	}
	return nil
}

// Keeps reports whether unsent messages are stored in a journal, to be sent when this or a later client
// reconnects.
func (c *Client) Keeps() bool {
	j, _ := c.unsent.kept()
	return j != nil
}

// Hold adds drafts to the journal without sending them. It does nothing unless Keep was called.
func (c *Client) Hold(drafts ...chat.Draft) error {
	if j, _ := c.unsent.kept(); j != nil {
		return j.Add(drafts...)
	}
	return nil
}

// dropIfFinal removes m from the journal if it is one of the user's messages and is final.
func (u *unsent) dropIfFinal(m chat.Message) {
	j, person := u.kept()
	isOwn := m.SenderID == person && m.Kind.Written()
	if j == nil || m.State != chat.Final || !isOwn {
		return
	}
	done := chat.Draft{Room: m.RoomID, ClientID: m.ClientID, Text: m.Text}
	if !m.AsDrafted() {
		kept := j.Drafts()
		isItsDraft := func(d chat.Draft) bool { return d.Room == m.RoomID && d.ClientID == m.ClientID }
		if i := slices.IndexFunc(kept, isItsDraft); i >= 0 {
			done = kept[i]
		}
	}
	// If this fails, the message is resubmitted later and dropped as a duplicate.
	_ = j.Done(done)
}

// markOwn marks whether m belongs to this client's user. m may be nil.
func (u *unsent) markOwn(m *chat.Message) {
	if _, person := u.kept(); m != nil && person != "" {
		guest.MarkOwn(m, person)
	}
}

// resubmitTo resubmits all of the journal's messages to node. It returns only temporary errors.
func (u *unsent) resubmitTo(ctx context.Context, node *Client) error {
	j, _ := u.kept()
	if j == nil {
		return nil
	}
	for drafts := j.Drafts(); len(drafts) > 0; {
		batch := sendretry.Batch(drafts)
		drafts = drafts[len(batch):]
		for _, o := range node.sendAll(ctx, batch) {
			if chat.Temporary(o.Err) {
				return o.Err
			}
		}
	}
	return nil
}
