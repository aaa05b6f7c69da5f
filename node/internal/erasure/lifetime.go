package erasure

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/timerclock"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// This file keeps the record of each disappearing message in line with the changes to that message. Only the causal
// order gives a message a timer. No clock is involved.

// review reconsiders the messages that are new, changed or newly final.
func (t *roomTimers) review(ctx context.Context) error {
	scope := storage.ReviewNow
	if t.view.Order.FinalIndex != t.reviewedFinal {
		scope = storage.ReviewWhenFinal
	}
	records, err := t.store.ExpiriesToReview(ctx, t.room.ID, scope)
	if err != nil {
		return err
	}
	if err := t.inPages(ctx, records, t.reviewPage); err != nil {
		return err
	}
	t.reviewedFinal = t.view.Order.FinalIndex
	return nil
}

func (t *roomTimers) reviewPage(ctx context.Context, messages []*message) error {
	periods, err := t.periodsOf(ctx, messages)
	if err != nil {
		return err
	}
	var changedFrom string
	var kept, released []*message
	for i, m := range messages {
		if m.Stage == storage.StageReleased {
			released = append(released, m)
			continue
		}
		before := m.Expiry
		m.setPeriod(m.reviewedPeriod(periods[i]))
		if err := t.applyDeletions(ctx, m); err != nil {
			return err
		}
		if m.Seconds != before.Seconds || m.DueMS != before.DueMS {
			changedFrom = chat.BeforeAll
		}
		if m.Expiry != before {
			kept = append(kept, m)
		}
	}
	if err := t.save(ctx, kept); err != nil {
		return err
	}
	t.notify(changedFrom)
	return t.dropCiphertext(ctx, released)
}

// reviewedPeriod returns the period of m, given the one that follows from the room's history. Versions up to 0.4.0 could
// extend or lift a timer later, and an upgrade must not erase such a message early.
func (m *message) reviewedPeriod(seconds uint32) uint32 {
	if m.Seconds == 0 { // the record is older than that field
		return seconds
	}
	return ordering.LongerTimer(seconds, m.Seconds)
}

// setPeriod sets how long m lives, in seconds; 0 means for ever. A running timer keeps its start, and gets a new deadline.
func (m *message) setPeriod(seconds uint32) {
	m.Seconds = seconds
	m.Review = storage.ReviewWhenFinal
	if m.isFinal() {
		m.Review = storage.Reviewed
	}
	switch {
	case m.Stage == storage.StageWithheld, m.Stage == storage.StageKept:
	case seconds == 0:
		m.Stage = storage.StageDone
	case m.Stage == storage.StageRunning:
		timerclock.Start(&m.Expiry, m.SinceMS)
	}
}

// applyDeletions stops keeping m for other members if it was deleted, or if its author's node has finished delivering
// it. A node that signs no advance releases declares a message expired without waiting for its delivery.
func (t *roomTimers) applyDeletions(ctx context.Context, m *message) error {
	finished, expired := m.deletions()
	if expired && m.row.Line.Empty() && m.Stage == storage.StageRunning { // an earlier version left a placeholder
		timerclock.Start(&m.Expiry, 0)
	}
	authorHasStopped := expired && t.isOtherPerson(m.ID.Origin.Device) && !m.mayStillGetFile()
	if authorHasStopped && !finished {
		releases, err := t.advanceReleases(ctx, &m.row)
		if err != nil {
			return err
		}
		finished = len(releases) > 0
	}
	if finished {
		m.Delivered = true
		m.Drop.UptimeMS = 0
	}
	return nil
}

// mayStillGetFile reports whether m waits for its file, and the device that sent the file has not declared m expired. A
// linked device may declare that without ever having had the file.
func (m *message) mayStillGetFile() bool {
	isBySender := func(c storage.Row) bool {
		return entrytext.ClaimsExpiry(&c) && c.ID.Origin.Device == m.ID.Origin.Device
	}
	awaitsFile := m.Stage == storage.StageWaiting && m.row.Line.File != nil
	return awaitsFile && !slices.ContainsFunc(m.changes, isBySender)
}

// periodsOf returns the timer of each message in seconds, or 0 if the message stays.
func (t *roomTimers) periodsOf(ctx context.Context, messages []*message) ([]uint32, error) {
	return replica.Inspect(ctx, t.room, func(c *core.Core) []uint32 {
		periods := make([]uint32, len(messages))
		for i, m := range messages {
			if m.row.Kind.Said() && !m.isCard() {
				periods[i] = c.Graph().TimerOf(ordering.Ref{EntryID: m.ID, Hash: m.row.Hash}).Seconds
			}
		}
		return periods
	})
}
