package present

import (
	"context"
	"strconv"
	"time"

	"tertulia/chat"
	"tertulia/internal/earlier"
)

// This file maps between the loaded range and the scroll bar, which spans a room's whole history. Final messages are
// located by their index. Tentative messages have none, so their times are interpolated.

// seek loads the page that starts near the nth message of room, counting from 0. It returns the same as loadPage.
func (f *Feed) seek(ctx context.Context, room *chat.Room, n uint64) (string, error) {
	if n < room.EarlierTotal { // the rooms before the last earlier one are reached by scrolling
		return f.loadPage(ctx, chat.PageQuery{After: earlier.Position(FinalPosition(n), 1)})
	}
	n -= room.EarlierTotal
	if room.Total > 0 && room.FinalIndex > room.Total { // edits and reactions also take up indexes
		n = uint64(float64(n) * float64(room.FinalIndex) / float64(room.Total))
	}
	q := chat.PageQuery{After: FinalPosition(n)}
	if n <= room.FinalIndex || room.Total <= room.FinalIndex || !room.HasTentative() {
		return f.loadPage(ctx, q)
	}
	first, err := f.page(ctx, chat.PageQuery{After: chat.BeforeTentative, Limit: 1})
	if err != nil {
		return "", err
	}
	if len(first.Messages) > 0 {
		f.tailStart = first.Messages[0].Time
		share := float64(n-room.FinalIndex) / float64(room.Total-room.FinalIndex)
		q = chat.PageQuery{At: f.tailStart.Add(time.Duration(share * float64(room.Last.Time.Sub(f.tailStart))))}
	}
	return f.loadPage(ctx, q)
}

// before returns the number of messages that precede the loaded range. It is an estimate if the range starts
// among the tentative messages.
func (f *Feed) before(room *chat.Room) uint64 {
	if len(f.Messages) == 0 || !f.Older {
		return 0
	}
	position, depth := earlier.SplitPosition(f.Messages[0].Position)
	if depth == 0 {
		return room.EarlierTotal + f.beforeInRoom(room)
	}
	index, err := strconv.ParseUint(position, 16, 64)
	if err != nil { // a tentative position, which is near the end of its room
		return room.EarlierTotal - min(room.EarlierTotal, uint64(len(f.Messages)))
	}
	return min(index, room.EarlierTotal)
}

// beforeInRoom is like before for a loaded range that starts in the room itself. It does not count earlier rooms.
func (f *Feed) beforeInRoom(room *chat.Room) uint64 {
	most := max(room.Total, uint64(len(f.Messages))) - uint64(len(f.Messages))
	switch {
	case f.Messages[0].Index > 0: // capped, because edits and reactions also use up indexes
		return min(f.Messages[0].Index-1, most)
	case !f.Newer:
		return most
	case f.tailStart.IsZero() || room.Total <= room.FinalIndex || room.Last == nil || !room.Last.Time.After(f.tailStart):
		return room.FinalIndex
	}
	share := float64(f.Messages[0].Time.Sub(f.tailStart)) / float64(room.Last.Time.Sub(f.tailStart))
	return min(room.FinalIndex+uint64(max(share, 0)*float64(room.Total-room.FinalIndex)), most)
}
