package host

import (
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"tertulia/chat"
	"tertulia/ordering"
)

// eventsKept is how many events a slow reader may lag behind.
const eventsKept = 256

// Watchers delivers changes and events to subscribers. A slow subscriber never blocks the node: its pending
// changes are merged, and its oldest events are dropped.
type Watchers struct {
	mu      sync.Mutex
	closed  bool
	changes map[chan chat.Changes]*subscriber
	events  map[chan chat.Event]*subscriber
	private func(room string) bool

	successors map[string][]string // by room id, the rooms that also show its messages
}

// subscriber is the receiver of one channel of changes or events.
type subscriber struct {
	guest *chat.Guest // nil if the subscriber may see all rooms

	// ownsWaitingRooms is set if the map of the change that waits in the channel is a private copy, which may be
	// modified. Otherwise all subscribers share that map.
	ownsWaitingRooms bool
}

// Changes returns a buffered channel that reports what has changed since the last receive. It is closed when
// ctx is done.
func (w *Watchers) Changes(ctx context.Context) <-chan chat.Changes {
	return watch(ctx, w, w.changes, 1)
}

// Events returns a channel of the node's future events. It is closed when ctx is done.
func (w *Watchers) Events(ctx context.Context) <-chan chat.Event {
	return watch(ctx, w, w.events, eventsKept)
}

// watch adds a channel to a set of w until ctx ends.
func watch[T any](ctx context.Context, w *Watchers, set map[chan T]*subscriber, places int) <-chan T {
	c := make(chan T, places)
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.closed {
		close(c)
		return c
	}
	set[c] = &subscriber{}
	if !IsOwner(ctx) {
		set[c].guest = chat.GuestOf(ctx)
	}
	context.AfterFunc(ctx, func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		if _, ok := set[c]; ok {
			delete(set, c)
			close(c)
		}
	})
	return c
}

// Notify reports changes to all subscribers. The changed data must already be readable, and nobody may
// modify changed.Rooms afterwards.
func (w *Watchers) Notify(changed chat.Changes) {
	w.mu.Lock()
	defer w.mu.Unlock()
	changed.Rooms = w.withSuccessors(changed.Rooms)
	for c, s := range w.changes {
		told := changed
		if guest := s.guest; guest != nil {
			told.Rooms = maps.Clone(told.Rooms)
			maps.DeleteFunc(told.Rooms, func(id, _ string) bool { return w.hiddenFrom(guest, id) })
			isEmpty := !told.All && !told.Node && len(told.Rooms) == 0
			if guest.Kind == chat.GrantPhone && isEmpty {
				continue
			}
		}
		s.tell(c, told)
	}
}

// SetSuccessors makes Notify report each change of a room as a change of its successors too.
func (w *Watchers) SetSuccessors(room ordering.RoomID, successors []ordering.RoomID) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.successors == nil {
		w.successors = make(map[string][]string)
	}
	id := room.String()
	delete(w.successors, id)
	for _, successor := range successors {
		w.successors[id] = append(w.successors[id], successor.String())
	}
}

// withSuccessors returns the changed rooms together with their successors. The caller must hold w.mu.
func (w *Watchers) withSuccessors(changed map[string]string) map[string]string {
	if len(w.successors) == 0 {
		return changed
	}
	all := maps.Clone(changed)
	for room, from := range changed {
		if from != "" {
			from = chat.BeforeAll // an earlier message precedes all messages of a successor
		}
		visited := []string{room}
		for i := 0; i < len(visited); i++ {
			for _, successor := range w.successors[visited[i]] {
				if !slices.Contains(visited, successor) {
					visited = append(visited, successor)
					all[successor] = chat.FirstOf(all[successor], from)
				}
			}
		}
	}
	return all
}

