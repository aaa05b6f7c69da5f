package erasure

import (
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/node/internal/timerclock"
	"tertulia/ordering"
	"tertulia/storage"
)

// This file makes a pass over the disappearing messages of one room. Each step of a pass selects its messages by an
// index, and can be repeated after a crash.

// never is the value of roomTimers.nextMS while nothing is scheduled.
const never = math.MaxInt64

// roomTimers moves the disappearing messages of one room through their stages.
type roomTimers struct {
	x     *Eraser
	store *storage.Store
	room  *replica.Room

	seen          progress  // the room at the start of the last pass
	nextMS        int64     // timer time of the next pass
	reviewedFinal uint64    // the final index at the last review
	reportedAt    time.Time // when this device last wrote a delivery report
	withheldSince time.Time // when the current withheld messages were found; zero if there are none

	// offered holds, for each own message whose file waits, since when a reader has been connected. Each pass rebuilds
	// it from offeredBefore.
	offered, offeredBefore map[ordering.EntryID]time.Time

	// The remaining fields are valid during one pass.
	view     *roomview.View
	now      timerclock.Reading
	holdings map[ordering.Origin]holders
	failed   bool // a step has failed
}

// progress summarizes everything that can give a pass new work, apart from time.
type progress struct {
	entries, final, held, changes, files uint64
	connected                            int
	inside, confirmed                    bool
}

func (t *roomTimers) progress() progress {
	p := progress{
		entries:   t.view.Entries,
		final:     t.view.Order.FinalIndex,
		changes:   t.room.Deletes.Load(), // also counts lines whose key has arrived
		files:     t.x.cache.Arrivals(),
		connected: len(t.view.Connected),
		inside:    t.view.Inside(),
		confirmed: t.now.Confirmed,
	}
	for _, chain := range t.view.Held {
		for _, seq := range chain.Seqs {
			p.held += seq
		}
	}
	return p
}

// passIfNeeded runs all steps if the room has changed since the last pass, or if t.nextMS is due. It reports whether
// they ran.
func (t *roomTimers) passIfNeeded(ctx context.Context) bool {
	t.view = t.room.View()
	t.now = t.x.host.TimerClock.Read()
	if t.progress() == t.seen && t.now.Time < t.nextMS {
		return false
	}
	t.now = t.x.host.CompareClocks()
	t.seen = t.progress()
	t.nextMS = never
	t.failed = false
	t.offeredBefore = t.offered
	t.offered = make(map[ordering.EntryID]time.Time)
	t.holdings = make(map[ordering.Origin]holders)

	steps := []func(context.Context) error{
		t.adoptOld, t.review, t.judgeWithheld, t.markDelivered, t.startWaiting, t.dateDeadlines,
		t.expire, t.reportUnread, t.reportAwaited, t.reportIfDue, t.dropOverdue, t.scheduleDrops,
	}
	if t.view.Meta.State == string(chat.Joining) { // the other steps need the whole history
		steps = []func(context.Context) error{t.expire}
	}
	for _, step := range steps {
		if err := step(ctx); err != nil && ctx.Err() == nil {
			t.room.Log.Warn("could not make messages disappear", "err", err)
			t.failed = true
			t.wakeIn(expiryRetry)
		}
	}
	return true
}

// wakeIn schedules another pass after d at the latest.
func (t *roomTimers) wakeIn(d time.Duration) { t.nextMS = min(t.nextMS, t.now.Time+d.Milliseconds()) }

// notify tells readers that messages from a position on have changed.
func (t *roomTimers) notify(from string) {
	if from != "" {
		t.x.host.Notify(chat.Changes{Rooms: map[string]string{t.room.ID.String(): from}})
	}
}

// message is a disappearing message with its record and its changes.
type message struct {
	storage.Expiry
	row     storage.Row // zero if the entry was lost in a rollback or a fork
	changes []storage.Row
}

// find returns the line of an entry, or the zero Row if there is none.
func (t *roomTimers) find(ctx context.Context, id ordering.EntryID) (storage.Row, error) {
	row, err := t.store.Find(ctx, t.room.ID, ordering.OriginTag(id.Origin), id.Seq)
	if errors.Is(err, storage.ErrNotFound) {
		return storage.Row{}, nil
	}
	return row, err
}

// inPages loads the messages of records, and passes them to handle a page at a time.
func (t *roomTimers) inPages(ctx context.Context, records []storage.Expiry,
	handle func(context.Context, []*message) error,
) error {
	for page := range slices.Chunk(records, chat.MaxPage) {
		messages := make([]*message, len(page))
		for i, record := range page {
			row, err := t.find(ctx, record.ID)
			if err != nil {
				return err
			}
			changes, err := t.store.Changes(ctx, t.room.ID, record.ID, row.ClientKey)
			if err != nil {
				return err
			}
			changes = slices.DeleteFunc(changes, func(c storage.Row) bool {
				return roomview.IsVoidDeletion(&c, &row, t.room.View().Overruled)
			})
			messages[i] = &message{record, row, changes}
		}
		if err := handle(ctx, messages); err != nil {
			return err
		}
	}
	return nil
}

// save writes back the records of messages.
func (t *roomTimers) save(ctx context.Context, messages []*message) error {
	records := make([]storage.Expiry, len(messages))
	for i, m := range messages {
		records[i] = m.Expiry
	}
	return t.store.UpdateExpiries(ctx, t.room.ID, records)
}

// isCard reports whether m is a card, such as a poll or minutes. Cards record decisions, and do not disappear.
func (m *message) isCard() bool {
	return slices.ContainsFunc(m.changes, func(c storage.Row) bool {
		return c.Kind == ordering.LineMove && c.ClientKey == m.row.ClientKey
	})
}

// isDeletedBy reports whether the change c is a valid deletion of m.
func (m *message) isDeletedBy(c *storage.Row) bool {
	return entrytext.KindOf(c.Kind, c.Deed) == chat.KindDeleted && entrytext.Changes(c, &m.row)
}

// deletions reports whether a person has deleted m, and whether its author's node has declared it expired.
func (m *message) deletions() (byPerson, byTimer bool) {
	for i := range m.changes {
		switch c := &m.changes[i]; {
		case !m.isDeletedBy(c):
		case entrytext.ClaimsExpiry(c):
			byTimer = true
		default:
			byPerson = true
		}
	}
	return byPerson, byTimer
}

// isFinal reports whether m and its changes have their places in the final order, or are left out of it.
func (m *message) isFinal() bool {
	tentative := func(row storage.Row) bool { return row.Arrival > 0 && row.Index == 0 && row.Fate == 0 }
	return !tentative(m.row) && !slices.ContainsFunc(m.changes, tentative)
}
