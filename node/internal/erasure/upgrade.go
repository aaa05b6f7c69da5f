package erasure

import (
	"context"
	"math"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/timerclock"
	"tertulia/storage"
)

// adoptOld gives records to the disappearing messages that an earlier version stored without one. It scans a room once.
func (t *roomTimers) adoptOld(ctx context.Context) error {
	lacks, err := t.store.LacksExpiries(ctx, t.room.ID)
	if !lacks {
		return err
	}
	scanned, err := t.store.ExpiriesScanned(ctx, t.room.ID)
	if err != nil {
		return err
	}
	after := uint64(math.MaxInt64) // a message arrives after the decision that gives it a timer
	for _, d := range t.view.Timers {
		decision, err := t.find(ctx, d.ID)
		if err != nil {
			return err
		}
		after = min(after, decision.Arrival)
	}
	for {
		rows, err := t.store.Since(ctx, t.room.ID, after, chat.MaxPage)
		if err != nil {
			return err
		}
		if len(rows) == 0 {
			return t.store.SaveExpiries(ctx, t.room.ID, nil, storage.AllScanned)
		}
		if err := t.adoptRows(ctx, rows, scanned); err != nil {
			return err
		}
		after = rows[len(rows)-1].Arrival
	}
}

// adoptRows adopts the messages among rows that the earlier version has either erased or not looked at. It has looked
// at those up to the final index scanned.
func (t *roomTimers) adoptRows(ctx context.Context, rows []storage.Row, scanned uint64) error {
	var records []storage.Expiry
	for _, row := range rows {
		erased := row.Dismissed && row.Line.Empty()
		stays := row.Index > 0 && row.Index <= scanned && !erased
		mayHaveTimer := row.Kind.Said() && !entrytext.IsResult(&row)
		if !mayHaveTimer || row.Disappeared || stays {
			continue
		}
		_, found, err := t.store.ExpiryOf(ctx, t.room.ID, row.ID)
		if err != nil {
			return err
		}
		record := storage.Expiry{ID: row.ID, SinceMS: t.now.Time, Drop: t.now.After(chat.DeliveryLimit)}
		if erased {
			record.SinceMS = 0
		}
		if !found {
			records = append(records, record)
		}
	}
	return t.inPages(ctx, records, t.adoptPage)
}

func (t *roomTimers) adoptPage(ctx context.Context, messages []*message) error {
	periods, err := t.periodsOf(ctx, messages)
	if err != nil {
		return err
	}
	var timed []storage.Expiry
	for i, m := range messages {
		if periods[i] == 0 {
			continue
		}
		m.Seconds = periods[i]
		timerclock.Start(&m.Expiry, m.SinceMS)
		timed = append(timed, m.Expiry)
	}
	defer t.notify(chat.BeforeAll)
	return t.store.SaveExpiries(ctx, t.room.ID, timed, 0)
}
