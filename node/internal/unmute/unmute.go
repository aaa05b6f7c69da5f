// Package unmute ends the mute of a room when its time is over. So no front end needs a clock to tell whether a room
// is muted.
package unmute

import (
	"context"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/unarchive"
)

// settingBefore, with a room's id, has the room's Notify from before it was muted for a time.
const settingBefore = "muted/"

// maxWait is the longest wait for the end of a mute. A timer stands still while the computer sleeps.
const maxWait = time.Minute

// Prepare is called before a room gets the settings s. It notes what a mute for a time returns to.
func Prepare(ctx context.Context, r *replica.Room, s chat.RoomSettings) error {
	was := r.View().Room.Settings
	if s.MutedUntil == 0 || was.MutedUntil != 0 {
		return nil
	}
	return r.Host.Store.Put(ctx, settingBefore+r.ID.String(), []byte(was.Notify))
}

// Run ends mutes until ctx ends. It has no timer while no room is muted for a time.
func Run(ctx context.Context, h *host.Host, rooms *registry.Registry) error {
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

// endDue ends the mutes whose time is over. If others remain, it returns when to look again.
func endDue(ctx context.Context, rooms *registry.Registry) (wait time.Duration, remain bool) {
	wait = maxWait
	for _, r := range rooms.All() {
		v := r.View()
		if v.Room.Settings.MutedUntil == 0 || !v.Inside() {
			continue
		}
		if left := time.Until(time.UnixMilli(v.Room.Settings.MutedUntil)); left > 0 {
			wait, remain = min(wait, left), true
		} else if err := end(ctx, r, v.Room.Settings.MutedUntil); err != nil && ctx.Err() == nil {
			r.Log.Warn("could not end a mute", "err", err)
			remain = true
		}
	}
	return wait, remain
}

// end ends the mute that lasts until a time, unless the person has just changed it.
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
	if err := unarchive.Prepare(ctx, r, s); err != nil {
		return err
	}
	return r.SetSettings(ctx, s)
}
