package erasure

import (
	"context"
	"errors"
	"slices"
	"time"

	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// This file decides which messages disappear. Only the causal order can give a message a timer. The final order and the
// clocks can only extend that timer or take it away, so a wrong clock never erases a message that has none.

// timerLine is the line of a decision that sets the timer.
type timerLine struct {
	storage.Row
	setMS int64 // the author's time, or the time of arrival if that is earlier
}

// lifetimes returns how long each of the final rows stays, or 0 if it does not disappear.
func (x *Eraser) lifetimes(ctx context.Context, r *replica.Room, rows []storage.Row) ([]time.Duration, error) {
	timers, err := replica.Inspect(ctx, r, func(c *core.Core) []dag.EntryTimer {
		timers := make([]dag.EntryTimer, len(rows))
		for i := range rows {
			if rows[i].Kind.Said() && !entrytext.IsResult(&rows[i]) {
				timers[i] = c.Graph().TimerOf(ordering.Ref{EntryID: rows[i].ID, Hash: rows[i].Hash})
			}
		}
		return timers
	})
	if err != nil {
		return nil, err
	}
	lives, lines := make([]time.Duration, len(rows)), make(map[ordering.EntryID]timerLine)
	for i, t := range timers {
		if t.Seconds == 0 {
			continue
		}
		isCard, err := x.isCard(ctx, r, &rows[i])
		if err := errors.Join(err, x.loadTimerLines(ctx, r, slices.Concat(t.SetBy, t.Unseen), lines)); err != nil {
			return nil, err
		}
		if !isCard {
			lives[i] = time.Duration(timerOf(&rows[i], t, lines)) * time.Second
		}
	}
	return lives, nil
}

// timerOf returns the timer of the message m in seconds, or 0. lines has the decisions that t refers to.
func timerOf(m *storage.Row, t dag.EntryTimer, lines map[ordering.EntryID]timerLine) uint32 {
	for _, d := range t.SetBy {
		if m.WallMS < lines[d.ID].setMS { // the message waited in a queue, or was posted again after a restore
			return 0
		}
	}
	for _, d := range t.Unseen {
		// The author had not received this decision. It counts too, unless everything says that it came after the message.
		if l := lines[d.ID]; l.Index > 0 && l.Index < m.Index || l.TS <= m.TS || l.WallMS < m.WallMS {
			t.Seconds = ordering.LongerTimer(t.Seconds, d.Seconds)
		}
	}
	return t.Seconds
}

// loadTimerLines adds the lines of decisions to into, unless they are there already.
func (x *Eraser) loadTimerLines(ctx context.Context, r *replica.Room, decisions []dag.Timer, into map[ordering.EntryID]timerLine) error {
	for _, d := range decisions {
		if _, loaded := into[d.ID]; loaded {
			continue
		}
		row, err := x.host.Store.Find(ctx, r.ID, ordering.OriginTag(d.ID.Origin), d.ID.Seq)
		_, arrived, unread := x.host.Store.Entry(ctx, r.ID, d.ID)
		// A decision on a side branch of a fork may have no line. The zero line then counts as concurrent with every message.
		if err := errors.Join(err, unread); err != nil && !errors.Is(err, storage.ErrNotFound) {
			return err
		}
		line := timerLine{row, row.WallMS}
		if !arrived.IsZero() {
			line.setMS = min(line.setMS, arrived.UnixMilli())
		}
		into[d.ID] = line
	}
	return nil
}

// isCard reports whether a message is a card, such as a poll or minutes. Cards are records of decisions, and do not disappear.
func (x *Eraser) isCard(ctx context.Context, r *replica.Room, m *storage.Row) (bool, error) {
	changes, err := x.host.Store.Changes(ctx, r.ID, m.ID, m.ClientKey)
	return slices.ContainsFunc(changes, func(c storage.Row) bool { return c.Kind == ordering.LineMove && c.ClientKey == m.ClientKey }), err
}
