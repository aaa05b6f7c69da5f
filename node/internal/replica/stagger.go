package replica

import (
	"context"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
)

// A restart, or a peer that comes or goes, causes work in every room. On a node with many rooms, the idle ones therefore
// take turns, so that the room in use gets the processor first. Any call or message ends a room's wait.

// Limits of staggering.
const (
	fewRooms    = 16                     // a node with at most so many rooms delays none
	firstTurn   = 300 * time.Millisecond // the head start of the rooms in use
	turnLength  = 10 * time.Millisecond  // about the processor time that one room needs
	maxAllTurns = 2 * time.Second        // more rooms get shorter turns
	inUseFor    = time.Minute            // how long a room counts as in use after it has stored an entry
)

// turnOf returns how long an idle room waits on a node with the given number of rooms. The room's id decides, so that all
// members take their rooms in the same order.
func turnOf(id ordering.RoomID, rooms int) time.Duration {
	if rooms <= fewRooms {
		return 0
	}
	allTurns := min(time.Duration(rooms)*turnLength, maxAllTurns)
	return firstTurn + allTurns*time.Duration(id[0])/256
}

// turn returns how long the room may put off work that all rooms have. It returns 0 if the room is in use.
func (r *Room) turn() time.Duration {
	v := r.View()
	hasWork := v.Order.Tentative > 0 || v.Meta.State == string(chat.Joining)
	if hasWork || time.Since(r.storedAt) < inUseFor || r.Host.Draining.Load() {
		return 0
	}
	return turnOf(r.ID, r.Siblings.RoomCount())
}

// awaitCall returns the next function from the room's inbox, or nil if none arrives within d.
func (r *Room) awaitCall(ctx context.Context, d time.Duration) func() {
	if d <= 0 {
		return nil
	}
	select {
	case call := <-r.calls.inbox:
		return call
	case <-time.After(d):
	case <-ctx.Done():
	}
	return nil
}

// AwaitFirstTurn blocks until the room has begun its work after a restart. Background tasks that visit every room call
// it, so that they too leave the processor to the room in use.
func (r *Room) AwaitFirstTurn(ctx context.Context) {
	if r.firstTurn == nil {
		return
	}
	select {
	case <-r.firstTurn:
	case <-ctx.Done():
	}
}
