package phones

import (
	"context"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/p2p"
)

// Under chat.RulePhones, every member serves the phones that have another member's code, and stands in for the
// notifications of members that are offline (docs/protocol/phones.md#shared-phones).

// SetSharing turns chat.RulePhones on or off. purpose is that of the decision's client id.
func (ds *decisions) SetSharing(ctx context.Context, r *replica.Room, on bool, purpose clientid.Purpose) error {
	v := r.View()
	if v.Private() {
		return roomview.OnlyInGroups(v, "invite people")
	}
	if err := v.RequireAdmin("change its rules"); err != nil {
		return err
	}
	if v.SharesPhones() == on {
		return nil
	}
	return ds.decide(ctx, r, purpose, func(by string) []byte { return ordering.PhoneSharing{By: by, On: on}.Encode() })
}

// hasCodeElsewhere reports whether another member has a valid code for the room.
func (rm *room) hasCodeElsewhere(v *roomview.View, now time.Time) bool {
	isCode := func(a ordering.Address) bool { return a.Hash != ordering.Hash{} && isOpen(a, now) }
	for d, n := range rm.notices {
		if d != v.Origin.Device && v.MayInviteAt(d) && slices.ContainsFunc(n.Addresses, isCode) {
			return true
		}
	}
	return false
}

// roomsToShare returns the rooms whose phones this node must serve although it may have no code.
func (b *addressBook) roomsToShare(now time.Time) map[ordering.RoomID]bool {
	b.table.mu.Lock()
	defer b.table.mu.Unlock()
	rooms := make(map[ordering.RoomID]bool)
	for id, rm := range b.table.served {
		r := b.rooms.Room(id)
		if r == nil {
			continue
		}
		if v := r.View(); v.Inside() && v.SharesPhones() && rm.hasCodeElsewhere(v, now) {
			rooms[id] = true
		}
	}
	return rooms
}

// refreshShared keeps one shared address for each room that needs it. It returns when to try again after a failure, or
// zero. The caller must hold b.changing.
func (b *addressBook) refreshShared(ctx context.Context, now time.Time) (retry time.Time) {
	if b.host.Mailbox {
		return time.Time{}
	}
	lacking := b.roomsToShare(now)
	for _, a := range b.addresses {
		switch {
		case !a.Shared:
		case lacking[a.Room]:
			delete(lacking, a.Room)
		default:
			b.discard(ctx, a)
			b.forget(a)
		}
	}
	for room := range lacking {
		a := newAddress(now)
		a.Room = room
		a.Shared = true
		if err := b.add(ctx, a); err != nil {
			b.host.Log.Debug("cannot serve the phones of other members; trying again", "err", err)
			retry = now.Add(listenRetryDelay)
		}
	}
	return retry
}

// SharePush sets what other members need to send this node's notifications for a room. It is published only under
// chat.RulePhones.
func (s *Service) SharePush(ctx context.Context, room string, data []byte) {
	r, err := s.rooms.Find(ctx, room)
	if err != nil {
		return
	}
	s.table.mu.Lock()
	defer s.table.mu.Unlock()
	s.table.roomOf(r.ID).push = data
	s.wake.Wake()
}

// SharedPush describes the rooms in which members stand in for each other's notifications, by the room's id.
func (s *Service) SharedPush() map[string]chat.SharedPush {
	s.table.mu.Lock()
	defer s.table.mu.Unlock()
	all := make(map[string]chat.SharedPush)
	for id, rm := range s.table.served {
		r := s.rooms.Room(id)
		if r == nil {
			continue
		}
		if v := r.View(); v.Inside() && v.SharesPhones() {
			all[v.Room.ID] = s.sharedPush(rm, v)
		}
	}
	return all
}

// sharedPush describes one room. The caller must hold s.table.mu.
func (s *Service) sharedPush(rm *room, v *roomview.View) chat.SharedPush {
	now := time.Now() // a change of the date must not affect the result
	rm.noteConnections(v, now)
	shared := chat.SharedPush{ConnectedFor: now.Sub(rm.connectedAt)}
	standIn := v.Origin.Device // the online member with the lowest key
	for d, n := range rm.notices {
		if n.StandsIn && v.IsOnline(d) && d.Compare(standIn) < 0 {
			standIn = d
		}
	}
	for d, n := range rm.notices {
		if d == v.Origin.Device || len(n.Push) == 0 {
			continue
		}
		sender := standIn
		if v.IsOnline(d) {
			sender = d
		}
		member := chat.MemberPush{PeerID: p2p.PeerIDOf(d), Data: n.Push, IsDue: sender == v.Origin.Device}
		if silence, isConnected := s.host.Net.Silence(sender); isConnected {
			member.HeardAt = now.Add(-silence)
		}
		shared.Members = append(shared.Members, member)
	}
	return shared
}

// noteConnections records when a member or a mailbox last came online, because old messages may follow.
func (rm *room) noteConnections(v *roomview.View, now time.Time) {
	devices := slices.Collect(maps.Keys(v.Member))
	for _, mailbox := range v.Mailboxes {
		devices = append(devices, mailbox.Device)
	}
	online := slices.DeleteFunc(devices, func(d ordering.DeviceKey) bool { return !v.IsOnline(d) })
	isNew := func(d ordering.DeviceKey) bool { return !slices.Contains(rm.online, d) }
	if rm.connectedAt.IsZero() || slices.ContainsFunc(online, isNew) {
		rm.connectedAt = now
	}
	rm.online = online
}
