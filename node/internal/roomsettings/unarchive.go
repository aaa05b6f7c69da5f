package roomsettings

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

// settingArchived, followed by a room id, stores the arrival number of the room's newest line when it was
// archived. Only later lines unarchive the room.
const settingArchived = "archived/"

// unarchivesOnMessage reports whether a new message would unarchive a room with the settings s.
func unarchivesOnMessage(s chat.RoomSettings) bool { return s.Archived && s.Notify != chat.NotifyNone }

// prepareUnarchive must be called before a room's settings change to s. If the room becomes archived and unmuted, it
// records the newest line, so that only later messages unarchive the room.
func prepareUnarchive(ctx context.Context, r *replica.Room, s chat.RoomSettings) error {
	if !unarchivesOnMessage(s) || unarchivesOnMessage(r.View().Room.Settings) {
		return nil
	}
	var last uint64
	rows, _, _, err := r.Host.Store.Page(ctx, r.ID, storage.Query{Limit: 1})
	for err == nil && len(rows) > 0 { // the latest arrival is not always last in the history
		last = rows[len(rows)-1].Arrival
		rows, err = r.Host.Store.Since(ctx, r.ID, last, chat.MaxPage)
	}
	if err != nil {
		return err
	}
	return r.Host.Store.Put(ctx, settingArchived+r.ID.String(), strconv.AppendUint(nil, last, 10))
}

// RunUnarchive unarchives rooms as messages arrive, until ctx is done.
func RunUnarchive(ctx context.Context, h *host.Host, rooms *registry.Registry, lines *history.History) error {
	changes := h.Changes(ctx)
	for c, open := (chat.Changes{All: true}), true; open; c, open = <-changes {
		for _, r := range rooms.All() {
			if v := r.View(); !unarchivesOnMessage(v.Room.Settings) || !c.All && c.Rooms[v.Room.ID] == "" {
				continue
			}
			if err := bringBack(ctx, r, lines); err != nil && ctx.Err() == nil {
				r.Log.Warn("could not bring an archived room back", "err", err)
			}
		}
	}
	return nil
}

// bringBack unarchives r if somebody else, who is not blocked, has written there since it was archived.
func bringBack(ctx context.Context, r *replica.Room, lines *history.History) error {
	kept, err := r.Host.Store.Get(ctx, settingArchived+r.ID.String())
	if err != nil {
		return err
	}
	after, _ := strconv.ParseUint(string(kept), 10, 64) // 0 if the setting is missing
	// A linked device that has archived the room had seen the older messages, or unarchives the room itself.
	elsewhere, err := r.Host.Store.Get(ctx, host.SettingArchivedElsewhere+r.ID.String())
	if err != nil {
		return err
	}
	archivedMS, _ := strconv.ParseInt(string(elsewhere), 10, 64) // 0 if the setting is missing
	for {
		rows, err := r.Host.Store.Since(ctx, r.ID, after, chat.MaxPage)
		if err != nil || len(rows) == 0 {
			return err
		}
		for i := range rows {
			after = rows[i].Arrival
			if !rows[i].Kind.Said() || rows[i].WallMS < archivedMS {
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
