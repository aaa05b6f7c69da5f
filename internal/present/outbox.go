package present

import (
	"context"
	"slices"
	"sync"
	"time"

	"tertulia/chat"
)

const (
	maxOutbox  = 1000        // messages that wait for a node elsewhere
	againAfter = time.Second // a message that no node took is sent again
)

// outbox has the messages on their way to a node elsewhere, oldest first. The window shows
// them below all others until the node tells of them.
type outbox struct {
	mu   sync.Mutex
	list []outgoing
}

type outgoing struct {
	chat.Draft
	sent bool // the node has it
}

func (o *outbox) add(d chat.Draft) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.list = append(o.list, outgoing{d, false})
}

// note says that the node has a message.
func (o *outbox) note(clientID string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for i := range o.list {
		o.list[i].sent = o.list[i].sent || o.list[i].ClientID == clientID
	}
}

// sent lists the messages that the node has. What is read from it now has them, too.
func (o *outbox) sent() (clientIDs []string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for i := range o.list {
		if o.list[i].sent {
			clientIDs = append(clientIDs, o.list[i].ClientID)
		}
	}
	return clientIDs
}

// unsent lists the messages that no node has taken yet.
func (o *outbox) unsent() (drafts []chat.Draft) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for i := range o.list {
		if !o.list[i].sent {
			drafts = append(drafts, o.list[i].Draft)
		}
	}
	return drafts
}

func (o *outbox) remove(clientIDs ...string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.list = slices.DeleteFunc(o.list, func(d outgoing) bool { return slices.Contains(clientIDs, d.ClientID) })
}

// in lists the messages to a room.
func (o *outbox) in(room string) []outgoing {
	o.mu.Lock()
	defer o.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(o.list), func(d outgoing) bool { return d.Room != room })
}

// Inherit has messages sent that were written for nodes elsewhere which did not answer.
func (l *Session) Inherit(drafts []chat.Draft) {
	l.inherited = drafts
}

// keepDrafts has messages survive the window before it shows them, and hands them on to be
// sent.
func (l *Session) keepDrafts(ctx context.Context, kept chan<- chat.Draft) {
	keep := func(d chat.Draft) {
		if err := l.hold(d); err != nil {
			l.refuse(d, err)
			return
		}
		l.outbox.add(d)
		l.ask(want{kind: wantAnswer})
		select {
		case kept <- d:
		case <-ctx.Done(): // it is sent after the next start
		}
	}
	for _, d := range l.inherited {
		keep(d)
	}
	for {
		select {
		case d := <-l.drafts:
			keep(d)
		case <-ctx.Done():
			for len(l.drafts) > 0 {
				keep(<-l.drafts)
			}
			return
		}
	}
}

// refuse gives a message back to its author.
func (l *Session) refuse(d chat.Draft, err error) {
	l.outbox.remove(d.ClientID)
	l.Post(func() { l.OnRefused(d, err) })
}

// sendsAgain waits, and reports whether a message is to be sent again that the node did not
// take: one that is elsewhere will answer again.
func (l *Session) sendsAgain(ctx context.Context, err error) bool {
	if s := l.latest.Load(); l.hold == nil || !chat.Temporary(err) && (s == nil || s.Link.Lost == "") {
		return false
	}
	select {
	case <-time.After(againAfter):
		return true
	case <-ctx.Done():
		return false
	}
}

// onTheWay returns the messages to the open room that the node has not told of yet, as the
// list shows them at its end.
func (l *Session) onTheWay() []chat.Message {
	held := l.feed.Messages
	if l.feed.Newer {
		return nil
	}
	var coming []chat.Message
	for _, d := range l.outbox.in(l.feed.room) {
		if d.Kind.Changes() || d.Forward.ID != "" || slices.ContainsFunc(held, func(m chat.Message) bool { return m.ClientID == d.ClientID }) {
			continue
		}
		m := chat.Message{
			ID: d.ClientID, Kind: chat.KindText, State: chat.Tentative, Mine: true,
			Sender: d.Username, Text: d.Text, ReplyTo: d.ReplyTo, Time: d.Written,
		}
		if i := slices.IndexFunc(held, func(m chat.Message) bool { return Own(&m) }); i >= 0 {
			m.SenderID = held[i].SenderID
		}
		coming = append(coming, m)
	}
	return coming
}
