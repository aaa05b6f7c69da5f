package reader

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"tertulia/chat"
	"tertulia/internal/view/present"
)

// polling is a node whose room has one poll.
type polling struct {
	Node
	changes chan chat.Changes
	poll    atomic.Pointer[chat.Card]
	last    atomic.Pointer[chat.Message]
}

func (n *polling) Changes(context.Context) <-chan chat.Changes { return n.changes }

func (n *polling) Room(context.Context, string) (chat.Room, error) {
	return chat.Room{Last: n.last.Load()}, nil
}

func (n *polling) Cards(context.Context, chat.CardQuery) ([]chat.Card, error) {
	return []chat.Card{*n.poll.Load()}, nil
}

// change sets the state of the poll, and reports a change.
func (n *polling) change(closed bool, state chat.State) {
	n.poll.Store(&chat.Card{ID: "poll", CardSpec: chat.CardSpec{Type: chat.CardPoll}, Closed: closed, State: state})
	n.changes <- chat.Changes{Rooms: map[string]string{"room": "1"}}
	synctest.Wait()
}

// withOpenPoll runs test with a reader that has just been told of an open poll.
func withOpenPoll(t *testing.T, test func(t *testing.T, n *polling, told <-chan chat.Changes)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		n := &polling{changes: make(chan chat.Changes)}
		defer close(n.changes)
		told := (&RoomCaches{Node: n}).Watch(t.Context(), "room")
		n.change(false, chat.Tentative)
		<-told
		test(t, n, told)
	})
}

func TestVoteChangesAreBatched(t *testing.T) {
	withOpenPoll(t, func(t *testing.T, n *polling, told <-chan chat.Changes) {
		start := time.Now()
		for range 5 {
			n.change(false, chat.Tentative)
		}
		if <-told; time.Since(start) != movePause {
			t.Errorf("votes are told after %v", time.Since(start))
		}
	})
}

func TestPollCloseIsReportedOnceWhenResultIsFinal(t *testing.T) {
	withOpenPoll(t, func(t *testing.T, n *polling, told <-chan chat.Changes) {
		n.change(true, chat.Tentative)
		n.change(true, chat.Final)
		n.last.Store(&chat.Message{ID: "result", Result: n.poll.Load(), State: chat.Tentative})
		if n.change(true, chat.Final); len(told) > 0 {
			t.Fatal("the close is told before its result is final")
		}
		n.last.Store(&chat.Message{ID: "result", Result: n.poll.Load(), State: chat.Final})
		if n.change(true, chat.Final); len(told) == 0 {
			t.Error("the final result waits")
		}
	})
}

func TestTentativePollCloseIsReportedAfterTimeout(t *testing.T) {
	withOpenPoll(t, func(t *testing.T, n *polling, told <-chan chat.Changes) {
		n.change(true, chat.Tentative)
		start := time.Now()
		n.change(true, chat.Tentative)
		if <-told; time.Since(start) != resultWait {
			t.Errorf("the close is told after %v", time.Since(start))
		}
		n.change(true, chat.Tentative)
		if <-told; time.Since(start) > resultWait+presencePauseEach {
			t.Error("a later change waits too")
		}
	})
}

func TestNewMessageBehindReceiptIsReportedWithoutBatchDelay(t *testing.T) {
	withOpenPoll(t, func(t *testing.T, n *polling, told <-chan chat.Changes) {
		start := time.Now()
		n.last.Store(&chat.Message{ID: "new", Kind: chat.KindText, State: chat.Final})
		n.changes <- chat.Changes{Rooms: map[string]string{"room": ""}}
		n.change(false, chat.Tentative)
		for c := <-told; c.Rooms["room"] == ""; {
			c = <-told
		}
		if time.Since(start) >= movePause {
			t.Errorf("the message is told after %v", time.Since(start))
		}
	})
}

func TestBatchDelayGrowsWithReadersButFinalizedMessagesGoAtOnce(t *testing.T) {
	const crowd = 1000
	old := &chat.Message{ID: "old", Kind: chat.KindText, State: chat.Final}
	later := present.FinalPosition(7)
	for name, c := range map[string]struct {
		last    *chat.Message
		from    string
		members bool
		each    time.Duration
	}{
		"a final message":          {&chat.Message{ID: "new", Kind: chat.KindText, State: chat.Final}, later, true, 0},
		"a tentative message":      {&chat.Message{ID: "new", Kind: chat.KindText, State: chat.Tentative}, later, false, finalWaitEach},
		"a reaction":               {old, chat.BeforeAll, false, editPauseEach},
		"typing":                   {old, "", false, presencePauseEach},
		"a join":                   {&chat.Message{ID: "new", Kind: chat.KindJoined}, later, true, presencePauseEach},
		"a join beside a reaction": {&chat.Message{ID: "new", Kind: chat.KindJoined}, chat.BeforeAll, true, editPauseEach},
	} {
		synctest.Test(t, func(t *testing.T) {
			b := batch{changes: chat.Changes{Node: c.members, Rooms: map[string]string{"room": c.from}}, was: roomState{room: chat.Room{Last: old}}, began: time.Now()}
			if got := b.delay(&roomState{room: chat.Room{ID: "room", Last: c.last}}, crowd); got != crowd*c.each {
				t.Errorf("%s waits for %v, want %v", name, got, crowd*c.each)
			}
		})
	}
}
