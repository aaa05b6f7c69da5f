package history

import (
	"context"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
	"tertulia/storage/files"
)

// addTimer fills in the fields of m that concern disappearing messages. It hides a message whose timer has ended, even
// if the text is not erased yet, as when the computer has just woken up.
func (h *History) addTimer(ctx context.Context, r *replica.Room, m *chat.Message, row *storage.Row) {
	m.Disappeared = row.Disappeared
	message := row.ID
	switch to := row.Line.ReplyTo; {
	case to == nil:
	case m.Kind.Said():
		original, _ := h.host.Store.Find(ctx, r.ID, ordering.OriginTag(to.Origin), to.Seq) // zero after an error
		m.OriginalDisappeared = original.Disappeared || h.missedOriginal(ctx, r.ID, *to)
	case m.Kind == chat.KindEdited:
		message = *to
	}
	timer, found, _ := h.host.Store.ExpiryOf(ctx, r.ID, message) // not found after an error
	if !found || m.Card != "" || m.Disappeared {
		return
	}
	m.Timer = time.Duration(timer.Seconds) * time.Second
	switch now := h.host.TimerClock.Read(); {
	case h.isMissed(ctx, r.ID, &timer):
		m.Hide()
		m.Disappeared = true
	case timer.Stage == storage.StageWaiting, timer.Stage == storage.StageWithheld:
	case timer.Stage == storage.StageRunning && now.Time < timer.DueMS:
		m.Disappears = now.DateOf(timer.DueMS)
	case timer.Stage == storage.StageRunning && h.isHeldByDownload(ctx, r.ID, &timer): // the timer is about to be extended
	default:
		m.Hide()
		m.Disappeared = true
	}
}

// isHeldByDownload reports whether the download of a message's file keeps its timer from ending.
func (h *History) isHeldByDownload(ctx context.Context, room ordering.RoomID, timer *storage.Expiry) bool {
	row, err := h.host.Store.Find(ctx, room, ordering.OriginTag(timer.ID.Origin), timer.ID.Seq)
	if err != nil || row.Line.File == nil {
		return false
	}
	_, isHeld := h.cache.HoldsTimer(files.ID(row.Line.File.ID), time.Duration(timer.Seconds)*time.Second)
	return isHeld
}

// IsExpiry reports whether the change c is the deletion that an author's node writes for earlier versions when the
// message of has disappeared. It has no effect on what this node shows, because only the local timer ends a message.
func (h *History) IsExpiry(ctx context.Context, r *replica.Room, c, of *storage.Row) bool {
	if !entrytext.ClaimsExpiry(c) {
		return false
	}
	_, timed, err := h.host.Store.ExpiryOf(ctx, r.ID, of.ID)
	return timed || of.Disappeared || err != nil
}
