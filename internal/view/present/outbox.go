package present

import (
	"context"
	"slices"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/remote/sendretry"
)

const (
	maxOutbox  = 1000        // messages that wait for a node elsewhere
	againAfter = time.Second // a message that no node took is sent again
)

// outbox has the messages on their way to a node elsewhere, oldest first. The reader sees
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
func (s *Session) Inherit(drafts []chat.Draft) {
	s.inherited = drafts
}

// keepDrafts has messages survive the program before they are shown, and hands them on to be
// sent.
func (s *Session) keepDrafts(ctx context.Context, kept chan<- chat.Draft) {
	keep := func(d chat.Draft) {
		if err := s.hold(d); err != nil {
			s.refuse(d, err)
			return
		}
		s.outbox.add(d)
		s.ask(want{kind: wantAnswer})
		select {
		case kept <- d:
		case <-ctx.Done(): // it is sent after the next start
		}
	}
	for _, d := range s.inherited {
		keep(d)
	}
	for {
		select {
		case d := <-s.drafts:
			keep(d)
		case <-ctx.Done():
			for len(s.drafts) > 0 {
				keep(<-s.drafts)
			}
			return
		}
	}
}

// refuse gives a message back to its author.
func (s *Session) refuse(d chat.Draft, err error) {
	s.outbox.remove(d.ClientID)
	if snap := s.latest.Load(); isVote(&d) && chat.CodeOf(err) == chat.CodeExpired && snap != nil && snap.Cards.ByID[d.ReplyTo] != nil {
		err = lateVote(snap.Cards.ByID[d.ReplyTo])
	}
	s.Post(func() { s.OnRefused(d, err) })
}

// handIn hands a message to the node within last. While ctx lasts, it tries again if the node is
// elsewhere and will answer again.
func (s *Session) handIn(ctx, last context.Context, d chat.Draft) (err error) {
	sendretry.Retry(ctx, againAfter, againAfter, func() bool {
		var sent chat.Sent
		if sent, err = s.node.Send(last, d); err == nil && isVote(&d) {
			s.votes.add(&d, sent.ID, func() { s.ask(want{kind: wantCards}) })
		}
		snap := s.latest.Load()
		return err != nil && s.hold != nil && (chat.Temporary(err) || snap != nil && snap.Link.Lost != "")
	})
	return err
}

// onTheWay returns the messages to the open room that the node has not told of yet, as the
// list shows them at its end.
func (s *Session) onTheWay() []chat.Message {
	held := s.feed.Messages
	if s.feed.Newer {
		return nil
	}
	var coming []chat.Message
	for _, d := range s.outbox.in(s.feed.room) {
		if d.Kind.Changes() || d.Card != nil || d.Forward.ID != "" || slices.ContainsFunc(held, func(m chat.Message) bool { return m.ClientID == d.ClientID }) {
			continue
		}
		m := sendretry.Tentative(d.Draft)
		m.ID = d.ClientID
		if i := slices.IndexFunc(held, func(m chat.Message) bool { return Own(&m) }); i >= 0 {
			m.SenderID = held[i].SenderID
		}
		coming = append(coming, m)
	}
	return coming
}
