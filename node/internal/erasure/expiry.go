package erasure

import (
	"context"
	"encoding/hex"
	"errors"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// This file runs the timers of disappearing messages (docs/protocol.md#disappearing). A timer starts when its message
// becomes final on this node and is stored, so it depends on no other node's clock and survives a restart.

const (
	expiryPause   = 500 * time.Millisecond // minimum time between two passes, so that a burst of messages costs one write
	expiryRecheck = time.Minute            // maximum wait for a running timer, because time.After stops while the computer sleeps
	expiryRetry   = time.Minute            // wait after a failure, or for the key of an unreadable message
	maxRounding   = time.Minute            // maximum delay by which expiries are batched
	maxRescan     = 256                    // final lines without work that are scanned again instead of saving the position
)

// expiryState tells when a room needs its next pass.
type expiryState struct {
	final uint64    // the room's final index before the last pass
	due   time.Time // zero if no timer is running
}

// RunExpiry makes messages disappear until ctx is done. It does nothing for a room that never had a timer.
func (x *Eraser) RunExpiry(ctx context.Context, ready <-chan struct{}) error {
	if x.host.Mailbox { // a mailbox cannot read messages; members send it the releases (M8)
		return nil
	}
	select {
	case <-ready:
	case <-ctx.Done():
	}
	changes := x.host.Changes(ctx)
	var states map[*replica.Room]expiryState
	for open := true; open && ctx.Err() == nil; {
		var due <-chan time.Time
		var worked bool
		states, worked = x.expireRooms(ctx, states)
		wait := expiryRecheck
		for _, s := range states {
			if !s.due.IsZero() {
				wait = min(wait, time.Until(s.due))
				due = time.After(wait)
			}
		}
		if worked {
			select {
			case <-time.After(expiryPause):
			case <-ctx.Done():
			}
		}
		select {
		case _, open = <-changes:
		case <-due:
		}
	}
	return nil
}

// expireRooms makes a pass over each room that has new final lines or a timer that is due. It returns the new states.
func (x *Eraser) expireRooms(ctx context.Context, before map[*replica.Room]expiryState) (states map[*replica.Room]expiryState, worked bool) {
	states = make(map[*replica.Room]expiryState, len(before))
	for _, r := range x.rooms.All() {
		v := r.View()
		if len(v.Timers) == 0 || !r.Running() || v.Meta.State == string(chat.Joining) {
			continue
		}
		s := before[r]
		if s.final != v.Order.FinalIndex || !s.due.IsZero() && !time.Now().Before(s.due) {
			started := x.startTimers(ctx, r)
			due, err := x.expireDue(ctx, r)
			if err := errors.Join(started, err); err != nil && ctx.Err() == nil {
				r.Log.Warn("could not make messages disappear", "err", err)
				due = time.Now().Add(expiryRetry)
			}
			s, worked = expiryState{v.Order.FinalIndex, due}, true
		}
		states[r] = s
	}
	return states, worked
}

// startTimers starts the timers of the messages that have become final, and applies late changes to messages that have
// disappeared.
func (x *Eraser) startTimers(ctx context.Context, r *replica.Room) error {
	saved, err := x.host.Store.ExpiriesScanned(ctx, r.ID)
	for more := true; more && err == nil; {
		var rows []storage.Row
		if rows, err = x.host.Store.Finals(ctx, r.ID, saved, chat.MaxPage); err != nil || len(rows) == 0 {
			break
		}
		started, failed := x.timersFor(ctx, r, rows)
		changed, unapplied := x.applyLate(ctx, r, rows)
		saved, more = rows[len(rows)-1].Index, len(rows) == chat.MaxPage
		if err = errors.Join(failed, unapplied); err == nil && (len(started) > 0 || changed || len(rows) >= maxRescan) {
			err = x.host.Store.SaveExpiries(ctx, r.ID, started, saved)
		}
		if len(started) > 0 { // readers mark these messages
			x.host.Notify(chat.Changes{Rooms: map[string]string{r.ID.String(): hex.EncodeToString(rows[0].Place())}})
		}
	}
	return err
}

// timersFor returns a new timer for each of the final rows that disappears.
func (x *Eraser) timersFor(ctx context.Context, r *replica.Room, rows []storage.Row) (started []storage.Expiry, err error) {
	lives, err := x.lifetimes(ctx, r, rows)
	v := r.View()
	for i, life := range lives {
		if life == 0 {
			continue
		}
		since := time.Now()
		// A newcomer does not get a whole new period for a message that predates its admission.
		if written := entrytext.WrittenAt(rows[i].WallMS); !v.Private() && rows[i].ID.Seq <= v.Meta.Target[rows[i].ID.Origin] && written.Before(since) {
			since = written
		}
		started = append(started, storage.Expiry{ID: rows[i].ID, SinceMS: since.UnixMilli(), DueMS: dueAt(since.UnixMilli(), life)})
	}
	return started, err
}

// dueAt returns when a timer expires. It rounds up by at most a twentieth of life, because each erasure rewrites the search index.
func dueAt(sinceMS int64, life time.Duration) int64 {
	step := min(life/20, maxRounding).Milliseconds()
	return (sinceMS + life.Milliseconds() + step - 1) / step * step
}

// applyLate applies the deletions and edits among rows to messages whose text may be gone already. [Eraser.EraseDeleted] does
// not find those deletions, so the encrypted bodies would stay. It reports whether there was any such change.
func (x *Eraser) applyLate(ctx context.Context, r *replica.Room, rows []storage.Row) (changed bool, err error) {
	var deletions, edits []storage.Row
	for _, row := range rows {
		to := row.Line.ReplyTo
		switch {
		case to == nil || !row.Line.Changes:
		case entrytext.KindOf(row.Kind, row.Deed) == chat.KindDeleted:
			deletions = append(deletions, row)
		case row.Dismissed && row.Kind == ordering.LineEdited && !row.Line.Empty():
			if of, err := x.host.Store.Find(ctx, r.ID, ordering.OriginTag(to.Origin), to.Seq); err == nil && of.Line.Empty() {
				edits = append(edits, row)
			}
		}
	}
	_, err = x.eraseBy(ctx, r, deletions)
	return len(deletions)+len(edits) > 0, errors.Join(err, x.Forget(ctx, edits))
}

// expireDue handles a page of the timers that are due, and returns when the next one is, or zero if none is running.
func (x *Eraser) expireDue(ctx context.Context, r *replica.Room) (next time.Time, err error) {
	now := time.Now().UnixMilli()
	timers, err := x.host.Store.Expiries(ctx, r.ID, 1)
	if err == nil && len(timers) > 0 && timers[0].DueMS <= now {
		if timers, err = x.host.Store.Expiries(ctx, r.ID, chat.MaxPage); err != nil {
			return next, err
		}
		if err := x.expire(ctx, r, slices.DeleteFunc(timers, func(t storage.Expiry) bool { return t.DueMS > now }), now); err != nil {
			return next, err
		}
		timers, err = x.host.Store.Expiries(ctx, r.ID, 1)
	}
	if len(timers) > 0 {
		next = time.UnixMilli(timers[0].DueMS)
	}
	return next, err
}

// expire makes the messages of due timers disappear. It determines each lifetime again, because a decision that extends it
// may have arrived. The timers are removed last, so that an interrupted call is repeated.
func (x *Eraser) expire(ctx context.Context, r *replica.Room, timers []storage.Expiry, nowMS int64) error {
	rows := make([]storage.Row, len(timers))
	for i, t := range timers {
		var err error
		if rows[i], err = x.host.Store.Find(ctx, r.ID, ordering.OriginTag(t.ID.Origin), t.ID.Seq); err != nil && !errors.Is(err, storage.ErrNotFound) {
			return err
		}
	}
	lives, err := x.lifetimes(ctx, r, rows)
	if err != nil {
		return err
	}
	var expired []storage.Row
	for i, life := range lives {
		switch t := &timers[i]; {
		case life == 0:
			t.DueMS = 0
		case dueAt(t.SinceMS, life) > nowMS:
			t.DueMS = dueAt(t.SinceMS, life)
		case !rows[i].Line.Readable || rows[i].Index == 0:
			t.DueMS = nowMS + expiryRetry.Milliseconds()
		default:
			t.DueMS, expired = 0, append(expired, rows[i])
		}
	}
	if err := x.vanish(ctx, r, expired); err != nil {
		return err
	}
	return x.host.Store.SaveExpiries(ctx, r.ID, timers, 0)
}
