package host

import (
	"context"
	"encoding/json"
	"time"

	"tertulia/node/internal/timerclock"
	"tertulia/p2p"
	"tertulia/storage"
)

// loadTimerClock continues the timer clock from its saved state.
func (h *Host) loadTimerClock(ctx context.Context) error {
	var saved timerclock.State
	b, err := h.Store.Get(ctx, SettingTimerClock)
	if b != nil {
		err = json.Unmarshal(b, &saved)
	}
	h.TimerClock = timerclock.New(h.Now, saved)
	return err
}

// SaveTimerClock stores a state of the timer clock for the next start.
func (h *Host) SaveTimerClock(ctx context.Context, state timerclock.State) error {
	b, err := json.Marshal(state)
	if err != nil {
		return err
	}
	return h.Store.Put(ctx, SettingTimerClock, b)
}

// StartTimer starts the timer of a message now. If that changes how the next run reads a corrected date, the clock is
// saved before the message's record, so that a crash does not cut the timer short.
func (h *Host) StartTimer(ctx context.Context, x *storage.Expiry) {
	before := h.TimerClock.Read()
	timerclock.Start(x, h.TimerClock.StartTime())
	after := h.TimerClock.Read()
	if after.Unchecked == before.Unchecked && after.Pinned == before.Pinned {
		return
	}
	if err := h.SaveTimerClock(ctx, after.State); err != nil && ctx.Err() == nil {
		h.Log.Warn("could not save the clock of disappearing messages", "err", err)
	}
}

// CompareClocks compares the date with those of the connected members and mailboxes, unless it is confirmed already.
// It returns the timer clock's reading.
func (h *Host) CompareClocks() timerclock.Reading {
	if now := h.TimerClock.Read(); now.Confirmed || h.Net == nil {
		return now
	}
	var ahead []time.Duration
	for _, p := range h.Net.Peers() {
		if p.Member && p.State == p2p.Connected && !p.Date.IsZero() {
			ahead = append(ahead, h.Until(p.Date))
		}
	}
	h.TimerClock.Compare(ahead)
	return h.TimerClock.Read()
}
