package present

import (
	"context"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/wake"
)

// Polling intervals for the network status.
const (
	watchPause = 500 * time.Millisecond // minimum time between polls
	watchEvery = 5 * time.Second        // poll even without changes, to update RTTs and clocks
)

// watch controls the polling of a room's network status while it is displayed.
type watch struct {
	room  atomic.Pointer[string] // id of the watched room, or ""
	again wake.Signal            // requests another poll
}

func newWatch() *watch {
	w := &watch{again: wake.New()}
	w.room.Store(new(string))
	return w
}

// look starts watching a room, or stops if room is "".
func (w *watch) look(room string) {
	w.room.Store(&room)
	w.poke()
}

// poke requests another poll if a room is being watched. It never blocks.
func (w *watch) poke() {
	if *w.room.Load() == "" {
		return
	}
	w.again.Wake()
}

// readNetwork polls the watched room's network status, at most once per watchPause, until ctx is done.
func (s *Session) readNetwork(ctx context.Context) {
	pause := time.NewTimer(0)
	defer pause.Stop()
	every := time.NewTimer(watchEvery) // re-armed only while a room is watched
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

// NetworkStatus is the result of polling a room's network status.
type NetworkStatus struct {
	Room    string
	Status  chat.Status
	Members []chat.Member
}

func networkStatus(ctx context.Context, node Node, room string) (*NetworkStatus, error) {
	g := &NetworkStatus{Room: room}
	var err error
	g.Status, err = node.Status(ctx)
	if err != nil {
		return g, err
	}
	g.Members, err = node.Members(ctx, room)
	return g, err
}
