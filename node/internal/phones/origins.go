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

func (s *Service) loadOrigins(ctx context.Context) error {
	kept, err := s.host.Store.Settings(ctx, host.SettingPageOrigin)
	for key, origin := range kept {
		var mailbox ordering.DeviceKey
		if b, _ := hex.DecodeString(strings.TrimPrefix(key, host.SettingPageOrigin)); copy(mailbox[:], b) == len(mailbox) {
			s.origins[mailbox] = string(origin)
		}
	}
	return err
}

// setOrigin records a mailbox's web address, or "" if it has none.
func (s *Service) setOrigin(mailbox ordering.DeviceKey, origin string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.origins[mailbox] != origin {
		s.origins[mailbox] = origin
		s.unsaved[host.SettingPageOrigin+hex.EncodeToString(mailbox[:])] = []byte(origin)
		s.host.Notify(chat.Changes{All: true}) // also wakes Run, which saves the address
	}
}

// originsOf returns the web addresses of a room's mailboxes. Those with an open tunnel come first, and
// reachable is their number. The caller must hold s.mu.
func (s *Service) originsOf(room ordering.RoomID) (origins []string, reachable int) {
	r := s.rooms.Room(room)
	if r == nil {
		return nil, 0
	}
	for _, b := range r.View().Mailboxes {
		origin, t := s.origins[b.Device], s.tunnels[route{b.Device, room}]
		switch {
		case b.Former || origin == "" || slices.Contains(origins, origin):
		case t != nil && t.open:
			origins = slices.Insert(origins, reachable, origin)
			reachable++
		default:
			origins = append(origins, origin)
		}
	}
	return origins, reachable
}
