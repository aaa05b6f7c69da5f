package present

import (
	"context"
	"sync/atomic"
	"time"

	"tertulia/chat"
)

// How often a network that is looked at is read anew.
const (
	watchPause = 500 * time.Millisecond // at least so long between two readings
	watchEvery = 5 * time.Second        // without any change: round trips and clocks go on
)

// watch reads a room's network while somebody looks at it.
type watch struct {
	room  atomic.Pointer[string] // id of the room that is looked at, "" = none
	again chan struct{}          // one slot: read it anew
}

func newWatch() *watch {
	w := &watch{again: make(chan struct{}, 1)}
	w.room.Store(new(string))
	return w
}

// look begins to watch a room, "" ends it.
func (w *watch) look(room string) {
	w.room.Store(&room)
	w.poke()
}

// poke asks for another reading, if anybody looks.
func (w *watch) poke() {
	if *w.room.Load() == "" {
		return
	}
	select {
	case w.again <- struct{}{}:
	default:
	}
}

// readNetwork answers pokes, at most one in each watchPause, until ctx ends.
func (s *Session) readNetwork(ctx context.Context) {
	pause := time.NewTimer(0)
	defer pause.Stop()
	every := time.NewTimer(watchEvery) // runs on only while somebody looks
	defer every.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-every.C:
			s.watch.poke()
			continue
		case <-s.watch.again:
		}
		select {
		case <-ctx.Done():
			return
		case <-pause.C:
		}
		pause.Reset(watchPause)
		room := *s.watch.room.Load()
		if room == "" {
			continue
		}
		every.Reset(watchEvery)
		g, err := networkStatus(ctx, s.node, room)
		if ctx.Err() == nil {
			s.Post(func() { s.OnNetwork(g, err) })
		}
	}
}

// NetworkStatus is what the node says of a room's network.
type NetworkStatus struct {
	Room    string
	Status  chat.Status
	Members []chat.Member
}

func networkStatus(ctx context.Context, node Node, room string) (*NetworkStatus, error) {
	g := &NetworkStatus{Room: room}
	var err error
	if g.Status, err = node.Status(ctx); err != nil {
		return g, err
	}
	g.Members, err = node.Members(ctx, room)
	return g, err
}
