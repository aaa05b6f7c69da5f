package portable

import (
	"context"
	"encoding/json"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// SetSettings stores an archive's settings, which determine its position in the room list.
func (as *Archives) SetSettings(ctx context.Context, id ordering.RoomID, s chat.RoomSettings) error {
	if !as.importing.TryLock() {
		return errImporting
	}
	defer as.importing.Unlock()
	r, err := as.rooms.Find(ctx, id.String()) // an import may have replaced it
	if err != nil {
		return err
	}
	b, err := json.Marshal(s)
	if err != nil {
		return err
	}
	if err := as.host.Store.Put(ctx, host.SettingRoom+id.String(), b); err != nil {
		return err
	}
	v := *r.View()
	v.Room.Settings = s
	as.rooms.PutArchive(replica.NewArchive(as.env, &v))
	as.host.Notify(chat.Changes{Rooms: map[string]string{id.String(): ""}})
	return nil
}

// loadSettings loads the settings stored by [Archives.SetSettings]. Undecodable settings yield the zero value.
func loadSettings(ctx context.Context, h *host.Host, id ordering.RoomID) (s chat.RoomSettings, err error) {
	b, err := h.Store.Get(ctx, host.SettingRoom+id.String())
	if json.Unmarshal(b, &s) != nil {
		s = chat.RoomSettings{}
	}
	return s, err
}
