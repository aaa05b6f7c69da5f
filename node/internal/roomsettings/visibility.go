package roomsettings

import (
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// settingNetworks, followed by a room id, stores the ids of the networks on which the room was made visible, as JSON.
const settingNetworks = "visible-on/"

// Visibility limits the setting Nearby to the networks on which it was turned on, and ends it at its expiry. A laptop is
// carried to networks whose other users must not see its rooms.
type Visibility struct {
	Host     *host.Host
	Rooms    *registry.Registry
	OnExpiry func(*replica.Room) // called after the setting was turned off

	isHere sync.Map // room id → bool: the last result of Allows, for front ends
}

// Prepare must be called before a room's settings change to s. It binds the room to the current networks if the user
// turns the setting on, or chooses another expiry. Other changes keep the binding, wherever the computer is.
func (vs *Visibility) Prepare(ctx context.Context, r *replica.Room, s chat.RoomSettings) error {
	was := r.View().Room.Settings
	isUnchanged := was.Nearby && s.NearbyUntil == was.NearbyUntil
	if !s.Nearby || isUnchanged {
		return nil
	}
	err := vs.bind(ctx, r.ID, vs.Host.Net.LocalNetworks())
	if err == nil {
		vs.isHere.Store(r.ID, true)
	}
	return err
}

func (vs *Visibility) bind(ctx context.Context, room ordering.RoomID, networks []string) error {
	text, err := json.Marshal(networks)
	if err != nil {
		return err
	}
	return vs.Host.Store.Put(ctx, settingNetworks+room.String(), text)
}

// Allows reports whether the room of v may be offered now. The computer must be on no network besides those of the
// binding. After an error the result is false.
func (vs *Visibility) Allows(ctx context.Context, v *roomview.View) bool {
	if !v.Room.Settings.Nearby || vs.mustEnd(v) {
		return false
	}
	current := vs.Host.Net.LocalNetworks()
	text, err := vs.Host.Store.Get(ctx, settingNetworks+v.Meta.ID.String())
	if err != nil {
		return false
	}
	if text == nil { // a version up to 0.4.0 has turned the setting on
		return len(current) > 0 && vs.bind(ctx, v.Meta.ID, current) == nil
	}
	var bound []string
	if json.Unmarshal(text, &bound) != nil {
		return false
	}
	isForeign := func(network string) bool { return !slices.Contains(bound, network) }
	isOffline := len(current) == 0 && len(bound) > 0
	return !isOffline && !slices.ContainsFunc(current, isForeign)
}

func (vs *Visibility) hasExpired(s chat.RoomSettings) bool {
	return s.NearbyUntil != 0 && vs.Host.Now().UnixMilli() >= s.NearbyUntil
}

// IsHere returns the result of Allows as of the last change of network. It does not block.
func (vs *Visibility) IsHere(room ordering.RoomID) bool {
	isHere, _ := vs.isHere.Load(room)
	return isHere == true
}

// Run ends expired settings, and keeps IsHere current, until ctx is done. It sets a timer only while some room has the
// setting.
func (vs *Visibility) Run(ctx context.Context) error {
	changes := vs.Host.Changes(ctx)
	for {
		due := vs.check(ctx)
		for isRelevant := false; !isRelevant; {
			select {
			case <-ctx.Done():
				return nil
			case <-due:
				isRelevant = true
			case c := <-changes: // a change of the settings or of the network concerns the node; a message does not
				isRelevant = c.All || c.Node
			}
		}
	}
}

// check updates all rooms that have the setting. It returns a channel that signals the next check, or nil.
func (vs *Visibility) check(ctx context.Context) <-chan time.Time {
	var waits []time.Duration
	for _, r := range vs.Rooms.All() {
		v := r.View()
		s := v.Room.Settings
		if !s.Nearby || !v.Inside() && !isFormerMember(v) {
			continue
		}
		isHere := vs.Allows(ctx, v)
		if was, _ := vs.isHere.Swap(r.ID, isHere); was != isHere {
			vs.Host.Notify(chat.Changes{Rooms: map[string]string{r.ID.String(): ""}})
		}
		switch {
		case !vs.mustEnd(v):
			waits = append(waits, maxWait)
			if s.NearbyUntil != 0 {
				waits = append(waits, vs.Host.Until(time.UnixMilli(s.NearbyUntil)))
			}
		case vs.end(ctx, r) != nil:
			waits = append(waits, maxWait)
		}
	}
	if len(waits) == 0 {
		return nil
	}
	return time.After(slices.Min(waits))
}

func isFormerMember(v *roomview.View) bool { return v.Removed || v.IsLeft() }

// mustEnd reports whether the setting has expired, the room was continued, or this device's membership has ended. A return must not
// offer the room unasked.
func (vs *Visibility) mustEnd(v *roomview.View) bool {
	return vs.hasExpired(v.Room.Settings) || v.IsContinued() || isFormerMember(v)
}

// end turns off the setting of r, if it must end.
func (vs *Visibility) end(ctx context.Context, r *replica.Room) error {
	s := r.View().Room.Settings
	if !vs.mustEnd(r.View()) { // the user has just chosen another expiry
		return nil
	}
	s.Nearby, s.NearbyUntil = false, 0
	if err := r.SetSettings(ctx, s); err != nil {
		return err
	}
	vs.OnExpiry(r)
	return nil
}

// HideAll turns the setting off in all rooms, before they are loaded from a restored or copied directory. The user may have hidden
// a room since the backup.
func HideAll(ctx context.Context, store *storage.Store) error {
	stored, err := store.Settings(ctx, host.SettingRoom)
	if err != nil {
		return err
	}
	hidden := make(map[string][]byte)
	for key, text := range stored {
		var s chat.RoomSettings
		if json.Unmarshal(text, &s) != nil || !s.Nearby {
			continue
		}
		s.Nearby, s.NearbyUntil = false, 0
		if hidden[key], err = json.Marshal(s); err != nil {
			return err
		}
	}
	return store.Commit(ctx, &storage.Write{Put: hidden})
}
