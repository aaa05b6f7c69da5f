package reader

import (
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
)

// Limits on how long a room's changes are batched. Every broadcast costs work for each phone.
const (
	// movePause applies while a card is open. A new message or a closed card ends the batch early.
	movePause = 250 * time.Millisecond
	// resultWait applies once a vote closes. Within moments the close becomes final, the result is posted, and that
	// message becomes final. The batch ends with the last of these steps, so that phones are updated once for all four.
	resultWait = 250 * time.Millisecond

	// The following durations are per reader. They are multiplied by the number of readers, so a small room hardly waits.

	// pauseEach is the pause after every broadcast. It is about the time that the node needs to update one phone.
	pauseEach = 30 * time.Microsecond
	// finalWaitEach is how long a new message may wait to become final, so that phones are updated once for both steps.
	finalWaitEach = 10 * time.Microsecond
	// editPauseEach is the time between broadcasts that only change messages or cards, such as reactions and votes.
	editPauseEach = 250 * time.Microsecond
	// presencePauseEach is the time between broadcasts that only say who has joined, is online, types or has read.
	presencePauseEach = time.Millisecond
)

// roomState is the part of a room's state that decides how soon its changes must reach readers.
type roomState struct {
	room         chat.Room // without its read receipts
	open, closed []string  // IDs of the open cards, and of the closed cards whose closing is not final yet
	awaitsResult bool      // a vote has just closed or become final, and the message with its result is not final yet
}

// readState reads the state that the batch b leads to. On error, no changes are deferred for long.
func (a *roomCache) readState(b *batch) (now roomState) {
	was := &b.was
	now.room, _ = a.Node.Room(a.ctx, a.room)
	now.room.Readers = nil
	if !b.changes.All && b.changes.Rooms[a.room] == "" {
		// The node stores a message just before it reports the change. Readers load messages only after that report, so
		// a message that is seen early must still count as new in the batch that reports it.
		now.room.Last = was.room.Last
		now.open, now.closed = was.open, was.closed
		return now
	}
	ids := slices.Concat(was.open, was.closed)
	cards, _ := a.all.Node.Cards(a.ctx, chat.CardQuery{
		Room: a.room,
		Open: true,
		IDs:  ids[:min(len(ids), chat.MaxCards)],
	})
	var closing []string
	for i := range cards {
		c := &cards[i]
		if !c.Closed {
			now.open = append(now.open, c.ID)
			continue
		}
		if c.State != chat.Final {
			now.closed = append(now.closed, c.ID)
		}
		if c.Type.IsVote() && (c.State == chat.Final || slices.Contains(was.open, c.ID)) {
			closing = append(closing, c.ID)
		}
	}
	last := now.room.Last
	endsWithResult := last != nil && last.Result != nil && last.State == chat.Final
	posted := endsWithResult && slices.Contains(closing, last.Result.ID)
	now.awaitsResult = len(closing) > 0 && !posted
	return now
}

// batch collects the changes of a room between two broadcasts.
type batch struct {
	changes chat.Changes
	was     roomState // the state at the last broadcast
	began   time.Time // the time of the last broadcast
	waiting time.Time // when the batch began to wait for a result or a message to become final, or zero
}

// delay returns how much longer the batch may be held back in the state now. If the result is not positive, the batch is due.
func (b *batch) delay(now *roomState, readers int) time.Duration {
	wait := func(limit time.Duration) time.Duration {
		if b.waiting.IsZero() {
			b.waiting = time.Now()
		}
		return limit - time.Since(b.waiting)
	}
	forAll := func(each time.Duration) time.Duration { return time.Duration(readers) * each }
	last, from := now.room.Last, b.changes.Rooms[now.room.ID]
	isNew := last != nil && (b.was.room.Last == nil || last.ID != b.was.room.Last.ID)
	switch {
	case now.awaitsResult:
		return wait(resultWait)
	case isNew && rowview.IsChatMessage(last) && last.State != chat.Final:
		return wait(forAll(finalWaitEach))
	case isNew && rowview.IsChatMessage(last):
		return 0
	case !slices.Equal(now.open, b.was.open), !slices.Equal(now.closed, b.was.closed):
		return 0
	case len(now.open) > 0 && !isNew:
		return max(movePause, forAll(editPauseEach)) - time.Since(b.began)
	case from == "", isNew && b.changes.Node && !present.ChangesAny(from) && len(now.open) == 0:
		return forAll(presencePauseEach) - time.Since(b.began)
	}
	return forAll(editPauseEach) - time.Since(b.began)
}

// onlyReceipts reports whether the batch has changed nothing in the room but its read receipts.
func (b *batch) onlyReceipts(now *roomState) bool {
	if b.changes.All || b.changes.Node || b.changes.Rooms[now.room.ID] != "" {
		return false
	}
	return now.room.ID != "" && now.room.Equal(&b.was.room)
}
