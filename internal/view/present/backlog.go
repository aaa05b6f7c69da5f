package present

import (
	"context"
	"sync"
)

// backlog counts, for each room, the queued drafts that the node has neither accepted nor refused yet.
type backlog struct {
	mu    sync.Mutex
	rooms map[string]*roomBacklog // has no entry for a room without queued drafts
}

type roomBacklog struct {
	drafts  int
	drained chan struct{} // closed when drafts reaches 0
}

func (b *backlog) add(room string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.rooms == nil {
		b.rooms = map[string]*roomBacklog{}
	}
	if b.rooms[room] == nil {
		b.rooms[room] = &roomBacklog{drained: make(chan struct{})}
	}
	b.rooms[room].drafts++
}

// done undoes one call of add.
func (b *backlog) done(room string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	queued := b.rooms[room]
	queued.drafts--
	if queued.drafts == 0 {
		close(queued.drained)
		delete(b.rooms, room)
	}
}

// AwaitDrafts blocks until the node has accepted or refused all drafts that are queued for a room. A front end calls
// AwaitDrafts in the background before it sends a message directly to the node, so that the message overtakes no draft.
func (s *Session) AwaitDrafts(ctx context.Context, room string) error {
	s.backlog.mu.Lock()
	queued := s.backlog.rooms[room]
	s.backlog.mu.Unlock()
	if queued == nil {
		return nil
	}
	select {
	case <-queued.drained:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
