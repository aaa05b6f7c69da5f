// Package registry lists a node's rooms and archives, looks them up by name or id, and answers queries that
// span all rooms. It reads their published views and does not run them.
package registry

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync/atomic"

	"tertulia/chat"
	"tertulia/internal/async/longlock"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// shortestPrefix is the minimum length of an abbreviated room id.
const shortestPrefix = 6

// Registry holds a node's rooms in creation order.
type Registry struct {
	Host     *host.Host
	Entering longlock.Mutex // serializes creating and joining rooms

	list     atomic.Pointer[[]*replica.Room] // the rooms; copy on write
	imported atomic.Pointer[[]*replica.Room] // the archives; copy on write
}

// Readable returns the rooms that people can read: those that this device has not left, and the
// archives. Guests get no private ones.
func (g *Registry) Readable(ctx context.Context) []*replica.Room {
	hidden := func(r *replica.Room) bool { return !r.View().ShownTo(ctx) }
	return slices.DeleteFunc(slices.Concat(g.All(), g.Archives()), hidden)
}

// IsPrivate reports whether the room with this id is hidden from guests.
func (g *Registry) IsPrivate(id string) bool {
	return slices.ContainsFunc(slices.Concat(g.All(), g.Archives()), func(r *replica.Room) bool {
		return r.View().HiddenFromGuests() && r.ID.String() == id
	})
}

// All returns all rooms, including those that were left. The caller must not modify the slice.
func (g *Registry) All() []*replica.Room {
	if list := g.list.Load(); list != nil {
		return *list
	}
	return nil
}

// NameChanged announces the name of the node's own person in all rooms, in the background, and notifies the front ends.
func (g *Registry) NameChanged() {
	for _, r := range g.All() {
		if r.Running() {
			g.Host.Go(func(ctx context.Context) { r.AnnounceSelf(ctx) }) //nolint:errcheck // a room that has stopped announces at its start
		}
	}
	g.Host.Notify(chat.Changes{Node: true})
}

// RoomCount returns the number of rooms, including those that were left.
func (g *Registry) RoomCount() int { return len(g.All()) }

// Register adds a room. Calls to Register and Unregister must be serialized.
func (g *Registry) Register(r *replica.Room) {
	list := append(slices.Clone(g.All()), r)
	g.list.Store(&list)
}

// Unregister removes a room. Calls to Register and Unregister must be serialized.
func (g *Registry) Unregister(r *replica.Room) {
	list := slices.DeleteFunc(slices.Clone(g.All()), func(other *replica.Room) bool { return other == r })
	g.list.Store(&list)
}

// Room returns the room with an id, or nil.
func (g *Registry) Room(id ordering.RoomID) *replica.Room {
	for _, r := range g.All() {
		if r.ID == id {
			return r
		}
	}
	return nil
}

// Find returns the readable room whose name, id or unique id prefix is ref. An id also finds a room that a readable one continues.
func (g *Registry) Find(ctx context.Context, ref string) (*replica.Room, error) {
	r, err := FindAmong(g.Readable(ctx), ref)
	if err == nil {
		return r, nil
	}
	if r := g.findPredecessor(ctx, ref); r != nil {
		return r, nil
	}
	return nil, cmp.Or(g.mergedError(ctx, ref), err)
}

func hasIDPrefix(r *replica.Room, ref string) bool {
	return strings.HasPrefix(r.ID.String(), strings.ToLower(ref))
}

// FindAmong is like [Registry.Find] but searches only the given rooms.
func FindAmong(rooms []*replica.Room, ref string) (*replica.Room, error) {
	isPrefixed := func(r *replica.Room) bool { return hasIDPrefix(r, ref) }
	var named, prefixed []*replica.Room
	for _, r := range rooms {
		if v := r.View(); v.Meta.Name == ref && !(v.Private() && chat.LooksLikeID(ref)) {
			named = append(named, r)
		}
		if len(ref) >= shortestPrefix && isPrefixed(r) {
			prefixed = append(prefixed, r)
		}
	}
	found := chat.MeantByName(named, func(r *replica.Room) *chat.Room { return &r.View().Room })
	if len(found) == 0 {
		found = prefixed
	}
	switch len(found) {
	case 1:
		return found[0], nil
	case 0:
		err := chat.Errorf(chat.CodeNotFound, "There is no room %q on this node.", ref)
		if ref != "" && slices.ContainsFunc(rooms, isPrefixed) {
			return nil, err.WithHint("Specify the room by at least the first 6 characters of its id.")
		}
		return nil, err.WithHint("`tertulia rooms` lists this node's rooms. To join another room, you need an invite.")
	}
	ids := make([]string, len(found))
	for i, r := range found {
		ids[i] = r.ID.String()[:12]
	}
	list := strings.Join(ids, ", ")
	return nil, chat.Errorf(chat.CodeAmbiguous, "%q matches %d rooms: %s.", ref, len(found), list).
		WithHint("Specify the room by at least the first 6 characters of its id.")
}

// MaxRooms is the maximum number of rooms on a node.
const MaxRooms = 256

// FindOpen is like Find, for operations that change a room. It rejects archives, which are read-only, and
// calls from phone users.
func (g *Registry) FindOpen(ctx context.Context, ref string) (*replica.Room, error) {
	if host.PhoneOf(ctx) != nil {
		return nil, host.ErrPhone
	}
	return g.FindToWrite(ctx, ref)
}

// FindToWrite is like FindOpen, but also allows phone users who have not been removed.
func (g *Registry) FindToWrite(ctx context.Context, ref string) (*replica.Room, error) {
	r, err := g.Find(ctx, ref)
	if err == nil && r.IsArchive() {
		name := r.View().Meta.Name
		return nil, chat.Errorf(chat.CodeForbidden, "%s is an archive, so it is read-only.", name)
	}
	if guest := host.PhoneOf(ctx); err == nil && guest != nil && guest.Key != nil {
		if p := r.View().Phones.Find(people.PersonKey(guest.Key)); p != nil && p.Removed() {
			return nil, roomview.ErrDismissed
		}
	}
	return r, err
}

// Archives returns the archives, in the order in which they were imported.
func (g *Registry) Archives() []*replica.Room {
	if list := g.imported.Load(); list != nil {
		return *list
	}
	return nil
}

// PutArchive adds an archive or replaces the one with the same id. Calls to PutArchive and ForgetArchive must
// be serialized.
func (g *Registry) PutArchive(r *replica.Room) {
	list := slices.Clone(g.Archives())
	if i := slices.IndexFunc(list, func(o *replica.Room) bool { return o.ID == r.ID }); i >= 0 {
		list[i] = r
	} else {
		list = append(list, r)
	}
	g.imported.Store(&list)
}

// ForgetArchive removes an archive from the list.
func (g *Registry) ForgetArchive(id ordering.RoomID) {
	list := slices.DeleteFunc(slices.Clone(g.Archives()), func(r *replica.Room) bool { return r.ID == id })
	g.imported.Store(&list)
}

// mergedError returns an error that points to the surviving conversation if ref is an id prefix of a room
// that was merged into another. Otherwise it returns nil.
func (g *Registry) mergedError(ctx context.Context, ref string) error {
	if !host.IsOwner(ctx) || len(ref) < shortestPrefix {
		return nil
	}
	for _, r := range g.All() {
		if v := r.View(); v.Merged() && strings.HasPrefix(v.Room.ID, ref) {
			return chat.Errorf(chat.CodeNotFound, "This conversation now has a different id.").
				WithHint("Open it by its name: %q", v.Room.Name)
		}
	}
	return nil
}
