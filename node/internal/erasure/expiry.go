package erasure

import (
	"context"
	"time"

	"tertulia/node/internal/replica"
	"tertulia/node/internal/timerclock"
)

// This file schedules the work on disappearing messages (docs/protocol/entries.md#disappearing).

const (
	expiryPause   = 500 * time.Millisecond // minimum time between two passes, so that a burst is handled at once
	expiryRecheck = time.Minute            // maximum wait for a timer, because time.After stops while the computer sleeps
	expiryRetry   = time.Minute            // wait after a failure
	clockRecheck  = 2 * time.Second        // time after which a new peer has sent its date

	saveClockBusy = time.Minute // interval at which the timer clock is saved while messages arrive or disappear
	saveClockIdle = time.Hour   // the same, while timers merely run
)

// ExpireNow erases the texts whose timers ended while the node was off. Call it before anything reads the rooms.
func (x *Eraser) ExpireNow(ctx context.Context) {
	for _, r := range x.rooms.All() {
		if len(r.View().Timers) == 0 {
			continue
		}
		timers := roomTimers{x: x, store: x.host.Store, room: r, now: x.host.TimerClock.Read()}
		if err := timers.expire(ctx); err != nil { // the node must start on a full disk; readers check the timers too
			r.Log.Warn("could not make messages disappear", "err", err)
		}
	}
}

// scheduler is the state of [Eraser.RunExpiry].
type scheduler struct {
	x           *Eraser
	rooms       map[*replica.Room]*roomTimers
	saved       timerclock.State
	connections uint64    // host.Connections.Version at the last comparison of clocks
	compareAt   time.Time // when to compare the clocks again; zero if no peer is new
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
	s := scheduler{x: x}
	if x.host.TimerClock.Read().WentBack { // after a crash, the next run would otherwise have to doubt its date again
		s.saveClock(ctx, 0)
	}
	changes := x.host.Changes(ctx)
	for open := true; open && ctx.Err() == nil; {
		due, worked := s.step(ctx)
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
	s.saveClock(context.WithoutCancel(ctx), 0) // also without timers, so that the next start notices a wrong date
	return nil
}

// step makes a pass over each room that needs one. It returns a channel that fires when the next step is due, or nil.
func (s *scheduler) step(ctx context.Context) (due <-chan time.Time, worked bool) {
	s.findRooms()
	if len(s.rooms) == 0 {
		return nil, false
	}
	s.compareClocks()
	wait, waits := expiryRecheck, false
	if !s.compareAt.IsZero() {
		wait, waits = time.Until(s.compareAt), true
	}
	for _, timers := range s.rooms {
		if timers.passIfNeeded(ctx) {
			worked = true
		}
		if timers.nextMS != never {
			leftMS := min(timers.nextMS-s.x.host.TimerClock.Read().Time, wait.Milliseconds()+1)
			wait, waits = time.Duration(max(0, leftMS))*time.Millisecond, true
		}
	}
	if worked {
		s.saveClock(ctx, saveClockBusy)
	} else if waits {
		s.saveClock(ctx, saveClockIdle)
	}
	if !waits {
		return nil, worked
	}
	return time.After(wait), worked
}

// findRooms updates the set of rooms that have had a timer.
func (s *scheduler) findRooms() {
	before := s.rooms
	s.rooms = make(map[*replica.Room]*roomTimers, len(before))
	for _, r := range s.x.rooms.All() {
		switch {
		case before[r] != nil:
			s.rooms[r] = before[r]
		case len(r.View().Timers) > 0 && r.Running():
			s.rooms[r] = &roomTimers{x: s.x, store: s.x.host.Store, room: r}
		}
	}
}

// compareClocks compares the date with those of the peers shortly after the connections have changed.
func (s *scheduler) compareClocks() {
	h := s.x.host
	if !s.compareAt.IsZero() && !time.Now().Before(s.compareAt) {
		s.compareAt = time.Time{}
		h.CompareClocks()
	}
	if version := h.Connections.Version.Load(); version != s.connections && s.compareAt.IsZero() {
		s.connections = version
		s.compareAt = time.Now().Add(clockRecheck)
	}
}

// saveClock saves the timer clock if it was last saved at least interval ago. It saves at once whatever decides how the
// next run reads a changed date.
func (s *scheduler) saveClock(ctx context.Context, interval time.Duration) {
	h := s.x.host
	now := h.TimerClock.Read().State
	hasOnlyAdvanced := now.Offsets == s.saved.Offsets && now.Unchecked == s.saved.Unchecked
	if hasOnlyAdvanced && now.Time-s.saved.Time < interval.Milliseconds() {
		return
	}
	s.saved = now
	if err := h.SaveTimerClock(ctx, now); err != nil && ctx.Err() == nil {
		h.Log.Warn("could not save the clock of disappearing messages", "err", err)
	}
}
