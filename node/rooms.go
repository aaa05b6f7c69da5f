package node

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync/atomic"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/storage"
)

const (
	shortestPrefix = 6  // characters of a room id that may stand for it
	lookedForLast  = 20 // messages, for the one that a list shows
)

// registry has the rooms, in the order they were made.
type registry struct {
	rooms    atomic.Pointer[[]*room] // a new list for each room that comes
	imported atomic.Pointer[[]*room] // likewise, the archives
}

// readable returns the rooms that people can read: those that this device has not left, and the
// archives. Guests get no private ones.
func (g *registry) readable(ctx context.Context) []*room {
	hidden := func(r *room) bool { return !r.view.Load().shownTo(ctx) }
	return slices.DeleteFunc(slices.Concat(g.all(), g.archives()), hidden)
}

func (v *roomView) shownTo(ctx context.Context) bool {
	return v.meta.State != stateLeft && (!v.keptFromGuests() || mayKnow(ctx))
}

// keptFromGuests reports whether a room is private, or may be. An archive does not say what it was.
func (v *roomView) keptFromGuests() bool {
	return v.private() || v.unknown || v.meta.State == string(chat.Archived)
}

// isPrivate reports whether the room with an id is kept from guests.
func (g *registry) isPrivate(id string) bool {
	return slices.ContainsFunc(slices.Concat(g.all(), g.archives()), func(r *room) bool { return r.view.Load().keptFromGuests() && r.id.String() == id })
}

func (g *registry) all() []*room {
	if list := g.rooms.Load(); list != nil {
		return *list
	}
	return nil
}

// register adds a room. Its callers take turns.
func (g *registry) register(r *room) {
	list := append(slices.Clone(g.all()), r)
	g.rooms.Store(&list)
}

func (g *registry) unregister(r *room) {
	list := slices.DeleteFunc(slices.Clone(g.all()), func(other *room) bool { return other == r })
	g.rooms.Store(&list)
}

// room returns the room with an id, or nil.
func (g *registry) room(id ordering.RoomID) *room {
	for _, r := range g.all() {
		if r.id == id {
			return r
		}
	}
	return nil
}

// find returns the room with a name, an id or a unique prefix of one.
func (g *registry) find(ctx context.Context, ref string) (*room, error) {
	r, err := findAmong(g.readable(ctx), ref)
	if err != nil {
		return nil, cmp.Or(g.mergedError(ctx, ref), err)
	}
	return r, nil
}

func findAmong(rooms []*room, ref string) (*room, error) {
	var named, prefixed []*room
	for _, r := range rooms {
		if v := r.view.Load(); v.meta.Name == ref && !(v.private() && chat.LooksLikeID(ref)) {
			named = append(named, r)
		}
		if len(ref) >= shortestPrefix && strings.HasPrefix(r.id.String(), strings.ToLower(ref)) {
			prefixed = append(prefixed, r)
		}
	}
	found := chat.MeantByName(named, func(r *room) *chat.Room { return &r.view.Load().room })
	if len(found) == 0 {
		found = prefixed
	}
	switch len(found) {
	case 1:
		return found[0], nil
	case 0:
		return nil, chat.Errorf(chat.CodeNotFound, "There is no room %q on this node.", ref).
			WithHint("`tertulia rooms` lists the rooms; an invite lets this node join another.")
	}
	ids := make([]string, len(found))
	for i, r := range found {
		ids[i] = r.id.String()[:12]
	}
	return nil, chat.Errorf(chat.CodeAmbiguous, "%q stands for %d rooms: %s.", ref, len(found), strings.Join(ids, ", ")).
		WithHint("Name the room by the beginning of its id, with 6 characters or more.")
}

// Room returns a room by name, id or unique prefix of 6 or more characters.
func (n *Node) Room(ctx context.Context, ref string) (chat.Room, error) {
	r, err := n.find(ctx, ref)
	if err != nil {
		return chat.Room{}, err
	}
	return n.roomOf(ctx, r)
}

// Rooms lists the rooms, as chat.ByNewest orders them.
func (n *Node) Rooms(ctx context.Context) ([]chat.Room, error) {
	var list []chat.Room
	for _, r := range slices.Backward(n.readable(ctx)) {
		c, err := n.roomOf(ctx, r)
		if err != nil {
			return nil, err
		}
		list = append(list, c)
	}
	slices.SortStableFunc(list, chat.ByNewest)
	return list, nil
}

// roomOf tells of a room what a list shows.
func (n *Node) roomOf(ctx context.Context, r *room) (chat.Room, error) {
	v := r.view.Load()
	c := v.room
	if c.Private() {
		n.completePair(ctx, v, &c)
	}
	total, unread, err := n.store.Counts(ctx, r.id)
	if err != nil {
		return c, err
	}
	if c.State == chat.Joining { // the history is no news, and the number would change all the time
		unread = 0
	}
	c.Total, c.Unread = total, int(unread)
	if unread > 0 {
		switch first, err := n.store.FirstUnread(ctx, r.id); {
		case err == nil:
			c.FirstUnread = first.String()
		case !errors.Is(err, storage.ErrNotFound): // read meanwhile
			return c, err
		}
	}
	c.Last, err = n.lastOf(ctx, r)
	c.Mentioned = r.mentions.unread(ctx, &n.history, r, &c, n.reader(ctx))
	return c, err
}

// lastOf returns the message that a list shows of a room: the newest, but that somebody has
// another name or device now is only told where nothing was said of late.
func (n *Node) lastOf(ctx context.Context, r *room) (last *chat.Message, err error) {
	for _, limit := range []int{1, lookedForLast} {
		rows, _, _, err := n.store.Page(ctx, r.id, storage.Query{Limit: limit})
		if err != nil {
			return nil, err
		}
		for _, row := range slices.Backward(rows) {
			m := n.messageOf(ctx, r, row)
			if m.Kind != chat.KindRenamed && !m.Change.OwnDevice {
				return &m, nil
			}
			last = cmp.Or(last, &m)
		}
	}
	return last, nil
}

// View returns what a window shows.
func (n *Node) View(ctx context.Context) (chat.View, error) {
	rooms, err := n.Rooms(ctx)
	if err != nil {
		return chat.View{}, err
	}
	portraits, err := n.portraits(ctx)
	return chat.View{
		NodeID: n.id.nodeID, PeerID: n.PeerID(), Username: n.chosen(), Rooms: rooms,
		Peers: n.peerList(), Online: n.online(), Healthy: n.diskState.Load() == nil, Portraits: portraits, Blocked: n.blocks.list(ctx),
		Warnings: n.causes(ctx),
	}, err
}

// online counts the members of our rooms that are connected: whoever else is
// connected is no company.
func (n *Node) online() (count int) {
	for _, p := range n.net.Peers() {
		if p.Member && (p.State == p2p.Connected || p.State == p2p.Suspected && n.seemsOnline(p.Device)) {
			count++
		}
	}
	return count
}
