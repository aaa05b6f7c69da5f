package phones

import (
	"context"
	"encoding/hex"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/ordering"
)

// A member stores the web addresses of its mailboxes, so that a displayed code does not change while a mailbox is
// out of reach, not even across a restart.

func (k *tunnelKeeper) loadOrigins(ctx context.Context) error {
	kept, err := k.host.Store.Settings(ctx, host.SettingPageOrigin)
	for key, origin := range kept {
		var mailbox ordering.DeviceKey
		decoded, _ := hex.DecodeString(strings.TrimPrefix(key, host.SettingPageOrigin))
		if len(decoded) >= len(mailbox) {
			copy(mailbox[:], decoded)
			k.origins[mailbox] = string(origin)
		}
	}
	return err
}

// setOrigin records a mailbox's web address, or "" if it has none.
func (k *tunnelKeeper) setOrigin(mailbox ordering.DeviceKey, origin string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.origins[mailbox] != origin {
		k.origins[mailbox] = origin
		k.unsaved.put(host.SettingPageOrigin+hex.EncodeToString(mailbox[:]), []byte(origin))
		k.host.Notify(chat.Changes{All: true}) // also wakes Run, which saves the address
	}
}

// originsOf returns the web addresses of a room's mailboxes. Those with an open tunnel come first, and
// reachable is their number.
func (k *tunnelKeeper) originsOf(room ordering.RoomID) (origins []string, reachable int) {
	r := k.rooms.Room(room)
	if r == nil {
		return nil, 0
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, b := range r.View().Mailboxes {
		origin, t := k.origins[b.Device], k.tunnels[route{b.Device, room}]
		switch {
		case b.Former || origin == "" || slices.Contains(origins, origin):
		case k.isUsable(t, b.Device):
			origins = slices.Insert(origins, reachable, origin)
			reachable++
		default:
			origins = append(origins, origin)
		}
	}
	return origins, reachable
}
