package replica

import (
	"context"
	"crypto/ed25519"
	"time"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/ordering"
)

// Message is a validated draft with its author's name and key.
type Message struct {
	*PendingEntry
	Name    string
	Key     ed25519.PrivateKey
	Outcome *chat.Outcome // filled in by Send
}

// JoinedID returns the client id for the caller's "joined" line. A guest other than the owner gets a
// different id.
func (r *Room) JoinedID(ctx context.Context, name string) string {
	if g := chat.GuestOf(ctx); g != nil && !g.Owner {
		return clientid.Came.ID("")
	}
	return ownJoinedID(r.People, name)
}

// ownJoinedID returns the client id of the "joined" line of a local user who is no guest. Every writer of that line
// must use it, so that the room hides a second line as a repeat.
func ownJoinedID(ps *people.People, name string) string {
	if name == ps.Chosen() {
		return clientid.Named.ID("")
	}
	return clientid.Joined.ID("")
}

// Knows reports whether the person with this key has written in the room from this device.
func (r *Room) Knows(key ed25519.PrivateKey) bool {
	return r.View().Authors.Find(r.Host.Device, people.PersonKey(key)) >= 0
}

// Send writes messages in one batch and fills in each Outcome. A returned error applies to all messages that
// have no outcome yet. began is the time of submission, for the latency metric. When Send returns, View lists the
// authors of the messages.
func (r *Room) Send(ctx context.Context, began time.Time, messages []Message) error {
	type answer struct {
		to    *Message
		pause <-chan struct{} // result of outbox.pause
		stale bool            // the view lacks a change of the room's people, such as a new author
		chat.Outcome
	}
	answers := make(chan answer, len(messages))
	joined := make(map[string]bool) // by name
	var says []*PendingEntry
	for i := range messages {
		m := &messages[i]
		// A person's first message joins the room implicitly. Phone users have joined already.
		if !joined[m.Name] && !r.Knows(m.Key) && host.PhoneOf(ctx) == nil {
			join := r.StampedEntry(m.Key, ordering.LineJoined, r.JoinedID(ctx, m.Name), ordering.Payload{Name: m.Name})
			join.Reply = func(ordering.Ref, bool, error) {} // the message's outcome covers the join too
			says = append(says, join)
		}
		joined[m.Name] = true
		m.Reply = func(ref ordering.Ref, duplicate bool, err error) {
			o := chat.Outcome{Err: err}
			if err == nil {
				o.Sent = chat.Sent{ID: ref.EntryID.String(), ClientID: m.Client.ID, Duplicate: duplicate}
			}
			answers <- answer{
				to:      m,
				pause:   r.outbox.pause(ordering.PersonKey(m.Client.Key)),
				stale:   r.views.hasStaleMembers(),
				Outcome: o,
			}
		}
		says = append(says, m.PendingEntry)
	}
	if err := r.calls.post(ctx, func() { r.outbox.Enqueue(says...) }); err != nil {
		return err
	}
	var pause <-chan struct{}
	stale := false
	for range messages {
		a, err := await(ctx, r.calls, answers)
		if err != nil {
			return err
		}
		*a.to.Outcome = a.Outcome
		if a.Err == nil {
			r.Metrics.Tentative.Observe(r.Host.Since(began).Seconds())
		}
		pause = a.pause
		stale = stale || a.stale
		if a.Err == nil && a.to.Final != nil {
			r.awaitFinal(ctx, a.to.PendingEntry, &a.to.Outcome.Sent)
			pause = nil
		}
	}
	if stale { // most messages are spared this wait
		r.awaitView(ctx)
	}
	r.pace(ctx, pause)
	return nil
}
