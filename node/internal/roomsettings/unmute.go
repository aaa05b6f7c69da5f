package roomsettings

import (
	"context"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
)

// settingBefore, followed by a room id, stores the Notify value to restore when a timed mute expires.
const settingBefore = "muted/"

// maxWait caps the time between checks, because timers do not run while the computer sleeps.
const maxWait = time.Minute

// prepareUnmute must be called before a room's settings change to s. If a timed mute begins, it saves the Notify
// value to restore later.
func prepareUnmute(ctx context.Context, r *replica.Room, s chat.RoomSettings) error {
	was := r.View().Room.Settings
	if s.MutedUntil == 0 || was.MutedUntil != 0 {
		return nil
	}
	return r.Host.Store.Put(ctx, settingBefore+r.ID.String(), []byte(was.Notify))
}

// RunUnmute ends expired mutes until ctx is done. It sets a timer only while some room has a timed mute.
func RunUnmute(ctx context.Context, h *host.Host, rooms *registry.Registry) error {
	changes := h.Changes(ctx)
	for open := true; open; {
		var due <-chan time.Time
		if wait, ok := endDue(ctx, rooms); ok {
			due = time.After(wait)
		}
		select {
		case _, open = <-changes:
		case <-due:
		}
	}
	return nil
}

// endDue ends the expired mutes. If timed mutes remain, it returns the delay until the next check.
func endDue(ctx context.Context, rooms *registry.Registry) (wait time.Duration, remain bool) {
	wait = maxWait
	for _, r := range rooms.All() {
		v := r.View()
		if v.Room.Settings.MutedUntil == 0 || !v.Inside() {
			continue
		}
		if left := rooms.Host.Until(time.UnixMilli(v.Room.Settings.MutedUntil)); left > 0 {
			wait, remain = min(wait, left), true
		} else if err := end(ctx, r, v.Room.Settings.MutedUntil); err != nil && ctx.Err() == nil {
			r.Log.Warn("could not end a mute", "err", err)
			remain = true
		}
	}
	return wait, remain
}

// end unmutes r, unless the user has just changed the expiry so that it no longer equals until.
func end(ctx context.Context, r *replica.Room, until int64) error {
	before, err := r.Host.Store.Get(ctx, settingBefore+r.ID.String())
	s := r.View().Room.Settings
	if err != nil || s.MutedUntil != until {
		return err
	}
	s.Notify, s.MutedUntil = chat.NotifyAll, 0
	if chat.Notify(before) == chat.NotifyMentions {
		s.Notify = chat.NotifyMentions
	}
	if err := prepareUnarchive(ctx, r, s); err != nil {
		return err
	}
	return r.SetSettings(ctx, s)
}