// tell is like chat.Changes.Tell, but copies a waiting map only for the first merge, and then adds to that copy. A slow
// receiver may have hundreds of rooms there.
func (s *subscriber) tell(to chan chat.Changes, changed chat.Changes) {
	var waiting chat.Changes
	select {
	case waiting = <-to:
	default:
		s.ownsWaitingRooms = false
		to <- changed
		return
	}
	rooms := waiting.Rooms
	if len(changed.Rooms) > 0 && !s.ownsWaitingRooms {
		rooms = make(map[string]string, len(waiting.Rooms)+len(changed.Rooms))
		maps.Copy(rooms, waiting.Rooms)
		s.ownsWaitingRooms = true
	}
	for id, from := range changed.Rooms {
		rooms[id] = chat.FirstOf(rooms[id], from)
	}
	waiting.Rooms, changed.Rooms = nil, nil
	both := waiting.And(changed)
	both.Rooms = rooms
	to <- both
}

// hiddenFrom reports whether a room is hidden from a guest.
func (w *Watchers) hiddenFrom(g *chat.Guest, room string) bool {
	if g.Kind == chat.GrantPhone {
		return room != g.Room
	}
	return w.private(room)
}

// Emit sends an event to every subscriber that may see it.
func (w *Watchers) Emit(e chat.Event) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for c, s := range w.events {
		if w.maySee(s.guest, &e) {
			sendDroppingOldest(c, e)
		}
	}
}

// maySee reports whether a subscriber may see e. guest is nil for the node's owner.
func (w *Watchers) maySee(guest *chat.Guest, e *chat.Event) bool {
	if guest == nil {
		return true
	}
	if w.hiddenFrom(guest, e.RoomID) {
		return false
	}
	hiddenFromPhones := e.Type == chat.EventNewcomer || e.Type == chat.EventClaim
	return guest.Kind != chat.GrantPhone || !hiddenFromPhones
}

// sendDroppingOldest sends e on the buffered channel c without blocking. If c is full, it drops the oldest event.
func sendDroppingOldest(c chan chat.Event, e chat.Event) {
	for {
		select {
		case c <- e:
			return
		default:
		}
		select {
		case <-c:
		default:
		}
	}
}

// Close closes the channels of all watchers.
func (w *Watchers) Close() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.closed = true
	for c := range w.changes {
		delete(w.changes, c)
		close(c)
	}
	for c := range w.events {
		delete(w.events, c)
		close(c)
	}
}

// reasons are the refusals that are counted, in a fixed order.
var reasons = [...]ordering.Reason{
	ordering.Duplicate, ordering.Fork, ordering.BadSignature, ordering.BadClientSignature, ordering.BadChain,
	ordering.WrongTime, ordering.WrongRoom, ordering.Malformed, ordering.Oversize,
	ordering.NotMember, ordering.NotAllowed, ordering.TooMany, ordering.BadKind, ordering.NoBody,
}

// refusals counts rejected input by reason. It is indexed like reasons.
type refusals [len(reasons)]atomic.Uint64

func (c *refusals) Count(reason ordering.Reason) {
	if i := slices.Index(reasons[:], reason); i >= 0 {
		c[i].Add(1)
	}
}

// AddRefusals adds the counts to a map, by their reasons.
func (c *refusals) AddRefusals(to map[string]uint64) {
	for i, reason := range reasons {
		if n := c[i].Load(); n > 0 {
			to[string(reason)] += n
		}
	}
}

// IsOwner reports whether the caller is the node's owner, and so may see private state such as who is
// verified. Phones and other people's guest connections may not.
func IsOwner(ctx context.Context) bool {
	g := chat.GuestOf(ctx)
	return g == nil || g.Owner && g.Kind != chat.GrantPhone
}

// PhoneOf returns the calling phone user, or nil if the caller is not a phone. A guest without a key
// represents all phones in the room.
func PhoneOf(ctx context.Context) *chat.Guest {
	if g := chat.GuestOf(ctx); g != nil && g.Kind == chat.GrantPhone {
		return g
	}
	return nil
}

// ErrPhone is returned by calls that phones may not make.
var ErrPhone = chat.Errorf(chat.CodeForbidden, "That cannot be done on a phone.")
