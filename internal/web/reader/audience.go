package reader

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/internal/view/present"
)

// Limits of an audience.
const (
	maxAnswers = 64                     // pages kept until the next change
	pauseEach  = 100 * time.Microsecond // between two changes that are told, for each reader: then more of them come as one
	lookPause  = 20 * time.Millisecond  // between two looks at changes that wait
)

// Audiences has the audience of each room that somebody reads on a phone.
type Audiences struct {
	Node Node

	mu     sync.Mutex // guards byRoom and the readers of each
	byRoom map[string]*audience
}

// audience reads a room once for all its phones. Its answers are shared: nobody may change them.
type audience struct {
	present.Node
	all     *Audiences
	room    string
	ctx     context.Context // of a phone without a person; it ends with the last reader
	end     context.CancelFunc
	readers map[chan chat.Changes]bool

	ofRoom atomic.Pointer[answers] // since the last change
	ofNode atomic.Pointer[answers] // since the last change of members
}

// join adds a reader until ctx ends. The channel tells it of changes.
func (as *Audiences) join(ctx context.Context, room string) (*audience, <-chan chat.Changes) {
	as.mu.Lock()
	defer as.mu.Unlock()
	a := as.byRoom[room]
	if a == nil {
		a = &audience{Node: as.Node, all: as, room: room, readers: make(map[chan chat.Changes]bool)}
		a.ctx, a.end = context.WithCancel(chat.WithGuest(context.Background(), &chat.Guest{Grant: chat.Grant{Kind: chat.GrantPhone, Room: room}}))
		a.ofRoom.Store(new(answers))
		a.ofNode.Store(new(answers))
		if as.byRoom == nil {
			as.byRoom = make(map[string]*audience)
		}
		as.byRoom[room] = a
		go a.follow(as.Node.Changes(a.ctx))
	}
	changes := make(chan chat.Changes, 1)
	a.readers[changes] = true
	context.AfterFunc(ctx, func() {
		as.mu.Lock()
		defer as.mu.Unlock()
		if delete(a.readers, changes); len(a.readers) == 0 {
			delete(as.byRoom, room)
			a.end()
		}
	})
	return a, changes
}

// follow tells the readers of changes. Votes come in bursts, so it gathers those that may wait.
func (a *audience) follow(changes <-chan chat.Changes) {
	var (
		held  chat.Changes
		told  outline
		quiet time.Time        // until then, changes may wait
		due   <-chan time.Time // while some do
	)
	for {
		select {
		case c, open := <-changes:
			if !open {
				return
			}
			if _, here := c.Rooms[a.room]; !here && !c.Node && !c.All {
				continue
			}
			held = held.And(c)
		case <-due:
		}
		pause := lookPause
		if now, left := a.outlineAfter(told), time.Until(quiet); left > 0 && now.mayWait(told) {
			due = time.After(left)
		} else {
			pause = a.tell(held)
			held, told, quiet, due = chat.Changes{}, now, time.Now().Add(movePause), nil
		}
		select {
		case <-time.After(pause):
		case <-a.ctx.Done():
		}
	}
}

// tell forgets the answers that a change outdates, and then tells the readers. It returns how long to pause.
func (a *audience) tell(c chat.Changes) time.Duration {
	if c.Node || c.All {
		a.ofNode.Store(new(answers))
	}
	a.ofRoom.Store(new(answers))
	a.all.mu.Lock()
	defer a.all.mu.Unlock()
	for reader := range a.readers {
		c.Tell(reader)
	}
	return time.Duration(len(a.readers)) * pauseEach
}

// answers has what the node said, by question.
type answers struct {
	mu    sync.Mutex
	known map[any]any
}

// once asks the node a question, unless somebody has. Those who come meanwhile wait for the same answer.
func once[T any](in *atomic.Pointer[answers], question any, ask func() (T, error)) (T, error) {
	as := in.Load()
	as.mu.Lock()
	answer, ok := as.known[question].(func() (T, error))
	if !ok {
		if as.known == nil || len(as.known) >= maxAnswers {
			as.known = make(map[any]any)
		}
		answer = sync.OnceValues(ask)
		as.known[question] = answer
	}
	as.mu.Unlock()
	return answer()
}

// View implements present.Node.
func (a *audience) View(context.Context) (chat.View, error) {
	return once(&a.ofRoom, "view", func() (chat.View, error) { return a.Node.View(a.ctx) })
}

// Room implements present.Node.
func (a *audience) Room(_ context.Context, id string) (chat.Room, error) {
	return once(&a.ofRoom, "room "+id, func() (chat.Room, error) { return a.Node.Room(a.ctx, id) })
}

// Page implements present.Node.
func (a *audience) Page(_ context.Context, q chat.PageQuery) (chat.Page, error) {
	return once(&a.ofRoom, q, func() (chat.Page, error) { return a.Node.Page(a.ctx, q) })
}

// Pins implements present.Node.
func (a *audience) Pins(_ context.Context, room string) ([]chat.Message, error) {
	return once(&a.ofRoom, "pins "+room, func() ([]chat.Message, error) { return a.Node.Pins(a.ctx, room) })
}

// Members implements present.Node.
func (a *audience) Members(_ context.Context, room string) ([]chat.Member, error) {
	return once(&a.ofNode, "members "+room, func() ([]chat.Member, error) { return a.Node.Members(a.ctx, room) })
}

// names returns the names of the room's people.
func (a *audience) names(ctx context.Context) present.NameBook {
	book, _ := once(&a.ofNode, "names", func() (present.NameBook, error) {
		members, err := a.Members(ctx, a.room)
		return present.NameBook{}.With(members), err
	})
	return book
}
