package erasure

import (
	"context"
	"fmt"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/timerclock"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// This file keeps the period of each disappearing message in line with the room's history. Only the causal order gives
// a message a timer. A concurrent decision can extend that timer or take it away. No clock is involved.

// review reconsiders the messages that are new, changed or newly final, or all messages after a new decision.
func (t *roomTimers) review(ctx context.Context) error {
	key := host.SettingTimersReviewed + t.room.ID.String()
	reviewed, err := t.store.Get(ctx, key)
	if err != nil {
		return err
	}
	decisions := fmt.Sprint(len(t.view.Timers), len(t.view.Overruled))
	scope := storage.ReviewNow
	switch {
	case decisions != string(reviewed):
		scope = storage.Reviewed
	case t.view.Order.FinalIndex != t.reviewedFinal:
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
	if scope != storage.Reviewed {
		return nil
	}
	return t.store.Put(ctx, key, []byte(decisions))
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
		m.setPeriod(periods[i])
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
	timers, err := replica.Inspect(ctx, t.room, func(c *core.Core) []dag.EntryTimer {
		timers := make([]dag.EntryTimer, len(messages))
		for i, m := range messages {
			if m.row.Kind.Said() && !m.isCard() {
				timers[i] = c.Graph().TimerOf(ordering.Ref{EntryID: m.ID, Hash: m.row.Hash})
			}
		}
		return timers
	})
	if err != nil {
		return nil, err
	}
	periods := make([]uint32, len(messages))
	decisions := make(map[ordering.EntryID]storage.Row)
	for i, timer := range timers {
		for _, d := range timer.Unseen {
			if _, loaded := decisions[d.ID]; loaded {
				continue
			}
			// A decision on a side branch of a fork may have no line. It then counts for every message.
			decisions[d.ID], err = t.find(ctx, d.ID)
			if err != nil {
				return nil, err
			}
		}
		periods[i] = timerOf(&messages[i].row, timer, decisions)
	}
	return periods, nil
}

// timerOf returns the timer of the message m in seconds, or 0. decisions has the lines of t.Unseen.
func timerOf(m *storage.Row, t dag.EntryTimer, decisions map[ordering.EntryID]storage.Row) uint32 {
	for _, d := range t.Unseen {
		// The author had not received this decision. It counts too, unless both orders put it after the message.
		line := decisions[d.ID]
		isTentative := m.Index == 0 // it can only become final behind the lines that are final already
		finalBefore := line.Index > 0 && (isTentative || line.Index < m.Index)
		if finalBefore || line.TS <= m.TS {
			t.Seconds = ordering.LongerTimer(t.Seconds, d.Seconds)
		}
	}
	return t.Seconds
}
