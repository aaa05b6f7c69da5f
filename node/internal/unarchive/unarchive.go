// Package unarchive brings a room that the person has archived back to the list when somebody writes there,
// unless the room is muted. It has nothing to do with imported rooms, in which nobody writes.
package unarchive

import (
	"context"
	"strconv"

	"tertulia/chat"
	"tertulia/node/internal/history"
	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/storage"
)

// settingArchived, with a room's id, has the arrival of the last line that does not bring the room back.
const settingArchived = "archived/"

// waits reports whether a new message brings a room back.
func waits(s chat.RoomSettings) bool { return s.Archived && s.Notify != chat.NotifyNone }

// Prepare is called before a room gets the settings s. If it begins to wait for a message, those so far do not count.
func Prepare(ctx context.Context, r *replica.Room, s chat.RoomSettings) error {
	if !waits(s) || waits(r.View().Room.Settings) {
		return nil
	}
	var last uint64
	rows, _, _, err := r.Host.Store.Page(ctx, r.ID, storage.Query{Limit: 1})
	for err == nil && len(rows) > 0 { // a line that came late stands further up
		last = rows[len(rows)-1].Arrival
		rows, err = r.Host.Store.Since(ctx, r.ID, last, chat.MaxPage)
	}
	if err != nil {
		return err
	}
	return r.Host.Store.Put(ctx, settingArchived+r.ID.String(), strconv.AppendUint(nil, last, 10))
}

// Run brings rooms back until ctx ends.
func Run(ctx context.Context, h *host.Host, rooms *registry.Registry, lines *history.History) error {
	changes := h.Changes(ctx)
	for c, open := (chat.Changes{All: true}), true; open; c, open = <-changes {
		for _, r := range rooms.All() {
			if v := r.View(); !waits(v.Room.Settings) || !c.All && c.Rooms[v.Room.ID] == "" {
				continue
			}
			if err := bringBack(ctx, r, lines); err != nil && ctx.Err() == nil {
				r.Log.Warn("could not bring an archived room back", "err", err)
			}
		}
	}
	return nil
}

// bringBack takes a room out of the archived ones if another person has written there since.
func bringBack(ctx context.Context, r *replica.Room, lines *history.History) error {
	kept, err := r.Host.Store.Get(ctx, settingArchived+r.ID.String())
	if err != nil {
		return err
	}
	after, _ := strconv.ParseUint(string(kept), 10, 64) // 0 if there is none
	for {
		rows, err := r.Host.Store.Since(ctx, r.ID, after, chat.MaxPage)
		if err != nil || len(rows) == 0 {
			return err
		}
		for i := range rows {
			if after = rows[i].Arrival; !rows[i].Kind.Said() {
				continue
			}
			if m := lines.MessageOf(ctx, r, rows[i]); (!m.Mine || m.Bot) && !m.Blocked {
				s := r.View().Room.Settings
				s.Archived = false
				return r.SetSettings(ctx, s)
			}
		}
	}
}
