package reader

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"tertulia/chat"
)

// polling is a node whose room has one poll.
type polling struct {
	Node
	changes chan chat.Changes
	closed  atomic.Bool
}

func (n *polling) Changes(context.Context) <-chan chat.Changes { return n.changes }

func (n *polling) Room(context.Context, string) (chat.Room, error) { return chat.Room{}, nil }

func (n *polling) Cards(context.Context, chat.CardQuery) ([]chat.Card, error) {
	return []chat.Card{{ID: "poll", Closed: n.closed.Load()}}, nil
}

func TestVotesAreToldTogetherAndACloseAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := &polling{changes: make(chan chat.Changes)}
		defer close(n.changes)
		told := (&RoomCaches{Node: n}).Watch(t.Context(), "room")
		change := func() {
			n.changes <- chat.Changes{Rooms: map[string]string{"room": "1"}}
			synctest.Wait()
		}
		change()
		<-told
		start := time.Now()
		for range 5 {
			change()
		}
		if <-told; time.Since(start) != movePause {
			t.Errorf("votes are told after %v", time.Since(start))
		}
		n.closed.Store(true)
		if change(); len(told) == 0 {
			t.Error("the close waits")
		}
	})
}
