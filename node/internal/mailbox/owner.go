package mailbox

import (
	"cmp"
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// This file has the operations with which a mailbox's owner inspects and manages the stored rooms.

// Status returns the mailbox's limits and the usage of each stored room.
func (m *Mailbox) Status() *chat.MailboxStatus {
	m.mu.Lock()
	defer m.mu.Unlock()
	s := &chat.MailboxStatus{Limits: m.limitsOf(nil)}
	for _, r := range m.rooms.All() {
		k, v := m.kept[r.ID], r.View()
		if k == nil {
			continue
		}
		room := chat.KeptRoom{
			ID:         v.Room.ID,
			Link:       k.Link,
			Members:    v.Room.Members,
			Entries:    v.Entries,
			EntryBytes: k.entryBytes,
			Limits:     m.limitsOf(k),
			Files:      len(k.files),
			FileBytes:  k.fileBytes,
			Full:       m.fullness(k),
			Online:     min(v.Present()-v.OnlineTwice(), v.Room.Members),
			Votes:      votes(v, m.host.Device),
		}
		if !v.Private() {
			room.Name = v.Meta.Name
		}
		s.Rooms = append(s.Rooms, room)
	}
	slices.SortFunc(s.Rooms, func(a, b chat.KeptRoom) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID))
	})
	return s
}

// Warnings returns a warning for each room that is out of space.
func (m *Mailbox) Warnings() (all []chat.Warning) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, r := range m.rooms.All() {
		k, v := m.kept[r.ID], r.View()
		if k == nil || m.fullness(k) == "" {
			continue
		}
		w := m.space(k).Warning(len(v.Order.Voters) == 1 && votes(v, m.host.Device))
		w.RoomID = v.Room.ID
		if !v.Private() {
			w.Room = v.Meta.Name
		}
		all = append(all, w)
	}
	return all
}

// votes reports whether d is a voter, including an outgoing one.
func votes(v *roomview.View, d ordering.DeviceKey) bool {
	return slices.ContainsFunc(slices.Concat(v.Order.Voters, v.Order.Outgoing), func(o ordering.Origin) bool {
		return o.Device == d
	})
}

// SetLimits applies the nonzero fields of l to one room, or to the defaults if room is empty.
func (m *Mailbox) SetLimits(ctx context.Context, room string, l chat.MailboxLimits) error {
	if l.Bytes < 0 {
		return chat.Errorf(chat.CodeInvalid, "The quota must be greater than 0 bytes.")
	}
	m.rooms.Entering.Lock()
	defer m.rooms.Entering.Unlock()
	if room != "" {
		r, err := m.find(room)
		if err != nil {
			return err
		}
		defer m.host.Notify(chat.Changes{All: true}) // files may have expired under the new limits
		return m.change(ctx, r.ID, func(r *record) { r.Limits = withDefaults(l, r.Limits) })
	}
	l = withDefaults(l, m.limits)
	if err := m.put(context.WithoutCancel(ctx), host.SettingMailboxLimits, l); err != nil {
		return err
	}
	m.mu.Lock()
	m.limits = l
	m.mu.Unlock()
	m.host.Notify(chat.Changes{All: true})
	return nil
}

// DropRoom deletes all stored data of a room.
func (m *Mailbox) DropRoom(ctx context.Context, room string) error {
	m.rooms.Entering.Lock()
	defer m.rooms.Entering.Unlock()
	r, err := m.find(room)
	if err != nil {
		return err
	}
	return m.drop(ctx, r)
}

// find returns the room with a name, an id or a unique prefix of one.
func (m *Mailbox) find(ref string) (*replica.Room, error) {
	r, err := registry.FindAmong(m.rooms.All(), ref)
	if ref == "" || chat.CodeOf(err) == chat.CodeNotFound {
		return nil, chat.Errorf(chat.CodeNotFound, "This mailbox does not store a room %q.", ref).
			WithHint("`tertulia status` lists the mailbox's rooms.")
	}
	return r, err
}
