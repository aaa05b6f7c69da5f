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

// unsent are the messages of a person that are not known to be final. If a node dies for
// good after it has taken one, only the client has it. So a client hands all of them to
// each node that it moves to, in their order and before anything else. The room drops
// repeats. The zero unsent keeps nothing.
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

// Keep makes a remote client keep what its person sends until it is final, first of all
// what the journal has already. The journal is closed after the client.
func (c *Client) Keep(j *journal.Journal, person string) {
	c.unsent.mu.Lock()
	c.unsent.journal, c.unsent.person = j, person
	c.unsent.mu.Unlock()
	c.mover.moved()
}

// handOver has the node take what is unsent, even if its person says nothing more.
func (c *Client) handOver(ctx context.Context) {
	sendretry.Retry(ctx, minRedial, maxRedial, func() bool { return ctx.Err() == nil && chat.Temporary(c.handIn(ctx)) })
}

// handIn sends what is unsent, and forgets what is final already: no stream may bring it.
func (c *Client) handIn(ctx context.Context) error {
	const near = 200 // messages that are read around one; most of the others are among them
	j, _ := c.unsent.kept()
	if j == nil {
		return nil
	}
	seen := make(map[string]bool)
	for _, d := range j.Drafts() {
		if seen[d.Room+d.ClientID] {
			continue
		}
		o := c.SendAll(ctx, []chat.Draft{d})[0] // says under which id the node has it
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
			c.unsent.came(m)
			seen[m.RoomID+m.ClientID] = true
		}
	}
	return nil
}

// Keeps reports whether messages that were not sent are kept, and go out when a client like this one
// reaches the node again.
func (c *Client) Keeps() bool {
	j, _ := c.unsent.kept()
	return j != nil
}

// Hold keeps messages that will be sent later. Without Keep it does nothing.
func (c *Client) Hold(drafts ...chat.Draft) error {
	if j, _ := c.unsent.kept(); j != nil {
		return j.Add(drafts...)
	}
	return nil
}

// came takes a message that the node has told of.
func (u *unsent) came(m chat.Message) {
	j, person := u.kept()
	if j == nil || m.State != chat.Final || m.SenderID != person || !m.Kind.Written() {
		return
	}
	done := chat.Draft{Room: m.RoomID, ClientID: m.ClientID, Text: m.Text}
	if !m.AsDrafted() {
		kept := j.Drafts()
		if i := slices.IndexFunc(kept, func(d chat.Draft) bool { return d.Room == m.RoomID && d.ClientID == m.ClientID }); i >= 0 {
			done = kept[i]
		}
	}
	_ = j.Done(done) // a message that stays in the journal is handed in again, and dropped as a repeat
}

// judge says whose m is, which may be nil.
func (u *unsent) judge(m *chat.Message) {
	if _, person := u.kept(); m != nil && person != "" {
		guest.MarkOwn(m, person)
	}
}

// handTo gives all messages to a node. It fails if the node may take them later.
func (u *unsent) handTo(ctx context.Context, node *Client) error {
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
