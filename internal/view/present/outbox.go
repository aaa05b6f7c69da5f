package present

import (
	"context"
	"slices"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/remote/sendretry"
	"tertulia/internal/view/rowview"
)

const (
	maxOutbox         = 1000        // messages queued for a remote node
	sendRetryInterval = time.Second // retry interval for failed sends
)

// outbox holds the messages being sent to a remote node, oldest first. They are displayed at the end of the
// list until they have been read back from the node.
type outbox struct {
	mu   sync.Mutex
	list []outgoing
}

type outgoing struct {
	chat.Draft
	sent bool // accepted by the node
}

func (o *outbox) add(d chat.Draft) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.list = append(o.list, outgoing{d, false})
}

// markSent marks a message as accepted by the node.
func (o *outbox) markSent(clientID string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for i := range o.list {
		o.list[i].sent = o.list[i].sent || o.list[i].ClientID == clientID
	}
}

// sent returns the client ids of the accepted messages. Any later read from the node includes them.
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

// unsent returns the messages that no node has accepted yet.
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

// in returns the outgoing messages for a room.
func (o *outbox) in(room string) []outgoing {
	o.mu.Lock()
	defer o.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(o.list), func(d outgoing) bool { return d.Room != room })
}

// Inherit queues drafts that an earlier session could not deliver to its remote nodes. Call it before Run.
func (s *Session) Inherit(drafts []chat.Draft) {
	s.inherited = drafts
	for i := range drafts {
		s.backlog.add(drafts[i].Room)
	}
}

// persistDrafts persists each draft so that it survives a restart, then adds it to the outbox for display and
// passes it to kept for sending.
func (s *Session) persistDrafts(ctx context.Context, kept chan<- chat.Draft) {
	keep := func(d chat.Draft) {
		if err := s.persist(d); err != nil {
			s.refuse(d, err)
			s.backlog.done(d.Room)
			return
		}
		s.outbox.add(d)
		s.ask(request{kind: reqAnswer})
		select {
		case kept <- d:
		case <-ctx.Done(): // already persisted, so it is sent after the next start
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

// refuse removes a rejected draft from the outbox and reports it through OnRefused.
func (s *Session) refuse(d chat.Draft, err error) {
	s.outbox.remove(d.ClientID)
	snap := s.latest.Load()
	isLateVote := isVote(&d) && chat.CodeOf(err) == chat.CodeExpired
	if isLateVote && snap != nil && snap.Cards.ByID[d.ReplyTo] != nil {
		err = lateVote(snap.Cards.ByID[d.ReplyTo])
	}
	s.Post(func() { s.OnRefused(d, err) })
}

// sendWithRetry sends a draft to the node, using last as the context of each attempt. With a remote node, it retries
// after temporary errors and lost connections until ctx is done.
func (s *Session) sendWithRetry(ctx, last context.Context, d chat.Draft) (err error) {
	sendretry.Retry(ctx, sendRetryInterval, sendRetryInterval, func() bool {
		var sent chat.Sent
		sent, err = s.node.Send(last, d)
		if err == nil && isVote(&d) {
			s.votes.add(&d, sent.ID, func() { s.ask(request{kind: reqCards}) })
		}
		if err == nil || s.persist == nil {
			return false
		}
		snap := s.latest.Load()
		disconnected := snap != nil && snap.Link.Lost != ""
		return chat.Temporary(err) || disconnected
	})
	return err
}

// SetPlaceholders sets the messages that stand for files which the front end is still handing to the node. They are
// displayed at the end of their rooms, until the feed has a message with the same client id.
func (s *Session) SetPlaceholders(list []chat.Message) {
	s.placeholders.Store(&list)
	s.LookAgain()
}

// pendingMessages returns the open room's outbox entries and placeholders that are not in the feed yet. They are
// displayed at the end of the list.
func (s *Session) pendingMessages() []chat.Message {
	held := s.feed.Messages
	if s.feed.Newer {
		return nil
	}
	var coming []chat.Message
	for _, d := range s.outbox.in(s.feed.room) {
		if !d.Kind.Changes() && d.Card == nil && d.Forward.ID == "" {
			m := sendretry.Tentative(d.Draft)
			m.ID, m.RoomID = d.ClientID, d.Room
			coming = append(coming, m)
		}
	}
	if list := s.placeholders.Load(); list != nil {
		coming = append(coming, *list...)
	}
	coming = slices.DeleteFunc(coming, func(m chat.Message) bool {
		isSame := func(loaded chat.Message) bool { return loaded.ClientID == m.ClientID }
		return m.RoomID != s.feed.room || slices.ContainsFunc(held, isSame)
	})
	if len(coming) == 0 {
		return nil
	}
	if own := slices.IndexFunc(held, func(m chat.Message) bool { return rowview.Own(&m) }); own >= 0 {
		for i := range coming {
			coming[i].SenderID = held[own].SenderID
		}
	}
	return coming
}
